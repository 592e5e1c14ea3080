import type {VNode} from 'preact';

import {get} from '../../api/client';
import {mayWrite} from '../../api/session';
import type {Monitor, Schemas} from '../../api/types';
import {type Asked, useApi, useAsked} from '../../api/use_api';
import {Phases} from '../../charts/phases';
import {openIncidents} from '../../live/fleet';
import {Link} from '../../parts/controls';
import {Card, Facts, Meter, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Lasting, Prose, Text, When} from '../../parts/text';
import {w, wordFor} from '../../words/current';
import {count, lasting, percent, took} from '../../words/format';
import {titleOf} from '../incidents/title';
import {Recipients} from './recipients';

type Stats = Schemas['Stats'];

export function useStats({id, state_since: since, last_status: status}: Monitor): Asked<Stats[]> {
  const read = async (window: Stats['window']): Promise<Stats> =>
    (await get('/api/monitors/{id}/stats', {id, window})).stats;
  return useAsked(id, () => Promise.all((['24h', '7d', '30d', '90d'] as const).map(read)), {after: since + status});
}

function Failures({of: {failures}}: {of: Stats}): VNode {
  const longest = Math.max(1, failures[0]?.downtime_seconds ?? 0);
  return (
    <Card title={w.whyItFailed} beside={<p class="quiet small">{w.windows['90d']}</p>}>
      <ul class="stack close">
        {failures.slice(0, 10).map((one) => (
          <li>
            <p class="line">
              <span class="grows">{wordFor(w.reasons, one.reason ?? 'internal')}</span>
              <span class="quiet small">{count(one.outages)} ×</span>
              <b>{lasting(one.downtime_seconds * 1000)}</b>
            </p>
            <Meter share={one.downtime_seconds / longest} />
          </li>
        ))}
      </ul>
    </Card>
  );
}

function PastIncidents({id}: {id: string}): VNode {
  const open = openIncidents.value.find((one) => one.affected_monitor_ids.includes(id));
  const asked = useApi('/api/incidents', {monitor_id: id, limit: 5}, {after: open?.updated_at});
  return (
    <Card title={w.incidents}>
      <Loaded from={asked}>
        {({incidents}) => (
          <div class="stack close">
            {incidents.length === 0 && <p class="quiet">{w.noIncidents}</p>}
            {incidents.map((one) => (
              <Titled
                title={
                  <Link to={`/incidents/${one.id}`} class="plain">
                    <Text of={titleOf(one)} />
                  </Link>
                }>
                <When at={one.started_at} /> ·{' '}
                <Lasting from={one.started_at} to={one.resolved_at} within={one.resolved_at ? undefined : w.goesOn} />
              </Titled>
            ))}
          </div>
        )}
      </Loaded>
    </Card>
  );
}

function PushAddress({id, last_checked_at: checked}: Monitor): VNode {
  return (
    <Card title={w.pushAddress}>
      <Loaded from={useApi('/api/monitors/{id}/push', {id}, {after: checked})}>
        {({url, ended_at: last}) => (
          <div class="stack close">
            <code class="whole">{url}</code>
            <small>
              <Prose of={w.pushHelp} />
            </small>
            <Facts of={[[w.lastPush, last ? <When at={last} /> : '–']]} />
          </div>
        )}
      </Loaded>
    </Card>
  );
}

export function Figures({monitor, stats}: {monitor: Monitor; stats: Asked<Stats[]>}): VNode {
  const longest = stats.data?.at(-1);
  const uptimeOf = ({window, uptime, downtime_seconds: down}: Stats): [string, VNode] => [
    wordFor(w.windows, window),
    <>
      <b class={Number(uptime ?? 100) < 99.5 ? 'toned down' : undefined}>{percent(uptime)}</b>
      <small>{down > 0 && lasting(down * 1000)}</small>
    </>,
  ];
  return (
    <div class="stack">
      {monitor.type === 'push' && mayWrite.value && <PushAddress {...monitor} />}
      <Recipients monitor={monitor} />
      <Card title={w.uptime}>
        <Loaded from={stats}>{(all) => <Facts of={all.map(uptimeOf)} />}</Loaded>
      </Card>
      {longest && longest.failures?.length > 0 && <Failures of={longest} />}
      {longest?.timings && (
        <Card title={w.whereTimeGoes}>
          <Phases of={longest} />
        </Card>
      )}
      <PastIncidents id={monitor.id} />
      <Card title={w.settings}>
        <Facts
          of={[
            [w.fields.retries, count(monitor.retries)],
            [w.fields.confirm, monitor.type !== 'push' && count(monitor.confirm)],
            [
              w.waitsFor,
              monitor.type === 'push' ? lasting((monitor.grace_seconds ?? 60) * 1000) : took(monitor.timeout_ms),
            ],
            [w.expects, monitor.type === 'http' ? monitor.accepted_statuses : monitor.expect],
            ...(['keyword', 'json_condition', 'cron'] as const).map((name): [string, string | null | undefined] => [
              w.fields[name],
              monitor[name],
            ]),
            [w.fields.incident_severity, monitor.opens_incidents && w.choices[monitor.incident_severity]],
          ]}
        />
      </Card>
    </div>
  );
}
