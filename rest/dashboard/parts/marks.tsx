import type {IconNode} from 'lucide';
import {h, type VNode} from 'preact';

import type {Incident, State} from '../api/types';
import hive from '../style/hive.svg';
import {w} from '../words/current';

export const Icon = ({of}: {of: IconNode}): VNode => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    {of.map(([tag, attributes]) => h(tag, attributes))}
  </svg>
);

const disc = 'M0-9a9 9 0 010 18A9 9 0 010-9';

/** Outline and sign of each state, around 0,0: colour is never alone. */
export const shapes: Record<State, [string, string]> = {
  up: [disc, 'M-3.5.4l2.4 2.4 4.7-5.2'],
  down: ['M-4-9h8l5 5v8L4 9h-8l-5-5v-8z', 'M-3-3l6 6m0-6l-6 6'],
  degraded: ['M0-10l10 18h-20z', 'M0-3v4m0 3.6v.1'],
  maintenance: ['M-8-8H8V8H-8z', 'M-3 0h6M0-3v6'],
  unknown: [disc, 'M-3 0h6'],
  pending: [disc, 'M0-4v4l3 2'],
  paused: [disc, 'M-2-3v6m4-6v6'],
};

/** `isSaid`: the words beside it name the state. What is stale has only its outline. */
export function Mark({state, isStale, isSaid}: {state: State | 'no_data'; isStale?: boolean; isSaid?: boolean}): VNode {
  const shown = state === 'no_data' ? 'unknown' : state;
  const [outline, sign] = shapes[shown];
  return (
    <svg
      class={`mark ${isStale ? 'unknown' : shown}`}
      viewBox="-10 -10 20 20"
      role="img"
      aria-hidden={isSaid}
      aria-label={w.states[shown]}>
      <path class="shape" d={outline} />
      <path class="sign" d={sign} />
    </svg>
  );
}

export const Severity = ({of, isOver}: {of: Incident['severity']; isOver?: boolean}): VNode => (
  <span class={`badge ${isOver ? '' : of}`}>{w.choices[of]}</span>
);

export const Avatar = ({of}: {of: string}): VNode => (
  <span class="avatar" aria-hidden="true">
    {[...of][0]}
  </span>
);

export const Brand = (): VNode => (
  <span class="brand">
    <img src={new URL(hive, import.meta.url).href} alt="" />
    StatusHive
  </span>
);
