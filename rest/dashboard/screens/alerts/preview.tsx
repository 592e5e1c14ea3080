import type {VNode} from 'preact';
import {useMemo} from 'preact/hooks';

import {get} from '../../api/client';
import type {Monitor} from '../../api/types';
import {type Asked, useAsked} from '../../api/use_api';
import {rows} from '../../live/fleet';
import {someNames} from '../../parts/coverage';
import {Loaded} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {w} from '../../words/current';
import {recipientsOf, type Routing, type Severity} from './routing';

/** An account has no more channels or rules than this, and a page of monitors has no more either. */
const limit = 100;
/** Beyond so many monitors the preview does not read severities, and reports an upper bound. */
const severitiesMax = 5000;
const allSeverities: Severity[] = ['minor', 'major', 'critical'];

/** The saved channels and rules. */
export function useRouting(): Asked<Routing> {
  return useAsked('', async () => {
    const [{channels}, {notification_rules: rules}] = await Promise.all([
      get('/api/channels', {limit}),
      get('/api/notification-rules', {limit}),
    ]);
    return {channels, rules};
  });
}

/** By monitor id. The overview does not have them. */
async function readSeverities(): Promise<Map<string, Severity>> {
  const all = new Map<string, Severity>();
  for (let offset = 0, total = 1; offset < Math.min(total, severitiesMax); offset += limit) {
    const page = await get('/api/monitors', {limit, offset});
    for (const one of page.monitors) all.set(one.id, one.incident_severity);
    total = page.total;
  }
  return all;
}

/** Unsaved changes of monitors. An id that does not exist yet is a new monitor. */
export interface MonitorChange {
  ids: readonly string[];
  set: Partial<Pick<Monitor, 'name' | 'tags' | 'incident_severity' | 'active'>>;
}

function findUnalerted(
  routing: Routing,
  severities?: Map<string, Severity>,
  change?: MonitorChange,
): {names: string[]; isExact: boolean} {
  const monitors = new Map(
    rows.value.map(({id, name, tags, state}) => [
      id,
      {id, name, tags, active: state !== 'paused', incident_severity: severities?.get(id)},
    ]),
  );
  for (const id of change?.ids ?? []) {
    const before = monitors.get(id) ?? {id, name: '', tags: [], active: true, incident_severity: undefined};
    monitors.set(id, {...before, ...change?.set});
  }
  const found = {names: [] as string[], isExact: true};
  for (const {id, name, tags, active, incident_severity: known} of monitors.values()) {
    if (!active) continue;
    const possible = known ? [known] : severities ? allSeverities : allSeverities.slice(0, 1);
    const silent = possible.filter((one) => recipientsOf({id, tags, incident_severity: one}, routing).length === 0);
    if (silent.length === 0) continue;
    found.names.push(name);
    found.isExact &&= silent.length === possible.length;
  }
  return found;
}

/** How many monitors would alert nobody with these channels and rules. */
export function Unalerted({routing, change}: {routing: Routing; change?: MonitorChange}): VNode {
  const needsSeverities = routing.rules.some((rule) => rule.severities.length > 0);
  const asked = useAsked(
    String(needsSeverities),
    async () => ({all: needsSeverities ? await readSeverities() : undefined}),
    {every: 0},
  );
  // A key that is typed into another field does not count all monitors again.
  const {names, isExact} = useMemo(
    () => findUnalerted(routing, asked.data?.all, change),
    [JSON.stringify([routing, change]), asked.data, rows.value],
  );
  return (
    <Loaded from={needsSeverities && !asked.data?.all ? {...asked, data: undefined} : {...asked, data: true}}>
      {() => (
        <p class={names.length > 0 ? 'verdict degraded' : 'line quiet'} role="status">
          <Mark state={names.length > 0 ? 'degraded' : 'up'} isSaid />
          <span class="grows">
            {names.length === 0 ? (
              w.allWouldAlert
            ) : (
              <>
                <b>{(isExact ? w.wouldAlertNobody : w.mayAlertNobody)(names.length)}</b>{' '}
                {someNames(names, names.length)}
              </>
            )}
          </span>
        </p>
      )}
    </Loaded>
  );
}

/** The same, after `routing` has changed the saved channels and rules. */
export function Preview({routing, change}: {routing?: (saved: Routing) => Routing; change?: MonitorChange}): VNode {
  return (
    <Loaded from={useRouting()}>{(saved) => <Unalerted routing={routing?.(saved) ?? saved} change={change} />}</Loaded>
  );
}
