import {signal} from '@preact/signals';
import type {VNode} from 'preact';

import {mayWrite} from '../api/session';
import {Dialog} from '../parts/dialog';
import {Facts} from '../parts/layout';
import {w} from '../words/current';
import {go} from './navigation';
import {destinations} from './places';
import {singleKeys} from './preferences';

export const overlay = signal<'finder' | 'keys' | null>(null);

function step(by: number): void {
  const links = [...document.querySelectorAll<HTMLElement>('[data-row] a')];
  const link = links[links.findIndex((one) => one.closest('[data-row]')?.contains(document.activeElement)) + by];
  link?.focus();
  link?.scrollIntoView({block: 'nearest'});
}

/** Screens offer their own keys by `data-key`. */
function actionOf(key: string, isAfterG: boolean): (() => unknown) | undefined {
  const destination = destinations().find((one) => one.key === key);
  if (isAfterG) return destination && ((): unknown => go(destination.to));
  const offered = document.querySelector<HTMLElement>(`[data-key="${CSS.escape(key)}"]`);
  if (offered) return () => (offered instanceof HTMLInputElement ? offered.focus() : offered.click());
  const everywhere: Record<string, () => unknown> = {
    '/': () => {
      overlay.value = 'finder';
    },
    '?': () => {
      overlay.value = 'keys';
    },
    n: () => mayWrite.value && go('/monitors/new'),
    j: () => step(1),
    k: () => step(-1),
    x: () => document.activeElement?.closest('[data-row]')?.querySelector('input')?.click(),
  };
  return everywhere[key];
}

export function followKeys(): void {
  let before = '';
  addEventListener('keydown', (event) => {
    const at = event.target as Element;
    // Browsers that fill in a password send events without a key.
    const key = (event.key as string | undefined)?.toLowerCase() ?? '';
    const isTyping = at.closest('input:not([type=checkbox]), textarea, select, dialog') !== null;
    const withControl: Record<string, () => unknown> = {
      k: () => {
        overlay.value = 'finder';
      },
    };
    const form = at.closest('form');
    if (form) withControl.enter = (): void => form.requestSubmit();
    const isSingle = !isTyping && !event.altKey && singleKeys.value === 'on';
    const act = event.ctrlKey || event.metaKey ? withControl[key] : isSingle && actionOf(key, before === 'g');
    before = isTyping ? '' : key;
    if (!act) return;
    event.preventDefault();
    act();
  });
}

export function KeyHelp(): VNode {
  const keys = [
    ...Object.entries(w.keys),
    ...destinations().map(({key, word}) => [`G ${key.toUpperCase()}`, word] as const),
  ];
  return (
    <Dialog
      title={w.keyboard}
      close={() => {
        overlay.value = null;
      }}>
      <Facts of={keys.map(([key, word]) => [word, <kbd>{key}</kbd>])} />
    </Dialog>
  );
}
