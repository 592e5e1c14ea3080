import type {VNode} from 'preact';

/** By digit: what was fine is low and pale, what was not is tall. */
const kinds = [
  ['up', 7],
  ['degraded', 13],
  ['down', 18],
  ['maintenance', 9],
  ['unknown', 3],
] as const;

export function Bars({digits, label}: {digits: string; label: string}): VNode {
  return (
    <svg
      class="bars"
      viewBox={`0 0 ${digits.length * 4 - 1} 18`}
      preserveAspectRatio="none"
      role="img"
      aria-label={label}>
      {kinds.map(
        ([state, height], kind) =>
          digits.includes(String(kind)) && (
            <path
              class={state}
              d={[...digits]
                .map((digit, at) => (Number(digit) === kind ? `M${at * 4} 18v-${height}h3V18z` : ''))
                .join('')}
            />
          ),
      )}
    </svg>
  );
}

export function Spark({values}: {values: readonly number[]}): VNode {
  const top = Math.max(...values, 10) * 1.3;
  const points = values.map((value, at) => `${63 - ((values.length - 1 - at) * 62) / 19},${17 - (16 * value) / top}`);
  return (
    <svg class="spark" viewBox="0 0 64 18" aria-hidden="true">
      <polyline points={points.join(' ')} />
    </svg>
  );
}
