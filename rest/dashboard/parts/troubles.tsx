import type {VNode} from 'preact';

import {Bars} from '../charts/bars';
import {type Pulse, usePulses} from '../live/pulses';
import {type Row, shortTarget} from '../live/rows';
import {search} from '../live/search';
import {w, wordFor} from '../words/current';
import {Link} from './controls';
import {Titled} from './layout';
import {Mark} from './marks';
import {Lasting, Text} from './text';

/** Why it is not simply up; empty if it is. */
export function whyOf(row: Pick<Row, 'state' | 'reason' | 'isStale'>, pulse?: Pulse): string {
  const status = row.reason === 'http_status' && /^Status (\d+)/.exec(pulse?.message ?? '')?.[1];
  if (status) return w.answered(status);
  if (row.reason) return wordFor(w.reasons, row.reason);
  if (pulse?.stale ?? row.isStale) return w.notHeard;
  return row.state === 'up' ? '' : w.stateMeanings[row.state];
}

/** Monitors with what is wrong and for how long, the worst first. */
export function Troubles({rows, most}: {rows: readonly Row[]; most: number}): VNode {
  const shown = search(rows, {}).slice(0, most);
  const pulses = usePulses(shown);
  return (
    <ul class="troubles">
      {shown.map((row) => {
        const pulse = pulses.get(row.id);
        const why = whyOf(row, pulse);
        return (
          <li key={row.id} data-row>
            <Link to={`/monitors/${row.id}`}>
              <Mark state={row.state} isStale={row.isStale} />
              <Titled title={<Text of={row.name} />}>{why || shortTarget(row.target)}</Titled>
              {pulse && (
                <Bars
                  digits={pulse.results.padStart(40, '4')}
                  label={w.failedOfLast(pulse.results.split('2').length - 1, pulse.results.length)}
                />
              )}
              <b class="length">
                <Lasting from={row.since} />
              </b>
            </Link>
          </li>
        );
      })}
      {rows.length > most && <li class="quiet small">{w.andMore(rows.length - most)}</li>}
    </ul>
  );
}
