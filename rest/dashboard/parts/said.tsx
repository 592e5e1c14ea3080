import {signal} from '@preact/signals';
import type {VNode} from 'preact';

import {descriptions} from '../forms/description';
import {language} from '../frame/preferences';
import {type Sentences, translated} from '../words/sentences';
import {Text} from './text';

const sentences = signal<Sentences>([]);

/** What a check said, in English until the page has the sentences of its language. */
export function inOurWords(message: string): string {
  if (language.value !== 'en')
    descriptions().then(
      (all) => (sentences.value = all.sentences),
      () => {},
    );
  return translated(message, sentences.value) ?? message;
}

export function Said({of}: {of?: string | null}): VNode {
  const ours = of && inOurWords(of);
  return (
    <span lang={ours === of ? 'en' : undefined}>
      <Text of={ours} />
    </span>
  );
}
