import type {VNode} from 'preact';

import type {Outage} from '../api/types';
import {now} from '../live/connection';
import {grouped} from '../live/rows';
import {Link} from '../parts/controls';
import {Text} from '../parts/text';
import {w} from '../words/current';
import {clock, day, hour, lasting} from '../words/format';

const lanesMax = 12;

/** Begin and end of an outage, as far as it lies between the two. */
export const clipped = (outage: Outage, from: number, to: number): [number, number] => [
  Math.max(from, Date.parse(outage.began_at)),
  Math.min(to, outage.ended_at ? Date.parse(outage.ended_at) : to),
];

/** What was wrong in the last 24 hours, one lane a monitor: the night at a glance. */
export function Lanes({outages}: {outages: readonly Outage[]}): VNode {
  const end = now.value;
  const lanes = [...grouped(outages, (one) => one.monitor_id)];
  return (
    <div class="lanes">
      {lanes.slice(0, lanesMax).map(([id, own]) => {
        const spans = own.map((one) => [one.state, ...clipped(one, end - day, end)] as const);
        const length = lasting(spans.reduce((sum, [, from, to]) => sum + to - from, 0));
        return (
          <div key={id}>
            <Link to={`/monitors/${id}`} class="plain cut">
              <Text of={own[0]?.monitor_name} />
            </Link>
            <span class="track">
              {spans.map(([state, from, to]) => (
                <i
                  class={state}
                  style={{right: `${(100 * (end - to)) / day}%`, width: `${(100 * (to - from)) / day}%`}}
                />
              ))}
            </span>
            <span class="quiet">{own[0]?.ended_at ? length : w.goesOn(length)}</span>
          </div>
        );
      })}
      <div>
        <span class="quiet">{lanes.length > lanesMax && w.andMore(lanes.length - lanesMax)}</span>
        <span class="axis" aria-hidden="true">
          {[24, 18, 12, 6, 0].map((hours) => (
            <span>{hours > 0 ? clock(end - hours * hour) : w.now}</span>
          ))}
        </span>
      </div>
    </div>
  );
}
