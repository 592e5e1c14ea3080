import {ZoomOut} from 'lucide';
import type {VNode} from 'preact';

import {get} from '../../api/client';
import type {Monitor, Outage, Schemas} from '../../api/types';
import {useAsked} from '../../api/use_api';
import {Days, firstDay, Heatmap} from '../../charts/days';
import {percentiles, ResponseChart} from '../../charts/response';
import {query, setQuery} from '../../frame/navigation';
import {time} from '../../live/connection';
import {Button, Choice} from '../../parts/controls';
import {Card} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {w} from '../../words/current';
import {day, hour, lasting, moment, took} from '../../words/format';

const periods: Record<string, number> = {'1h': hour, '24h': day, '7d': 7 * day, '30d': 30 * day, '90d': 90 * day};

const iso = (at: number): string => new Date(at).toISOString();
const lookAt = (from: number, to: number): void => setQuery({from: iso(from), to: iso(to)});

/** What was chosen in a chart, for the response times and the checks. */
export function closerLook(): {from: string; to: string} | undefined {
  const {from = '', to = ''} = query.value;
  return Date.parse(from) < Date.parse(to) ? {from, to} : undefined;
}

async function readPast(
  id: string,
  range: {from: string; to?: string},
  step?: '1d',
): Promise<{series: Schemas['Series']; outages: Outage[]}> {
  const [{series}, {outages}] = await Promise.all([
    get('/api/monitors/{id}/series', {id, ...range, step}),
    get('/api/outages', {monitor_id: id, ...range, limit: 500}),
  ]);
  return {series, outages};
}

export function ResponseTimes({monitor, stats}: {monitor: Monitor; stats?: Schemas['Stats'][]}): VNode {
  const isYoung = time() - Date.parse(monitor.created_at) < hour;
  const period = query.value.period ?? (isYoung ? '1h' : '24h');
  const closer = closerLook();
  const read = (): ReturnType<typeof readPast> =>
    readPast(monitor.id, closer ?? {from: iso(time() - (periods[period] ?? day))});
  const asked = useAsked(JSON.stringify(closer ?? period), read, {after: monitor.state_since});
  const sums = closer ? undefined : stats?.find((one) => one.window === (isYoung ? '24h' : period));
  const choice = closer ? (
    <Button icon={ZoomOut} act={() => setQuery({from: '', to: ''})}>
      {moment(closer.from)} – {moment(closer.to)}
    </Button>
  ) : (
    <Choice label={w.period} among={Object.entries(w.periods)} value={period} set={(to) => setQuery({period: to})} />
  );
  return (
    <Card title={w.responseTime} beside={choice}>
      <ul class="legend">
        {percentiles.map((which) => (
          <li class={which}>
            {w.percentiles[which]} <b>{sums && took(sums[`${which}_response_ms`])}</b>
          </li>
        ))}
        <li class="shade">
          {w.states.down} <b>{sums && lasting(sums.downtime_seconds * 1000)}</b>
        </li>
      </ul>
      <Loaded from={asked}>
        {(past) => <ResponseChart {...past} intervalMs={monitor.interval_seconds * 1000} lookAt={lookAt} />}
      </Loaded>
    </Card>
  );
}

export function NinetyDays({monitor}: {monitor: Monitor}): VNode {
  const asked = useAsked('', () => readPast(monitor.id, {from: iso(firstDay())}, '1d'), {
    every: 60,
    after: monitor.state_since,
  });
  const {by = ''} = query.value;
  return (
    <Card
      title={w.last90Days}
      beside={
        <Choice
          label={w.last90Days}
          among={[
            ['', w.byDay],
            ['hour', w.byHour],
          ]}
          value={by}
          set={(to) => setQuery({by: to})}
        />
      }>
      <Loaded from={asked}>
        {({series, outages}) => (by ? <Heatmap outages={outages} /> : <Days points={series.points} lookAt={lookAt} />)}
      </Loaded>
    </Card>
  );
}
