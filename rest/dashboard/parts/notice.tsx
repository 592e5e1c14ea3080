import {X} from 'lucide';
import type {VNode} from 'preact';

import {w} from '../words/current';
import {Button, IconButton} from './controls';
import {Failed} from './loaded';
import {notice, say} from './notices';

export function Notice(): VNode {
  const {text, failure, undo} = notice.value ?? {};
  return (
    <div role="status">
      {notice.value && (
        <div class="notice floating">
          {failure ? <Failed failure={failure} /> : <p class="grows">{text}</p>}
          {undo && <Button act={() => undo().then(() => say(w.undone))}>{w.undo}</Button>}
          <IconButton
            icon={X}
            label={w.close}
            act={() => {
              notice.value = null;
            }}
          />
        </div>
      )}
    </div>
  );
}
