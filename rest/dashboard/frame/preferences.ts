// What each browser remembers for itself.
import {effect, type Signal, signal} from '@preact/signals';

/** The first choice is the default. */
function kept<const T extends string>(name: string, choices: [T, ...T[]]): Signal<T> {
  const key = `statushive.${name}`;
  const chosen = signal(choices.find((one) => one === localStorage.getItem(key)) ?? choices[0]);
  effect(() => {
    document.documentElement.dataset[name] = chosen.value;
    if (chosen.value === choices[0]) localStorage.removeItem(key);
    else localStorage.setItem(key, chosen.value);
  });
  return chosen;
}

const prefersFrench = navigator.languages.find((one) => /^(en|fr)\b/.test(one))?.startsWith('fr');

export const language = kept<'en' | 'fr'>('language', prefersFrench ? ['fr', 'en'] : ['en', 'fr']);
export const theme = kept('theme', ['auto', 'light', 'dark']);
export const density = kept('density', ['roomy', 'dense']);
export const singleKeys = kept('keys', ['on', 'off']);

export function switchTheme(): void {
  const isDark = theme.value === 'auto' ? matchMedia('(prefers-color-scheme: dark)').matches : theme.value === 'dark';
  theme.value = isDark ? 'light' : 'dark';
}
