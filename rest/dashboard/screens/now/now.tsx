import {ChevronRight, Lock, Plus} from 'lucide';
import type {ComponentChildren, VNode} from 'preact';

import {get} from '../../api/client';
import {isAdmin, mayWrite} from '../../api/session';
import {useApi, useAsked} from '../../api/use_api';
import {Lanes} from '../../charts/lanes';
import {connection} from '../../live/connection';
import {inState, isLoaded, leftOut, news, openIncidents, rows, rowsById} from '../../live/fleet';
import {worstFirst} from '../../live/rows';
import {stormsOf} from '../../live/storms';
import {Link} from '../../parts/controls';
import {type Problem, Problems, problemsIn, useCoverage} from '../../parts/coverage';
import {Card, Empty, Head, Titled} from '../../parts/layout';
import {Failed, Loaded, Loading} from '../../parts/loaded';
import {Icon} from '../../parts/marks';
import {Text} from '../../parts/text';
import {Troubles} from '../../parts/troubles';
import {w} from '../../words/current';
import {count, date, isolated} from '../../words/format';
import {Hive} from './hive';
import {StormCard} from './storm_card';
import {verdict} from './verdict';

const stormsMax = 4;

async function clusterProblems(): Promise<Problem[]> {
  const health = isAdmin.value ? (await get('/api/cluster/health', {})).health : undefined;
  return health?.is_healthy === false
    ? [{title: w.clusterUnwell, detail: isolated(health.reasons[0] ?? ''), to: '/cluster'}]
    : [];
}

/** What is wrong with StatusHive itself. `children` show only when it is known that nothing is. */
function OwnProblems({children}: {children?: ComponentChildren}): VNode {
  const coverage = useCoverage();
  const cluster = useAsked('', clusterProblems);
  const problems = [...(coverage.data ? problemsIn(coverage.data) : []), ...(cluster.data ?? [])];
  const unknown = [coverage, cluster].find(({data, failure}) => !data || failure);
  return (
    <>
      {problems.length > 0 && (
        <Card title={w.needsAttention}>
          <Problems of={problems} isLinked />
        </Card>
      )}
      {unknown?.failure && connection.value !== 'cut' && <Failed failure={unknown.failure} again={unknown.again} />}
      {problems.length === 0 && !unknown && children}
    </>
  );
}

function Watchlist(): VNode | null {
  const unwell = rows.value.filter(
    (row) => row.state === 'degraded' || row.state === 'unknown' || (row.isStale && row.state === 'up'),
  );
  const ending = rows.value.filter((row) => row.certificateEnd).slice(0, 3);
  if (unwell.length + ending.length === 0) return null;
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
      <OwnProblems>
        {storms.length + others.length === 0 && (
          <Card title={w.nothingToDo}>
            <p class="quiet">{w.noOpenIncident}</p>
          </Card>
        )}
      </OwnProblems>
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
        <OwnProblems />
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
