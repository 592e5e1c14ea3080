// The node words its hints for every client, so some name a command. The dashboard has a control for those.

/** The address that the guard refused, from the node's own hint or from a check's message. */
export function blockedAddressIn(text: string): string | undefined {
  return /(?:allow_targets (?:\S*[,+])?|resolves to |may not contact )((?=[\da-f]*[.:])[\da-f.:]*[\da-f])(?![\w/])/.exec(
    text,
  )?.[1];
}

/** An address that hands out a machine's credentials is never opened by a click. */
export const isCloudMetadata = (text: string): boolean => text.includes('cloud metadata');

/** The text without the clauses that ask for `statushivectl`. */
export const withoutCommands = (text: string): string =>
  text.replace(/(?:^|; |, or )(?:(?!; |, or ).)*statushivectl (?:(?!; ).)*/g, '').replace(/^; /, '');
