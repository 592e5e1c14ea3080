import type {State} from '../../api/types';
import {inState, rows} from '../../live/fleet';
import {w} from '../../words/current';

/** The one sentence. "All are up" only where that is known of all that are watched. */
export function verdict(): {title: string; state: State} {
  const watched = rows.value.length - inState('paused').length;
  const down = inState('down').length;
  const up = inState('up').filter((row) => !row.isStale).length;
  if (watched === 0) return {title: w.nothingWatched, state: 'paused'};
  if (down > 0) return {title: w.someDown(down, watched), state: 'down'};
  if (up === watched) return {title: w.allUp(watched), state: 'up'};
  return {title: w.someUp(up, watched), state: inState('degraded').length > 0 ? 'degraded' : 'unknown'};
}
