import type {VNode} from 'preact';
import {useState} from 'preact/hooks';
import {encode} from 'uqr';

import {get, send} from '../../api/client';
import {resume, user} from '../../api/session';
import {Form, Submit, useSubmission} from '../../forms/form';
import {OtpField} from '../../forms/otp_field';
import {Button} from '../../parts/controls';
import {Dialog} from '../../parts/dialog';
import {Card} from '../../parts/layout';
import {Secret} from '../../parts/secret';
import {w} from '../../words/current';

const route = '/api/me/second-factor';

/** Without a secret the change ends the second factor. */
interface Offer {
  secret?: string;
  url?: string;
}

/** Black on white in both themes, as scanners need it. */
function QrCode({of}: {of: string}): VNode {
  const {size, data} = encode(of, {border: 4});
  const cells = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  return (
    <svg role="img" aria-label={w.qrCode} viewBox={`0 0 ${size} ${size}`} width={4 * size} shape-rendering="crispEdges">
      <rect width={size} height={size} fill="#fff" />
      <path d={cells.join('')} fill="#000" />
    </svg>
  );
}

function Change({offer: {secret, url}, done}: {offer: Offer; done: (codes: string[]) => void}): VNode {
  const [password, setPassword] = useState('');
  const [otp, setOtp] = useState<string>();
  const submission = useSubmission(async () => {
    done((await send('post', route, {}, {current_password: password, secret, otp})).recovery_codes);
    await resume();
  });
  return (
    <Form of={submission}>
      {url && (
        <>
          <p>{w.scanThis}</p>
          <QrCode of={url} />
          <code class="paper whole">{secret}</code>
          <OtpField set={setOtp} help={w.otpOfApp} />
        </>
      )}
      <input hidden readOnly autocomplete="username" value={user.value?.email} />
      <label class="field">
        {w.fields.current_password}
        <input
          type="password"
          required
          autocomplete="current-password"
          onInput={(event) => setPassword(event.currentTarget.value)}
        />
      </label>
      <Submit of={submission}>{url ? w.turnOn : w.turnOff}</Submit>
    </Form>
  );
}

export function SecondFactor(): VNode {
  const [offer, setOffer] = useState<Offer>();
  const [codes, setCodes] = useState<string[]>([]);
  const isOn = user.value?.has_second_factor;
  const done = (made: string[]): void => {
    setOffer(undefined);
    setCodes(made);
  };
  return (
    <Card title={w.fields.has_second_factor}>
      <p class="quiet">{isOn ? w.factorIsOn : w.factorIsOff}</p>
      <div class="actions">
        <Button act={async () => setOffer(isOn ? {} : await get(route, {}))}>{isOn ? w.turnOff : w.turnOn}</Button>
      </div>
      {offer && (
        <Dialog title={w.fields.has_second_factor} close={() => setOffer(undefined)}>
          <Change offer={offer} done={done} />
        </Dialog>
      )}
      {codes.length > 0 && (
        <Secret title={w.recoveryCodes} says={w.keepRecoveryCodes} text={codes.join('\n')} close={() => setCodes([])} />
      )}
    </Card>
  );
}
