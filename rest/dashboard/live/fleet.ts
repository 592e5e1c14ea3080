// All monitors and open incidents of the account, as the overview and the events since have them.
import {batch, computed, signal} from '@preact/signals';

import {get} from '../api/client';
import type {ClusterEvent, Incident, State} from '../api/types';
import {setClock, time} from './connection';
import {dayWith, grouped, type Row, rowOf, rowsOf} from './rows';

/** Of more, the first screen has the newest. */
const openIncidentsMax = 1000;
/** A storm is drawn a few times a second, and asks for lists once in a while. */
const drawingMs = 100;
const askingMs = 1500;

let monitors = new Map<string, Row>();
let incidents = new Map<string, Incident>();
let isSorted = true;

export const isLoaded = signal(false);
export const rowsById = signal<ReadonlyMap<string, Row>>(monitors);
/** By name. */
export const rows = computed(() => [...rowsById.value.values()]);
export const openIncidents = signal<Incident[]>([]);
export const nodeName = signal('');
/** Monitors beyond what an overview has. */
export const leftOut = signal(0);
/** Grows soon after something happened. */
export const news = signal(0);
export const latestChange = signal<Row | null>(null);

const byState = computed(() => grouped(rows.value, (row) => row.state));
export const inState = (state: State): Row[] => byState.value.get(state) ?? [];
export const rowsWith = (ids: readonly string[]): Row[] => ids.flatMap((id) => rowsById.value.get(id) ?? []);

function publish(): void {
  if (!isSorted)
    monitors = new Map([...monitors].sort(([, a], [, b]) => Number(a.name > b.name) - Number(a.name < b.name)));
  isSorted = true;
  batch(() => {
    rowsById.value = new Map(monitors);
    openIncidents.value = [...incidents.values()];
    isLoaded.value = true;
  });
}

/** Does it once for all calls within the time. */
function gathered(ms: number, act: () => void): () => void {
  let timer: number | undefined;
  return () => {
    timer ??= setTimeout(() => {
      timer = undefined;
      act();
    }, ms);
  };
}
const publishSoon = gathered(drawingMs, publish);
const tellSoon = gathered(askingMs, () => ++news.value);

async function readOpenIncidents(): Promise<Map<string, Incident>> {
  const all = new Map<string, Incident>();
  for (let offset = 0, total = 1; offset < Math.min(total, openIncidentsMax); offset += 100) {
    const page = await get('/api/incidents', {status: 'open', limit: 100, offset});
    for (const one of page.incidents) all.set(one.id, one);
    total = page.total;
  }
  return all;
}

/** Answers the event from which to follow. */
export async function readFleet(): Promise<string> {
  const overview = await get('/api/overview', {});
  setClock(Date.parse(overview.at));
  // After the overview, so that they are no older than its event.
  const open = readOpenIncidents();
  const read = new Map(rowsOf(overview.monitors).map((row) => [row.id, row]));
  incidents = await open;
  monitors = read;
  nodeName.value = overview.node;
  leftOut.value = Math.max(0, overview.total - read.size);
  publish();
  return overview.event_id;
}

export function apply(event: ClusterEvent): void {
  switch (event.type) {
    case 'monitor_created':
    case 'monitor_updated': {
      const before = monitors.get(event.monitor.id);
      isSorted &&= before?.name === event.monitor.name;
      monitors.set(event.monitor.id, rowOf(event.monitor, before));
      break;
    }
    case 'monitor_transitioned': {
      const {monitor_id: id, from, to: state, since, reason} = event;
      const before = monitors.get(id);
      if (!before) break;
      const after = {
        ...before,
        state,
        since,
        reason,
        isStale: false,
        day: dayWith(before.day, state),
        changedAt: time(),
      };
      monitors.set(id, after);
      if (from === 'down' || state === 'down') latestChange.value = after;
      break;
    }
    case 'monitor_deleted':
      monitors.delete(event.monitor_id);
      break;
    case 'incident_created':
    case 'incident_updated':
      if (event.incident.resolved_at) incidents.delete(event.incident.id);
      else incidents.set(event.incident.id, event.incident);
      break;
    case 'incident_deleted':
      incidents.delete(event.incident_id);
  }
  publishSoon();
  tellSoon();
}
