import {ChevronDown, ChevronUp, Plus, X} from 'lucide';
import type {VNode} from 'preact';

import type {Editor} from '../../forms/editor';
import {MonitorAdder} from '../../forms/references';
import {rowsById} from '../../live/fleet';
import {Button, IconButton} from '../../parts/controls';
import {Mark} from '../../parts/marks';
import {w} from '../../words/current';
import {isolated} from '../../words/format';
import type {Page} from './list';
import {type Group, inTreeOrder, movedGroup, movedMonitor, type Placed} from './order';

interface LineProps {
  name: string | null;
  /** What it is called without a name. */
  fallback: string;
  rename: (name: string) => void;
  move: (by: 1 | -1) => void;
  remove: () => void;
}

function Controls({name, fallback, rename, move, remove}: LineProps): VNode {
  const label = (verb: string): string => w.labelled(verb, isolated(name ?? fallback));
  const moveWithFocus = (by: 1 | -1): void => {
    const button = document.activeElement as HTMLElement;
    move(by);
    requestAnimationFrame(() => button.focus());
  };
  return (
    <>
      <input
        type="text"
        dir="auto"
        aria-label={label(w.nameOnPage)}
        placeholder={fallback}
        value={name ?? ''}
        onInput={(event) => rename(event.currentTarget.value)}
      />
      <IconButton icon={ChevronUp} label={label(w.moveUp)} act={() => moveWithFocus(-1)} />
      <IconButton icon={ChevronDown} label={label(w.moveDown)} act={() => moveWithFocus(1)} />
      <IconButton icon={X} label={label(w.remove)} act={remove} />
    </>
  );
}

/** Which monitors a page shows, under which names, in which groups and order. New ones go into the last group. */
export function Arrangement({of}: {of: Editor}): VNode {
  const page = of.values as Page;
  const groups = inTreeOrder(page.groups);
  const settings = new Map(page.monitor_settings.map((one) => [one.monitor_id, one]));
  const placedIn = (group: string | null, id: string): Placed =>
    settings.get(id) ?? {monitor_id: id, name: null, description: null, group_id: group};
  const placed = page.monitor_ids.map((id) => placedIn(null, id));
  const set = (all: Placed[], into = groups): void =>
    of.set({monitor_ids: all.map((one) => one.monitor_id), monitor_settings: all, groups: into});
  const dissolve = ({id, parent_id: parent}: Group): void =>
    set(
      placed.map((one) => (one.group_id === id ? {...one, group_id: parent} : one)),
      groups.filter((one) => one.id !== id).map((one) => (one.parent_id === id ? {...one, parent_id: parent} : one)),
    );
  const linesIn = (group: string | null): VNode[] =>
    placed
      .filter((one) => one.group_id === group)
      .map((one) => {
        const row = rowsById.value.get(one.monitor_id);
        return (
          <li key={one.monitor_id} data-inside={group !== null}>
            <Mark state={row?.state ?? 'unknown'} />
            <Controls
              name={one.name}
              fallback={row?.name ?? ''}
              rename={(name) => set(placed.with(placed.indexOf(one), {...one, name: name || null}))}
              move={(by) => set(movedMonitor(placed, groups, one, by))}
              remove={() => set(placed.filter((other) => other !== one))}
            />
          </li>
        );
      });
  const heading = (group: Group, at: number): VNode => (
    <li key={group.id} class="group" data-inside={group.parent_id !== null}>
      <Controls
        name={group.name}
        fallback=""
        rename={(name) => set(placed, groups.with(at, {...group, name}))}
        move={(by) => set(placed, movedGroup(groups, group, by))}
        remove={() => dissolve(group)}
      />
    </li>
  );
  const addGroup = (): void =>
    set(placed, [
      ...groups,
      {id: `group-${Date.now().toString(36)}`, name: w.group, description: null, parent_id: null},
    ]);
  return (
    <div class="stack close">
      <ul class="arranged">
        {[...linesIn(null), ...groups.flatMap((group, at) => [heading(group, at), ...linesIn(group.id)])]}
      </ul>
      <MonitorAdder
        chosen={page.monitor_ids}
        set={(ids) =>
          set([...placed, ...ids.slice(placed.length).map((id) => placedIn(groups.at(-1)?.id ?? null, id))])
        }
      />
      <div>
        <Button look="subtle" icon={Plus} act={addGroup}>
          {w.addGroup}
        </Button>
      </div>
    </div>
  );
}
