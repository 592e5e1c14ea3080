import {CloudOff} from 'lucide';
import type {VNode} from 'preact';

import {connection, isHeld, nextTryAt, tick, trueUntil} from '../live/connection';
import {lastFailure, tryNow} from '../live/stream';
import {Button} from '../parts/controls';
import {Icon} from '../parts/marks';
import {w} from '../words/current';
import {lasting, moment} from '../words/format';

function cause(): string {
  if (isHeld.value) return w.heldByYou;
  if (connection.value === 'behind') return w.nodeIsBehind;
  return trueUntil.value === null ? w.errors.unreachable : w.cutSince(moment(trueUntil.value));
}

export function OldBanner(): VNode {
  const wait = nextTryAt.value - tick.value;
  return (
    <div class="old-banner">
      <Icon of={CloudOff} />
      <p class="grows">
        <b role="alert">{cause()}</b>{' '}
        {trueUntil.value === null ? w.ageUnknown : w.ageOfScreen(lasting(tick.value - trueUntil.value))}{' '}
        {!isHeld.value && wait > 1000 && w.nextTry(lasting(wait))} <span lang="en">{lastFailure.value?.message}</span>
      </p>
      {isHeld.value ? (
        <Button
          act={() => {
            isHeld.value = false;
          }}>
          {w.goOn}
        </Button>
      ) : (
        <Button act={tryNow}>{w.tryNow}</Button>
      )}
    </div>
  );
}
