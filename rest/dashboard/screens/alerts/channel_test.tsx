import {Send} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {send} from '../../api/client';
import {Failure} from '../../api/http';
import type {Schemas} from '../../api/types';
import type {Values} from '../../forms/description';
import {type Submission, useSubmission} from '../../forms/form';
import {allowTarget} from '../../parts/allow';
import {Button} from '../../parts/controls';
import {Failed} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {w} from '../../words/current';
import {took} from '../../words/format';

/** A saved channel, perhaps with other settings, or one that does not exist yet. */
export type Tested = {id: string; settings?: Values} | {type: string; settings: Values};

/** Answers a sentence if the test was accepted. Otherwise it throws what the provider said. */
export async function testChannel(tested: Tested): Promise<string> {
  const {notification}: {notification: Schemas['Notification']} = await ('id' in tested
    ? send('post', '/api/channels/{id}/test', {id: tested.id}, {settings: tested.settings})
    : send('post', '/api/channels/test', {}, tested));
  if (notification.state === 'accepted') return w.testArrived(took(notification.latency_ms));
  const {status, words, blocked_address: blocked} = notification.attempts.at(-1) ?? {};
  throw new Failure({
    code: 'test_failed',
    error: [status, words].filter(Boolean).join(' '),
    blocked_address: blocked ?? undefined,
  });
}

export interface ChannelTest extends Submission {
  /** That the test was accepted. Empty once the settings have changed. */
  success: string;
}

export function useChannelTest(tested: Tested): ChannelTest {
  const key = JSON.stringify(tested);
  const [passed, setPassed] = useState({key: '', said: ''});
  const submission = useSubmission(async () => setPassed({key, said: await testChannel(tested)}));
  return {...submission, success: passed.key === key && !submission.isBusy && !submission.failure ? passed.said : ''};
}

export function Test({of: {submit, isBusy, failure, success}}: {of: ChannelTest}): VNode {
  return (
    <>
      <div class="actions">
        <Button icon={Send} isOff={isBusy} act={submit}>
          {w.sendTest}
        </Button>
        <p class="line" role="status">
          {isBusy && w.sendingTest}
          {success && (
            <>
              <Mark state="up" isSaid />
              {success}
            </>
          )}
        </p>
      </div>
      {failure && <Failed failure={failure} allow={(address) => allowTarget(address).then(submit)} />}
    </>
  );
}
