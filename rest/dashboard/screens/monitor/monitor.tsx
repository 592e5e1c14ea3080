import {Pause, Pencil, Play, RotateCw} from 'lucide';
import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import type {Monitor} from '../../api/types';
import {useApi, useAsked} from '../../api/use_api';
import {openIncidents, rowsById} from '../../live/fleet';
import {rowOf, shortTarget} from '../../live/rows';
import {Button, Link} from '../../parts/controls';
import {Dialog} from '../../parts/dialog';
import {Card, Head} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Icon} from '../../parts/marks';
import {Opener} from '../../parts/opener';
import {Said} from '../../parts/said';
import {Lasting, Text} from '../../parts/text';
import {whyOf} from '../../parts/troubles';
import {w} from '../../words/current';
import {exactly, isolated, listed} from '../../words/format';
import {setActive} from '../monitors/changing';
import {Outcome} from '../monitors/trial';
import {Checks} from './checks';
import {Figures, useStats} from './figures';
import {NinetyDays, ResponseTimes} from './history';

function Witnesses({incident, monitor}: {incident: string; monitor: Monitor}): VNode {
  const entries = useApi('/api/incidents/{id}/timeline', {id: incident}, {every: 0, after: monitor.state_since}).data
    ?.entries;
  const nodes = entries?.findLast((one) => one.monitor_id === monitor.id)?.nodes ?? [];
  return <>{nodes.length > 0 && ` · ${w.seenFrom(listed(nodes.map(isolated)))}`}</>;
}

function Verdict({monitor}: {monitor: Monitor}): VNode | null {
  const why = monitor.paused_reason ? w.errors.plan_limit : whyOf({...rowOf(monitor), isStale: monitor.stale});
  const incident = openIncidents.value.find((one) => one.affected_monitor_ids.includes(monitor.id));
  if (!why) return null;
  return (
    <section class={`verdict ${monitor.stale ? 'unknown' : monitor.state}`}>
      <div class="grows">
        <h2>
          <Lasting
            from={monitor.state_since}
            within={(length) => w.labelled(w.stateFor(w.states[monitor.state], length), why)}
          />
        </h2>
        <p class="quiet">
          <Said of={monitor.state_message} />
          {incident && <Witnesses incident={incident.id} monitor={monitor} />}
        </p>
      </div>
      {incident && (
        <Link to={`/incidents/${incident.id}`} class="button main">
          {w.openIncident}
        </Link>
      )}
    </section>
  );
}

function CheckNow({monitor, close}: {monitor: Monitor; close: () => void}): VNode {
  const asked = useAsked('', () => send('post', '/api/monitors/{id}/check', {id: monitor.id}), {every: 0});
  return (
    <Dialog title={w.checkNow} close={close}>
      <Loaded from={asked}>
        {({heartbeat}) => (
          <div class="stack trial">
            <Outcome checks={[{...heartbeat, zone: null, address: null}]} again={asked.again} />
          </div>
        )}
      </Loaded>
    </Dialog>
  );
}

function Details({monitor}: {monitor: Monitor}): VNode {
  const {id, name, url, active, state} = monitor;
  const stats = useStats(monitor);
  const target = <Text of={shortTarget(url)} />;
  const below = (
    <>
      {/^https?:\/\//i.test(url) ? (
        <a href={url} rel="noreferrer" target="_blank">
          {target}
        </a>
      ) : (
        target
      )}
      {monitor.tags.map((tag) => (
        <Link to={`/monitors?tag=${encodeURIComponent(tag)}`} class="plain">
          <Text of={tag} />
        </Link>
      ))}
      {monitor.cron ? <code>{monitor.cron}</code> : <span>{w.every(exactly(monitor.interval_seconds))}</span>}
      {state === 'up' && (
        <span>
          <Lasting from={monitor.state_since} within={(length) => w.stateFor(w.states.up, length)} />
        </span>
      )}
    </>
  );
  return (
    <>
      <Head title={name} state={monitor.stale ? 'unknown' : state} back={['/monitors', w.monitors]} below={below}>
        {mayWrite.value && (
          <>
            {active && (
              <Opener icon={RotateCw} opens={(close) => <CheckNow monitor={monitor} close={close} />}>
                {w.checkNow}
              </Opener>
            )}
            <Button icon={active ? Pause : Play} act={() => setActive([id], !active)}>
              {active ? w.pause : w.resume}
            </Button>
            <Link to={`/monitors/${id}/edit`} class="button" shortcut="e">
              <Icon of={Pencil} />
              {w.edit}
            </Link>
          </>
        )}
      </Head>
      <Verdict monitor={monitor} />
      {monitor.description && (
        <Card>
          <p class="said">
            <Text of={monitor.description} />
          </p>
        </Card>
      )}
      <div class="columns">
        <div class="stack">
          <ResponseTimes monitor={monitor} stats={stats.data} />
          <NinetyDays monitor={monitor} />
          <Checks monitor={monitor} />
        </div>
        <Figures monitor={monitor} stats={stats} />
      </div>
    </>
  );
}

export function OneMonitor({id}: {id: string}): VNode {
  const asked = useApi('/api/monitors/{id}', {id}, {every: 10, after: rowsById.value.get(id)});
  return <Loaded from={asked}>{({monitor}) => <Details monitor={monitor} />}</Loaded>;
}
