import type {ComponentChildren, VNode} from 'preact';

import type {Failure} from '../api/http';
import type {Asked} from '../api/use_api';
import {connection} from '../live/connection';
import {w} from '../words/current';
import {blockedAddressIn, withoutCommands} from '../words/hints';
import {Allow} from './allow';
import {Button} from './controls';
import {Text} from './text';

interface FailedProps {
  failure: Failure;
  again?: () => void;
  /** Opens an address that the guard refused, and tries again. */
  allow?: (address: string) => unknown;
}

/** Our sentence for its code, then the node's own, which names field, value and range. */
export function Failed({failure, again, allow}: FailedProps): VNode {
  const texts = [failure.message, failure.said.hint ?? ''];
  // What a provider wrote is not searched for an address: it could name any.
  const blocked =
    failure.code === 'test_failed' ? failure.said.blocked_address : blockedAddressIn(failure.said.hint ?? '');
  const sentences: Record<string, string> = {...w.errors, ...(blocked && {invalid_field: w.reasons.blocked_address})};
  return (
    <div class="failed" role="alert">
      <div class="grows">
        <b>{sentences[failure.code] ?? (failure.status >= 500 ? w.errors.internal : w.refused)}</b>
        {texts
          .map((one) => (blocked ? withoutCommands(one) : one))
          .map(
            (said) =>
              said && (
                <p lang="en">
                  <Text of={said} />
                </p>
              ),
          )}
        {failure.status >= 500 && failure.requestId && (
          <p class="small">
            {w.requestId} <code class="whole">{failure.requestId}</code>
          </p>
        )}
      </div>
      <Allow said={texts.join(' ')} address={blocked} allow={allow} />
      {again && <Button act={again}>{w.tryAgain}</Button>}
    </div>
  );
}

/** Shows only after a moment, so that what is quick does not flicker. */
export const Loading = (): VNode => <p class="loading">{w.loading}</p>;

/** A failure stands where the data would be; what was known before it stays, faded. */
export function Loaded<T>({
  from: {data, failure, again},
  children,
}: {
  from: Asked<T>;
  children: (data: T) => ComponentChildren;
}): VNode {
  if (data === undefined || failure?.code === 'not_found')
    return failure ? <Failed failure={failure} again={again} /> : <Loading />;
  const isOld = failure !== undefined && connection.value !== 'cut';
  return (
    <>
      {isOld && <Failed failure={failure} again={again} />}
      <div class="loaded" data-old={isOld}>
        {children(data)}
      </div>
    </>
  );
}
