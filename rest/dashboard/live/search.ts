import type {State} from '../api/types';
import {grouped, type Row, worstFirst} from './rows';

export interface Filter {
  q?: string;
  state?: string;
  tag?: string;
}

/** Capitals, accents and the curl of apostrophes make no difference. */
function folded(text: string): string {
  const small = text.toLowerCase();
  return /^[ -~]*$/.test(small)
    ? small
    : small
        .normalize('NFKD')
        .replace(/[\u0300-\u036f]|\p{Cf}/gu, '')
        .replaceAll('’', "'");
}

const texts = new WeakMap<Row, string>();

export function textOf(row: Row): string {
  let text = texts.get(row);
  if (text === undefined) texts.set(row, (text = folded(`${row.name} ${row.target} ${row.tags.join(' ')}`)));
  return text;
}

/** Worst first, and within a state in the given order: comparing 10,000 names would take 0.1 s. */
export function search(
  rows: readonly Row[],
  {q = '', state, tag}: Filter,
  stateOf = (row: Row): State => row.state,
): Row[] {
  const words = folded(q).split(/\s+/).filter(Boolean);
  const heaps = grouped(
    rows.filter(
      (row) =>
        (!state || stateOf(row) === state) &&
        (!tag || row.tags.includes(tag)) &&
        words.every((word) => textOf(row).includes(word)),
    ),
    stateOf,
  );
  return worstFirst.flatMap((one) => heaps.get(one) ?? []);
}

/** The filter without which most would be found. */
export function narrowest(rows: readonly Row[], filter: Filter): keyof Filter | undefined {
  const foundWithout = (name: keyof Filter): number => search(rows, {...filter, [name]: undefined}).length;
  return (['q', 'state', 'tag'] as const)
    .filter((name) => filter[name])
    .sort((a, b) => foundWithout(b) - foundWithout(a))[0];
}
