import {signal} from '@preact/signals';

import {asFailure, type Failure} from '../api/http';

export const notice = signal<{text?: string; failure?: Failure; undo?: () => Promise<unknown>} | null>(null);

/** Says for 10 seconds what was done, and offers to take it back. */
export function say(text: string, undo?: () => Promise<unknown>): void {
  const said = (notice.value = {text, undo});
  setTimeout(() => {
    if (notice.value === said) notice.value = null;
  }, 10_000);
}

/** Stays until it is closed. */
export function complain(thrown: unknown): void {
  notice.value = {failure: asFailure(thrown)};
}
