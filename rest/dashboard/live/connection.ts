import {computed, signal} from '@preact/signals';

import {hasEnded} from '../api/session';

/** `behind`: the node answers, but has not heard from the cluster. */
export const connection = signal<'starting' | 'live' | 'behind' | 'cut'>('starting');
/** The user has stopped all that updates itself (WCAG 2.2.2). */
export const isHeld = signal(false);
export const isOld = computed(() => isHeld.value || hasEnded.value || ['behind', 'cut'].includes(connection.value));
/** Up to when what is shown is known to be true; null where even that is not known. */
export const trueUntil = signal<number | null>(null);
export const nextTryAt = signal(0);

let clockErrorMs = 0;
/** By the node's clock: that of a phone may be minutes off. */
export const time = (): number => Date.now() - clockErrorMs;

/** The time, each second. */
export const tick = signal(time());
setInterval(() => {
  tick.value = time();
}, 1000);

export function setClock(nodeTime: number): void {
  clockErrorMs = Date.now() - nodeTime;
  tick.value = nodeTime;
}

/** For durations, which stand still while nobody knows whether they go on. */
export const now = computed(() => (isOld.value ? trueUntil.value : null) ?? tick.value);
