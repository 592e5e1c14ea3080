import {Search} from 'lucide';
import type {VNode} from 'preact';
import {useEffect, useMemo, useState} from 'preact/hooks';

import {query, setQuery} from '../../frame/navigation';
import {inState, isLoaded, rows, rowsById} from '../../live/fleet';
import {type Row, worstFirst} from '../../live/rows';
import {narrowest, search, textOf} from '../../live/search';
import {Button, Select} from '../../parts/controls';
import {Card, Empty, Head} from '../../parts/layout';
import {Loading} from '../../parts/loaded';
import {Icon, Mark} from '../../parts/marks';
import {w} from '../../words/current';
import {count} from '../../words/format';
import {NewMonitor} from '../now/now';
import {Bulk} from './bulk';
import {Table} from './table';

const tagsMax = 500;

function TagFilter({tag}: {tag?: string}): VNode | null {
  const tags = useMemo(
    () => [...new Set(rows.value.flatMap((row) => row.tags))].sort().slice(0, tagsMax),
    [rows.value],
  );
  if (tags.length === 0) return null;
  return (
    <Select
      label={w.fields.tags}
      among={[['', w.allTags], ...tags.map((one) => [one, one] as const)]}
      value={tag}
      set={(to) => setQuery({tag: to})}
    />
  );
}

function StateFilter({state}: {state?: string}): VNode {
  return (
    <div class="chips">
      <button type="button" aria-pressed={!state} onClick={() => setQuery({state: ''})}>
        {w.all} <span>{count(rows.value.length)}</span>
      </button>
      {worstFirst.map(
        (one) =>
          (inState(one).length > 0 || one === 'down' || one === state) && (
            <button key={one} type="button" aria-pressed={one === state} onClick={() => setQuery({state: one})}>
              <Mark state={one} isSaid />
              {w.states[one]} <span>{count(inState(one).length)}</span>
            </button>
          ),
      )}
    </div>
  );
}

function NothingFound(): VNode {
  const filter = narrowest(rows.value, query.value);
  if (!filter || rows.value.length === 0) return <Empty says={w.noMonitors} />;
  return (
    <Empty says={w.nothingFound}>
      <Button act={() => setQuery({[filter]: ''})}>{w.without[filter]}</Button>
    </Empty>
  );
}

export function Monitors(): VNode {
  const {q, state, tag} = query.value;
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  // While pointer or focus are among the rows, these keep the places of the states that they had.
  const [pinned, pin] = useState<ReadonlyMap<string, Row>>();
  const former = pinned === rowsById.value ? undefined : pinned;
  const found = useMemo(
    () => search(rows.value, {q, state, tag}, (row) => (former?.get(row.id) ?? row).state),
    [rows.value, q, state, tag, former],
  );
  const moved = pinned
    ? rows.value.filter((row) => row.changedAt && row.state !== (pinned.get(row.id) ?? row).state).length
    : 0;
  useEffect(() => {
    setChosen(new Set());
    pin(undefined);
  }, [q, state, tag]);
  if (!isLoaded.value) return <Loading />;
  const hold = (): void => pin(pinned ?? rowsById.value);
  return (
    <>
      <Head title={w.monitors}>
        <NewMonitor />
      </Head>
      <div class="filters">
        <label class="search">
          <Icon of={Search} />
          <input
            type="search"
            data-key="/"
            aria-label={w.findMonitors}
            placeholder={w.searchHint}
            value={q ?? ''}
            onFocus={() => rows.value.forEach(textOf)}
            onInput={(event) => setQuery({q: event.currentTarget.value})}
          />
        </label>
        <TagFilter tag={tag} />
        {moved > 0 && <Button act={() => pin(undefined)}>{w.sortAnew(moved)}</Button>}
        <p class="quiet wide-only" role="status">
          {w.soManyOf(found.length, rows.value.length)}
        </p>
      </div>
      <StateFilter state={state} />
      <Card isFlush>
        {found.length === 0 ? (
          <NothingFound />
        ) : (
          <div onPointerEnter={hold} onFocusIn={hold} onPointerLeave={() => pin(undefined)}>
            <Table rows={found} chosen={chosen} setChosen={setChosen} />
          </div>
        )}
      </Card>
      {chosen.size > 0 && <Bulk ids={[...chosen]} clear={() => setChosen(new Set())} />}
    </>
  );
}
