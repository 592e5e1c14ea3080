import {batch, signal} from '@preact/signals';
import type {FunctionComponent} from 'preact';

import {Failure, root} from '../api/http';
import {connection} from '../live/connection';
import {complain} from '../parts/notices';

export interface Place {
  path: string;
  Screen: FunctionComponent<{id: string}>;
  /** What stands in the hole of the screen's address. */
  id: string;
}

export const place = signal<Place>({path: '', Screen: () => null, id: ''});
/** Filters and periods, so that an address can be sent to a colleague. */
export const query = signal<Partial<Record<string, string>>>({});

let find: (path: string) => Promise<Place>;
let queryTimer: number | undefined;

const here = (): string => location.pathname.slice(root.length).replace(/(.)\/$/, '$1') || '/';

async function show(): Promise<void> {
  clearTimeout(queryTimer);
  const found = await find(here());
  if (found.path !== here()) return;
  batch(() => {
    place.value = found;
    query.value = Object.fromEntries(new URLSearchParams(location.search));
  });
}

export const preload = (to: string): Promise<boolean> =>
  find(to.replace(/\?.*/, '')).then(
    () => true,
    () => false,
  );

/** The old screen stays until the new one can be drawn. */
export async function go(to: string, how: 'pushState' | 'replaceState' = 'pushState'): Promise<void> {
  // A node that answers and lacks the screen's file was upgraded.
  if (!(await preload(to))) return connection.value === 'cut' ? complain(new Failure()) : location.assign(root + to);
  history[how](null, '', root + to);
  await show();
  scrollTo(0, 0);
}

export function setQuery(changes: Partial<Record<string, string>>): void {
  const all = Object.entries({...query.value, ...changes}).filter((one): one is [string, string] => Boolean(one[1]));
  query.value = Object.fromEntries(all);
  // Not with each key: browsers limit how often the address may change.
  clearTimeout(queryTimer);
  const address = location.pathname + (all.length > 0 ? `?${new URLSearchParams(all)}` : '');
  queryTimer = setTimeout(() => history.replaceState(null, '', address), 150);
}

export function followAddress(by: typeof find): Promise<void> {
  find = by;
  addEventListener('popstate', () => void show().catch(() => location.reload()));
  return show();
}
