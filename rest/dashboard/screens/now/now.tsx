import {ChevronRight, Lock, Plus} from 'lucide';
import type {VNode} from 'preact';

import {get} from '../../api/client';
import {isAdmin, mayWrite} from '../../api/session';
import {useApi, useAsked} from '../../api/use_api';
import {Lanes} from '../../charts/lanes';
import {inState, isLoaded, leftOut, news, openIncidents, rows, rowsById} from '../../live/fleet';
import {worstFirst} from '../../live/rows';
import {stormsOf} from '../../live/storms';
import {Link} from '../../parts/controls';
import {Card, Empty, Head, Titled} from '../../parts/layout';
import {Loaded, Loading} from '../../parts/loaded';
import {Icon, Mark} from '../../parts/marks';
import {Text} from '../../parts/text';
import {Troubles} from '../../parts/troubles';
import {w} from '../../words/current';
import {count, date, isolated} from '../../words/format';
import {Hive} from './hive';
import {StormCard} from './storm_card';
import {verdict} from './verdict';

const stormsMax = 4;

/** What is wrong with StatusHive itself: address and sentence. */
async function ownTroubles(): Promise<[string, string][]> {
  const {channels} = await get('/api/channels', {limit: 100});
  const found = channels
    .filter((one) => one.broken)
    .map((one): [string, string] => ['/alerts', w.channelBroken(isolated(one.name))]);
  if (!channels.some((one) => one.active && !one.status_page_id)) found.push(['/alerts', w.nobodyIsTold]);
  if (isAdmin.value && !(await get('/api/cluster/health', {})).health.is_healthy)
    found.push(['/cluster', w.clusterUnwell]);
  return found;
}

function Watchlist(): VNode | null {
  const unwell = rows.value.filter(
    (row) => row.state === 'degraded' || row.state === 'unknown' || (row.isStale && row.state === 'up'),
  );
  const ending = rows.value.filter((row) => row.certificateEnd).slice(0, 3);
  const own = useAsked('', ownTroubles).data ?? [];
  if (unwell.length + ending.length + own.length === 0) return null;
  return (
    <Card title={w.keepAnEye}>
      <Troubles rows={unwell} most={4} />
      <ul class="troubles">
        {ending.map((row) => (
          <li>
            <Link to={`/monitors/${row.id}`}>
              <Icon of={Lock} />
              <Titled title={<Text of={row.name} />}>{w.certificateEnds(date(row.certificateEnd ?? 0))}</Titled>
            </Link>
          </li>
        ))}
        {own.map(([to, says]) => (
          <li>
            <Link to={to}>
              <Mark state="degraded" isSaid />
              <span class="grows">{says}</span>
              <Icon of={ChevronRight} />
            </Link>
          </li>
        ))}
      </ul>
    </Card>
  );
}

function Outages(): VNode {
  const storms = stormsOf(openIncidents.value, rowsById.value);
  const covered = new Set(openIncidents.value.flatMap((one) => one.affected_monitor_ids));
  const others = inState('down').filter((row) => !covered.has(row.id));
  return (
    <div class="stack">
      {storms.slice(0, stormsMax).map((storm) => (
        <StormCard key={storm.incidents[0].id} storm={storm} />
      ))}
      {storms.length > stormsMax && (
        <Link to="/incidents?status=open" class="button">
          {w.allOpenIncidents}
        </Link>
      )}
      {others.length > 0 && (
        <Card title={w.states.down}>
          <Troubles rows={others} most={5} />
        </Card>
      )}
      {storms.length + others.length === 0 && (
        <Card title={w.nothingToDo}>
          <p class="quiet">{w.noOpenIncident}</p>
        </Card>
      )}
    </div>
  );
}

function LastDay(): VNode {
  const asked = useApi('/api/outages', {limit: 200}, {every: 60, after: news.value});
  return (
    <Card
      title={w.last24Hours}
      beside={Boolean(asked.data?.total) && <p class="quiet small">{w.outages(asked.data?.total ?? 0)}</p>}>
      <Loaded from={asked}>
        {({outages}) => (outages.length > 0 ? <Lanes outages={outages} /> : <p class="quiet">{w.noOutages}</p>)}
      </Loaded>
    </Card>
  );
}

export const NewMonitor = ({look = 'main'}: {look?: string}): VNode | null =>
  mayWrite.value ? (
    <Link to="/monitors/new" class={`button ${look}`}>
      <Icon of={Plus} />
      {w.newMonitor}
    </Link>
  ) : null;

/** Is anything wrong, what, since when, why, and who has it. */
export function Now(): VNode {
  if (!isLoaded.value) return <Loading />;
  if (rows.value.length + openIncidents.value.length === 0) {
    return (
      <>
        <Head title={w.nothingWatched} />
        <Card>
          <Empty says={w.noMonitors}>
            <NewMonitor />
          </Empty>
        </Card>
      </>
    );
  }
  const counts = worstFirst.slice(1).map(
    (state) =>
      inState(state).length > 0 && (
        <Link to={`/monitors?state=${state}`} class="plain">
          <b>{count(inState(state).length)}</b> {w.counted[state]}
        </Link>
      ),
  );
  return (
    <>
      <Head
        {...verdict()}
        below={
          <>
            {counts}
            {leftOut.value > 0 && w.leftOut(leftOut.value)}
          </>
        }>
        <NewMonitor look="wide-only" />
      </Head>
      <div class="columns">
        <Outages />
        <Watchlist />
      </div>
      <Card
        title={w.allMonitors}
        beside={
          <Link to="/wall" class="further">
            {w.wall}
            <Icon of={ChevronRight} />
          </Link>
        }>
        <Hive />
      </Card>
      <LastDay />
    </>
  );
}
