import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import type {State} from '../../api/types';
import {Comb} from '../../charts/comb';
import {rows} from '../../live/fleet';
import {grouped, type Row, worstFirst} from '../../live/rows';
import {Link} from '../../parts/controls';
import {Text} from '../../parts/text';
import {whyOf} from '../../parts/troubles';
import {w} from '../../words/current';
import {count} from '../../words/format';

/** With more monitors, a cell is a whole group. */
export const cellsMax = 1000;
const groupsMax = 48;

export const shownState = (row: Row): State => (row.isStale && row.state === 'up' ? 'unknown' : row.state);
export const worstOf = (group: readonly Row[]): State =>
  worstFirst.find((state) => group.some((row) => shownState(row) === state)) ?? 'up';

/** By first tag. Those without one, and those of the smallest groups where there are too many, come last. */
export function groupsOf(all: readonly Row[]): [string, Row[]][] {
  const largest = [...grouped(all, (row) => row.tags[0])]
    .sort(([, a], [, b]) => b.length - a.length)
    .slice(0, groupsMax);
  const kept = new Set(largest.map(([tag]) => tag));
  return [...grouped(all, ({tags: [tag = '']}) => (kept.has(tag) ? tag : ''))].sort(
    ([a], [b]) => Number(!a) - Number(!b) || a.localeCompare(b),
  );
}

/** One stop of the Tab key; arrows move inside it. */
function Group({tag, group, total}: {tag: string; group: Row[]; total: number}): VNode {
  const [at, point] = useState(-1);
  const isOneCell = total > cellsMax;
  const pointed = isOneCell ? undefined : group[at];
  const columns = Math.min(60, Math.max(5, Math.ceil(group.length / 4)));
  const down = group.filter((row) => row.state === 'down').length;
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = {ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns, Escape: -Infinity}[event.key];
    if (by === undefined) return;
    event.preventDefault();
    point(Math.max(-1, Math.min(group.length - 1, at + by)));
  };
  return (
    <li onKeyDown={onKeyDown} onFocusOut={() => point(-1)}>
      <Link to={pointed ? `/monitors/${pointed.id}` : `/monitors?tag=${encodeURIComponent(tag)}`}>
        <span onPointerLeave={() => point(-1)}>
          <Comb
            states={isOneCell ? [worstOf(group)] : group.map(shownState)}
            columns={columns}
            size={isOneCell || total <= 40 ? 30 : 15.5}
            pointed={at}
            point={point}
          />
        </span>
        <b class="cut">
          <Text of={tag || (group.length === total ? w.monitors : w.otherMonitors)} />
        </b>
        {down > 0 ? (
          <b class="toned down">
            {count(down)} {w.counted.down}
          </b>
        ) : (
          <span class="quiet">{count(group.length)}</span>
        )}
      </Link>
      <div role="status">
        {pointed && (
          <p class="tip">
            <b class="cut">
              <Text of={pointed.name} />
            </b>
            {whyOf(pointed) || w.states.up}
          </p>
        )}
      </div>
    </li>
  );
}

export const Hive = (): VNode => (
  <ul class="hive">
    {groupsOf(rows.value).map(([tag, group]) => (
      <Group key={tag} tag={tag} group={group} total={rows.value.length} />
    ))}
  </ul>
);
