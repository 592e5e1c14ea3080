import type {VNode} from 'preact';

import type {Outage, Schemas} from '../api/types';
import {time} from '../live/connection';
import {w} from '../words/current';
import {clock, date, day, lasting, moment, took} from '../words/format';
import {useCursor} from './cursor';
import {clipped} from './lanes';

type Point = Schemas['SeriesPoint'];
type Percentile = 'p50' | 'p95' | 'p99';

export const percentiles = ['p50', 'p95', 'p99'] as const;

/** An older node knows only the mean. */
const msOf = (point: Point, which: Percentile): number => point[`${which}_response_ms`] ?? point.avg_response_ms ?? 0;

/** So that each quarter of it is a round number. */
function roundTop(peak: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(peak, 4) / 4));
  return 4 * power * ([1, 2, 3, 4, 5].find((step) => 4 * step * power >= peak) ?? 10);
}

/** Points that a line may join: all answered, and no check missing between them. */
function runsOf(points: readonly Point[], gapMs: number): Point[][] {
  const runs: Point[][] = [];
  points.forEach((point, at) => {
    if (point.avg_response_ms === null) return;
    const before = points[at - 1];
    if (!before || before.avg_response_ms === null || Date.parse(point.from) - Date.parse(before.from) > gapMs)
      runs.push([]);
    runs.at(-1)?.push(point);
  });
  return runs;
}

function linesOf(point?: Point): string[] {
  if (!point) return [w.noChecks];
  return [
    ...(point.avg_response_ms === null
      ? []
      : percentiles.map((which) => w.labelled(w.percentiles[which], took(msOf(point, which))))),
    ...(point.downtime_seconds > 0 ? [w.labelled(w.states.down, lasting(point.downtime_seconds * 1000))] : []),
  ];
}

interface ChartProps {
  series: Schemas['Series'];
  outages: readonly Outage[];
  intervalMs: number;
  lookAt: (from: number, to: number) => void;
}

/** The median as a line, a band up to 95 %, dots at 99 %, outages behind. */
export function ResponseChart({series, outages, intervalMs, lookAt}: ChartProps): VNode {
  const [from, to, step] = [Date.parse(series.from), Date.parse(series.to), series.step_seconds * 1000];
  const steps = Math.max(1, (to - from) / step);
  const top = roundTop(Math.max(0, ...series.points.map((point) => msOf(point, 'p99'))));
  const x = (at: number): number => (1000 * (at - from)) / (steps * step);
  const through = (run: Point[], which: Percentile): string =>
    run
      .map(
        (point) =>
          `${x(Date.parse(point.from) + step / 2).toFixed(1)} ${(200 - (200 * msOf(point, which)) / top).toFixed(1)}`,
      )
      .join(' ');
  const runs = runsOf(series.points, step + intervalMs);
  const line = (which: Percentile): string => runs.map((run) => `M${through(run, which)}h.1`).join('');
  const shades = outages.filter((one) => one.state === 'down').map((one) => clipped(one, from, Math.min(to, time())));
  const said = (at: number): string[] => [
    moment(from + at * step),
    ...linesOf(series.points.find((point) => Date.parse(point.from) === from + at * step)),
  ];
  const {at, props} = useCursor(
    steps,
    (place) => said(place).join(', '),
    (first, last) => lookAt(from + first * step, from + (last + 1) * step),
  );
  return (
    <div class="chart">
      <div class="axis scale" aria-hidden="true">
        {[4, 3, 2, 1, 0].map((quarter) => (
          <span>{quarter ? took((top * quarter) / 4) : 0}</span>
        ))}
      </div>
      <div class="plot" aria-label={w.responseTime} {...props}>
        <svg viewBox="0 0 1000 200" preserveAspectRatio="none" aria-hidden="true">
          <path class="grid" d="M0 0h1000M0 50h1000M0 100h1000M0 150h1000" />
          <path
            class="shade"
            d={shades.map(([begin, end]) => `M${x(end)} 0v200h${Math.min(-3, x(begin) - x(end))}V0z`).join('')}
          />
          <path
            class="p95"
            d={runs.map((run) => `M${through(run, 'p95')} ${through(run.toReversed(), 'p50')}z`).join('')}
          />
          <path class="p99" d={line('p99')} />
          <path class="p50" d={line('p50')} />
        </svg>
        {at !== undefined && (
          <div class="cursor" style={{left: `${(100 * (at + 0.5)) / steps}%`}}>
            <p class={at > steps / 2 ? 'tip before' : 'tip'}>
              {said(at).map((text) => (
                <span>{text}</span>
              ))}
            </p>
          </div>
        )}
      </div>
      <div class="axis" aria-hidden="true">
        {[0, 1, 2, 3, 4].map((quarter) => (
          <span>{(to - from > 3 * day ? date : clock)(from + ((to - from) * quarter) / 4)}</span>
        ))}
      </div>
    </div>
  );
}
