import type {RefObject, VNode} from 'preact';
import {useLayoutEffect, useRef, useState} from 'preact/hooks';

import {mayWrite} from '../../api/session';
import {Bars, Spark} from '../../charts/bars';
import {time} from '../../live/connection';
import {type Pulse, usePulses} from '../../live/pulses';
import {type Row, shortTarget} from '../../live/rows';
import {Link} from '../../parts/controls';
import {Mark} from '../../parts/marks';
import {Lasting, Text} from '../../parts/text';
import {whyOf} from '../../parts/troubles';
import {w} from '../../words/current';
import {exactly, isolated, percent, took} from '../../words/format';

/** Above and below what is in sight. */
const spareRows = 5;

/** Which of the rows in `body`, all of one height, are in sight: only these exist. */
function useWindow(body: RefObject<HTMLElement | null>, total: number): [number, number] {
  const [first, setFirst] = useState(0);
  const [end, setEnd] = useState(20);
  useLayoutEffect(() => {
    const measure = (): void => {
      if (!body.current) return;
      const {top, height} = body.current.getBoundingClientRect();
      setFirst(Math.max(0, Math.floor((-top * total) / height) - spareRows));
      setEnd(Math.ceil(((innerHeight - top) * total) / height) + spareRows);
    };
    measure();
    const listening = new AbortController();
    for (const type of ['scroll', 'resize']) addEventListener(type, measure, {passive: true, signal: listening.signal});
    return (): void => listening.abort();
  }, [total]);
  return [first, end];
}

function Line({
  row,
  at,
  pulse,
  isChosen,
  toggle,
}: {
  row: Row;
  at: number;
  pulse?: Pulse;
  isChosen: boolean;
  toggle: () => void;
}): VNode {
  const why = whyOf(row, pulse);
  const answers = row.state === 'up' || row.state === 'degraded';
  const times = pulse?.response_ms.filter((_, place) => pulse.results[place] !== '2').slice(-20) ?? [];
  return (
    <div
      role="row"
      aria-rowindex={at + 2}
      style={{'--at': at}}
      data-row
      data-chosen={isChosen}
      data-new={time() - (row.changedAt ?? 0) < 2000}>
      <span role="cell" class="name">
        <label class="box">
          {mayWrite.value && (
            <input
              type="checkbox"
              aria-label={w.labelled(w.choose, isolated(row.name))}
              checked={isChosen}
              onChange={toggle}
            />
          )}
          <Mark state={row.state} isStale={pulse?.stale ?? row.isStale} />
        </label>
        <Link to={`/monitors/${row.id}`} class="plain cut">
          <Text of={row.name} />
        </Link>
      </span>
      <span role="cell" class="about cut">
        {why ? (
          <>
            <span class={`toned ${row.state}`}>{why}</span> · <Lasting from={row.since} />
          </>
        ) : (
          <Text of={shortTarget(row.target)} />
        )}
      </span>
      <span role="cell" class="day">
        <Bars digits={row.day} label={w.dayInWords(row.day.replace(/[^12]/g, '').length)} />
      </span>
      <span role="cell" class="speed">
        {answers && <Spark values={times} />}
        {took(answers ? (times.at(-1) ?? row.responseMs) : null)}
      </span>
      <span role="cell" class="share">
        {percent(row.uptime)}
      </span>
      <span role="cell" class="every">
        {exactly(row.interval)}
      </span>
    </div>
  );
}

export function Table({
  rows,
  chosen,
  setChosen,
}: {
  rows: readonly Row[];
  chosen: ReadonlySet<string>;
  setChosen: (ids: Set<string>) => void;
}): VNode {
  const body = useRef<HTMLDivElement>(null);
  const [first, end] = useWindow(body, rows.length);
  const inSight = rows.slice(first, end);
  const pulses = usePulses(inSight);
  const toggle = (id: string): void => {
    const next = new Set(chosen);
    if (!next.delete(id)) next.add(id);
    setChosen(next);
  };
  const hasAll = chosen.size >= rows.length;
  return (
    <div class="monitors" role="table" aria-label={w.monitors} aria-rowcount={rows.length + 1}>
      <div role="row" aria-rowindex={1}>
        {Object.entries(w.columns).map(([column, word]) => (
          <span role="columnheader" class={column}>
            {column === 'name' && mayWrite.value && (
              <label class="box">
                <input
                  type="checkbox"
                  aria-label={w.chooseAll}
                  checked={hasAll}
                  onChange={() => setChosen(new Set(hasAll ? [] : rows.map((row) => row.id)))}
                />
              </label>
            )}
            {word}
          </span>
        ))}
      </div>
      <div role="rowgroup" ref={body} style={{'--rows': rows.length}}>
        {inSight.map((row, at) => (
          <Line
            // By place: to fill a row anew is several times quicker than to make one.
            key={first + at}
            row={row}
            at={first + at}
            pulse={pulses.get(row.id)}
            isChosen={chosen.has(row.id)}
            toggle={() => toggle(row.id)}
          />
        ))}
      </div>
    </div>
  );
}
