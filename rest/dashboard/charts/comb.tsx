import type {VNode} from 'preact';

import type {State} from '../api/types';
import {shapes} from '../parts/marks';

const across = 20;
const down = 17.3;
const hexagon = 'M0-10.2l8.8 5.1V5.1L0 10.2l-8.8-5.1V-5.1z';

interface CombProps {
  states: readonly State[];
  columns: number;
  /** Pixels from cell to cell. */
  size?: number;
  pointed?: number;
  point?: (at: number) => void;
}

/** One cell a monitor, always in the same place, so that people learn where what is. */
export function Comb({states, columns, size = 16, pointed, point}: CombProps): VNode {
  const width = (Math.min(columns, states.length) + 0.5) * across;
  const height = Math.ceil(states.length / columns) * down + 5;
  return (
    <svg
      class="comb"
      viewBox={`-10 -11 ${width} ${height}`}
      width={(width * size) / across}
      height={(height * size) / across}
      aria-hidden="true">
      {states.map((state, at) => {
        const row = Math.floor(at / columns);
        return (
          <g
            class={at === pointed ? `${state} pointed` : state}
            onPointerEnter={point && ((): void => point(at))}
            transform={`translate(${((at % columns) + (row % 2) / 2) * across} ${row * down})`}>
            <path class="shape" d={hexagon} />
            {state !== 'up' && <path class="sign" d={shapes[state][1]} />}
          </g>
        );
      })}
    </svg>
  );
}
