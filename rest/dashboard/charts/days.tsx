import type {VNode} from 'preact';

import type {Outage, Schemas} from '../api/types';
import {time} from '../live/connection';
import {w} from '../words/current';
import {day, hour, percent, utcDate} from '../words/format';
import {useCursor} from './cursor';
import {clipped} from './lanes';

const shown = 90;

export const firstDay = (): number => (Math.floor(time() / day) - shown + 1) * day;

function lookOf(uptime?: string | null): string {
  if (!uptime) return 'none';
  return (
    (
      [
        ['whole', 100],
        ['nicked', 99],
        ['poor', 95],
      ] as const
    ).find(([, least]) => Number(uptime) >= least)?.[0] ?? 'lost'
  );
}

/** One bar a day. What was lost takes its share from the top, so that a bad day is not only redder. */
export function Days({
  points,
  lookAt,
}: {
  points: readonly Schemas['SeriesPoint'][];
  lookAt: (from: number, to: number) => void;
}): VNode {
  const first = firstDay();
  const uptimes = new Map(points.map((point) => [(Date.parse(point.from) - first) / day, point.uptime]));
  const said = (at: number): string =>
    w.labelled(utcDate(first + at * day), uptimes.get(at) ? percent(uptimes.get(at)) : w.noChecks);
  const {at, props} = useCursor(shown, said, (from, to) => lookAt(first + from * day, first + (to + 1) * day));
  return (
    <>
      <div class="days" aria-label={w.last90Days} {...props}>
        {Array.from({length: shown}, (_, place) => (
          <i class={lookOf(uptimes.get(place))} data-pointed={place === at} />
        ))}
      </div>
      <p class="axis">
        <span>{utcDate(first)}</span>
        {at !== undefined && <b>{said(at)}</b>}
        <span>{w.today}</span>
      </p>
    </>
  );
}

/** The same days by their hours, in UTC as cron has them: is it always at 03:00? */
export function Heatmap({outages}: {outages: readonly Outage[]}): VNode {
  const first = firstDay();
  const hours = new Set<number>();
  for (const [from, to] of outages.map((one) => clipped(one, first, time()))) {
    for (let at = Math.floor((from - first) / hour); first + at * hour < to; ++at) hours.add(at);
  }
  const daysAt = Array.from({length: 24}, (_, ofDay) => [...hours].filter((at) => at % 24 === ofDay).length);
  const most = Math.max(...daysAt);
  return (
    <div class="chart">
      <div class="axis scale" aria-hidden="true">
        {[0, 6, 12, 18, 24].map((at) => (
          <span>{at}:00</span>
        ))}
      </div>
      <svg class="heatmap" viewBox={`0 0 ${shown} 24`} preserveAspectRatio="none" aria-hidden="true">
        <path d={[...hours].map((at) => `M${Math.floor(at / 24)} ${at % 24}h.9v.9h-.9z`).join('')} />
      </svg>
      <p class="axis">
        <span>{utcDate(first)}</span>
        <b>{most > 0 ? w.worstHour(daysAt.indexOf(most), most) : w.noOutages}</b>
        <span>{w.today}</span>
      </p>
    </div>
  );
}
