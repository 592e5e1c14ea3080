import type {VNode} from 'preact';

import {now} from '../live/connection';
import {clock, exactClock, lasting, moment, visible, withZone} from '../words/format';

/** What people or servers wrote: letter by letter, in its own direction. */
export const Text = ({of}: {of?: string | null}): VNode => <bdi>{visible(of ?? '')}</bdi>;

/** A sentence of the API's documents, which has `code` in it. */
export const Prose = ({of}: {of: string}): VNode => (
  <>{of.split('`').map((part, at) => (at % 2 ? <code>{part}</code> : part))}</>
);

export function When({at, isExact}: {at: string; isExact?: boolean}): VNode {
  return (
    <time dateTime={at} title={withZone(at)}>
      {moment(at, isExact ? exactClock : clock)}
    </time>
  );
}

/** How long something lasted, or has so far. */
export function Lasting({
  from,
  to,
  within,
}: {
  from: string;
  to?: string | null;
  within?: (length: string) => string;
}): VNode {
  const length = lasting((to ? Date.parse(to) : now.value) - Date.parse(from));
  return <>{within?.(length) ?? length}</>;
}
