/** English, and the page's language, as proto/model/checks/reasons.cpp has them. */
export type Sentences = [string, string][];

/** A check's message with its values; nothing if it is none of the sentences. */
export function translated(message: string, sentences: Sentences): string | undefined {
  // The longest first: `The {}` fits much.
  for (const [english, other] of sentences.toSorted(([a], [b]) => b.length - a.length)) {
    const pattern = english.replace(/[.()]/g, '\\$&').replaceAll('{}', '(.*?)');
    const [, ...values] = new RegExp(`^${pattern}(?: \\(after (\\d+) redirects?\\))?$`).exec(message) ?? [];
    if (values.length === 0) continue;
    const redirects = values.pop();
    return other.replaceAll('{}', () => values.shift() ?? '') + (redirects ? ` (↪ ${redirects})` : '');
  }
  return undefined;
}
