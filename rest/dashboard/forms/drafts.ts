import {useState} from 'preact/hooks';

const draftsMax = 50;
const drafts = new Map<string, unknown>();

addEventListener('beforeunload', (event) => drafts.size > 0 && event.preventDefault());

/** State that, with a key, is still there after a look at another screen. In memory only; `undefined` ends it. */
export function useDraft<T>(key?: string): [T | undefined, (change: (before?: T) => T | undefined) => void] {
  const [draft, setDraft] = useState(drafts.get(key ?? '') as T | undefined);
  return [
    draft,
    (change): void =>
      setDraft((before) => {
        const after = change(before);
        if (key === undefined) return after;
        drafts.delete(key);
        if (after !== undefined) drafts.set(key, after);
        if (drafts.size > draftsMax) drafts.delete([...drafts.keys()][0]!);
        return after;
      }),
  ];
}
