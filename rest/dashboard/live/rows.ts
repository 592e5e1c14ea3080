import type {Answer, Monitor, State} from '../api/types';

/** A monitor as lists show it. Replaced, never changed. */
export interface Row {
  id: string;
  name: string;
  target: string;
  tags: string[];
  state: State;
  since: string;
  reason: string | null;
  interval: number;
  isStale?: boolean;
  responseMs?: number | null;
  uptime?: string | null;
  /** A digit for each half hour. */
  day: string;
  certificateEnd?: string | null;
  /** When this page saw its state change. */
  changedAt?: number;
}

export const worstFirst: readonly State[] = ['down', 'degraded', 'unknown', 'maintenance', 'pending', 'up', 'paused'];

const fineDay = '0'.repeat(48);

export function rowsOf(columns: Answer<'get', '/api/overview'>['monitors']): Row[] {
  return columns.id.map((id, at) => ({
    id,
    name: columns.name[at]!,
    target: columns.target[at]!,
    tags: columns.tags[at]!,
    state: columns.state[at]!,
    since: columns.state_since[at]!,
    reason: columns.reason[at] ?? null,
    interval: columns.interval_seconds[at]!,
    isStale: columns.stale[at],
    responseMs: columns.response_ms[at],
    uptime: columns.uptime_30d[at],
    day: columns.day[at] ?? fineDay,
    certificateEnd: columns.certificate_expires_at[at],
  }));
}

export function rowOf(monitor: Monitor, before?: Row): Row {
  const {
    id,
    name,
    url: target,
    tags,
    state,
    state_since: since,
    state_reason: reason,
    interval_seconds: interval,
  } = monitor;
  return {day: '4'.repeat(48), ...before, id, name, target, tags, state, since, reason, interval};
}

/** The day with that state in its last half hour, unless a worse one is there. */
export function dayWith(day: string, state: State): string {
  const digit = String(['up', 'degraded', 'down', 'maintenance'].indexOf(state));
  const byWeight = '40312';
  return byWeight.indexOf(digit) > byWeight.indexOf(day.slice(-1)) ? day.slice(0, -1) + digit : day;
}

export const shortTarget = (target: string): string => target.replace(/^https:\/\/|\/$/g, '');
export const hostOf = (target: string): string => /^(?:\w+:\/\/)?(\[.*?\]|[^/:?#]*)/.exec(target.trim())?.[1] ?? '';

export function grouped<T, Key>(all: readonly T[], keyOf: (one: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const one of all) {
    const key = keyOf(one);
    if (!groups.get(key)?.push(one)) groups.set(key, [one]);
  }
  return groups;
}
