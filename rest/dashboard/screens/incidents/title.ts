import type {Incident} from '../../api/types';
import {w} from '../../words/current';

/** Monitors write theirs in English (automatic_title); one that people changed is theirs. */
export function titleOf({title, source, affected_monitor_ids: affected}: Incident): string {
  const name = source === 'monitor' ? /^(.*) is down$/s.exec(title)?.[1] : undefined;
  if (name === undefined) return title;
  return affected.length > 1 ? w.areDown(name, affected.length - 1) : w.isDown(name);
}
