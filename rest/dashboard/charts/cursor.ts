import {useState} from 'preact/hooks';

export interface Cursor {
  at: number | undefined;
  /** For the chart's element, which is a slider to keyboards and screen readers. */
  props: object;
}

/** One of `count` places side by side, by pointer or arrow keys. A click, a drag or Enter chooses some. */
export function useCursor(
  count: number,
  textOf: (at: number) => string,
  choose: (first: number, last: number) => void,
): Cursor {
  const [wanted, setAt] = useState<number>();
  const [pressed, setPressed] = useState<number>();
  const inside = (place: number): number => Math.max(0, Math.min(count - 1, place));
  const at = inside(wanted ?? count - 1);
  const placeOf = (event: PointerEvent): number => {
    const {left, width} = (event.currentTarget as Element).getBoundingClientRect();
    return inside(Math.floor((count * (event.clientX - left)) / width));
  };
  const leave = (): void => {
    setAt(undefined);
    setPressed(undefined);
  };
  return {
    at: wanted === undefined ? undefined : at,
    props: {
      role: 'slider',
      tabIndex: 0,
      'aria-valuemin': 0,
      'aria-valuemax': count - 1,
      'aria-valuenow': at,
      'aria-valuetext': textOf(at),
      onBlur: leave,
      onPointerLeave: leave,
      onPointerMove(event: PointerEvent): void {
        setAt(placeOf(event));
      },
      onPointerDown(event: PointerEvent): void {
        setPressed(placeOf(event));
      },
      onPointerUp(event: PointerEvent): void {
        const end = placeOf(event);
        // A finger that moves only reads the values.
        if (pressed === undefined || (event.pointerType === 'touch' && end !== pressed)) return;
        choose(Math.min(pressed, end), Math.max(pressed, end));
      },
      onKeyDown(event: KeyboardEvent): void {
        if (event.key === 'Enter') choose(at, at);
        const next = {ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: count - 1}[event.key];
        if (next === undefined) return;
        event.preventDefault();
        setAt(inside(next));
      },
    },
  };
}
