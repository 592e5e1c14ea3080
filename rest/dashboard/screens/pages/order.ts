import type {Schemas} from '../../api/types';

export type Group = Schemas['StatusPageGroup'];
export type Placed = Schemas['StatusPageMonitorSetting'];

/** Each group before those that are part of it, as the page shows them and the API wants them. */
export const inTreeOrder = (groups: readonly Group[], parent: string | null = null): Group[] =>
  groups.filter((one) => one.parent_id === parent).flatMap((one) => [one, ...inTreeOrder(groups, one.id)]);

/** Changes places with its next sibling; nothing where it has none that way. */
function swapped<T>(all: readonly T[], one: T, by: number, isSibling: (other: T) => boolean): T[] | undefined {
  const siblings = all.filter(isSibling);
  const other = siblings[siblings.indexOf(one) + by];
  return other && all.map((each) => (each === one ? other : each === other ? one : each));
}

export function movedGroup(groups: readonly Group[], one: Group, by: 1 | -1): Group[] {
  return inTreeOrder(swapped(groups, one, by, (other) => other.parent_id === one.parent_id) ?? groups);
}

/** From the edge of its group a monitor goes into the next one. */
export function movedMonitor(all: readonly Placed[], groups: readonly Group[], one: Placed, by: 1 | -1): Placed[] {
  const within = swapped(all, one, by, (other) => other.group_id === one.group_id);
  const ids = [null, ...groups.map(({id}) => id)];
  const next = ids[ids.indexOf(one.group_id) + by];
  if (within || next === undefined) return within ?? [...all];
  const others = all.filter((other) => other !== one);
  const moved = {...one, group_id: next};
  return by > 0 ? [moved, ...others] : [...others, moved];
}
