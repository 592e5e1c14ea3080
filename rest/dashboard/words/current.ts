import {language} from '../frame/preferences';
import type {Words} from './en';

/** The words of the reader's language, from loadWords() on. */
export let w: Words;

export async function loadWords(): Promise<void> {
  document.documentElement.lang = language.value;
  w = (await (language.value === 'fr' ? import('./fr') : import('./en'))).words;
}

/** What a newer node names and this dashboard has no word for is shown by its name. */
export function wordFor(among: Record<string, string>, name: string): string {
  return among[name] ?? name.replaceAll('_', ' ').replace(/^./, (first) => first.toUpperCase());
}
