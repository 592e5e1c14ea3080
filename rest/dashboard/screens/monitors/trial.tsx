import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {request} from '../../api/client';
import type {Answer} from '../../api/types';
import {useAsked, useSettled} from '../../api/use_api';
import {Phases} from '../../charts/phases';
import type {Values} from '../../forms/description';
import {hostOf} from '../../live/rows';
import {Allow, allowTarget} from '../../parts/allow';
import {Button} from '../../parts/controls';
import {Facts} from '../../parts/layout';
import {Failed} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {Said} from '../../parts/said';
import {Text} from '../../parts/text';
import {w, wordFor} from '../../words/current';
import {took} from '../../words/format';
import {blockedAddressIn} from '../../words/hints';

type Checks = Answer<'post', '/api/checks'>['checks'];

const typingMs = 700;
const hiddenSecret = '********';

export function Outcome({checks, again}: {checks: Checks; again: () => void}): VNode | null {
  const best = ['up', 'degraded', 'down', 'no_data'].flatMap((state) => checks.filter((one) => one.state === state))[0];
  if (!best) return null;
  const answered = best.status_code
    ? w.answeredIn(best.status_code, took(best.response_time))
    : w.connectedIn(took(best.response_time));
  return (
    <>
      <h2 class="line">
        <Mark state={best.state} />
        {best.reason ? wordFor(w.reasons, best.reason) : best.state === 'no_data' ? w.states.unknown : answered}
      </h2>
      {best.message && (
        <p>
          <Said of={best.message} />
        </p>
      )}
      {best.reason === 'blocked_address' && (
        <Allow
          address={blockedAddressIn(best.message ?? '')}
          said={best.message ?? ''}
          allow={(address) => allowTarget(address).then(again)}
        />
      )}
      <ul class="seen">
        {checks.map((one) => (
          <li class="line">
            <Mark state={one.state} />
            <b>
              <Text of={one.node} />
            </b>
            <span class="grows quiet">
              <Text of={one.zone} />
            </span>
            {one.reason ? wordFor(w.reasons, one.reason) : took(one.state === 'no_data' ? null : one.response_time)}
          </li>
        ))}
      </ul>
      <Phases of={best} />
      {best.address && <Facts of={[[w.address, best.address]]} />}
    </>
  );
}

function Tried({body}: {body: string}): VNode {
  const ask = async (): Promise<{checks: Checks}> =>
    (await (await request('post', '/api/checks', {body: JSON.parse(body)})).json()) as {checks: Checks};
  const {data, failure, again} = useAsked(body, ask, {every: 0});
  if (failure) return <Failed failure={failure} allow={(address) => allowTarget(address).then(again)} />;
  return data ? <Outcome checks={data.checks} again={again} /> : <Trying />;
}

const Trying = (): VNode => (
  <h2 class="line">
    <i class="spinner" />
    {w.trying}
  </h2>
);

/** Neither a change nor a login may go to an address that is half typed. */
const isDelicate = (of: Values): boolean =>
  !['GET', 'HEAD'].includes(String(of.method ?? 'GET')) ||
  ['username', 'password', 'bearer_token', 'headers', 'secret_headers', 'client_certificate', 'proxy_login'].some(
    (name) => of[name],
  );

/** What each node finds with these fields of a monitor, soon after they were typed. */
export function Trial({of}: {of: Values}): VNode {
  const url = String(of.url ?? '');
  const body = /\.[^.]{2,}$|\d$|\]$/.test(hostOf(url)) || /\w[:/]\d|\w\/\w*$/.test(url) ? JSON.stringify(of) : '';
  const settled = useSettled(body, typingMs);
  const [wanted, setWanted] = useState('');
  if (/^push:/i.test(url)) return <p class="quiet">{w.pushHint}</p>;
  if (Object.values(of).includes(hiddenSecret)) return <p class="quiet">{w.noTrialWithSecrets}</p>;
  if (body && body !== wanted && isDelicate(of)) return <Button act={() => setWanted(body)}>{w.tryIt}</Button>;
  return (
    <div class="stack trial" aria-live="polite">
      {body === '' && (
        <>
          <h2>{w.nothingTried}</h2>
          <p class="quiet">{w.trialHint}</p>
        </>
      )}
      {body !== '' && (settled === body ? <Tried key={body} body={body} /> : <Trying />)}
    </div>
  );
}
