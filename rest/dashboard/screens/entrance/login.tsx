import type {ComponentChildren, VNode} from 'preact';
import {useEffect, useState} from 'preact/hooks';

import {asFailure} from '../../api/http';
import {provider, resume, signIn, user, wayToProvider} from '../../api/session';
import type {State} from '../../api/types';
import {Comb} from '../../charts/comb';
import {Form, Submit, useSubmission} from '../../forms/form';
import {OtpField} from '../../forms/otp_field';
import {Tick} from '../../parts/controls';
import {Dialog} from '../../parts/dialog';
import {Head} from '../../parts/layout';
import {Brand} from '../../parts/marks';
import {complain} from '../../parts/notices';
import {Prose} from '../../parts/text';
import {w} from '../../words/current';

const backdrop = <Comb states={Array<State>(24 * 18).fill('up')} columns={24} size={60} />;

export const Sheet = ({children}: {children: ComponentChildren}): VNode => (
  <main class="entrance">
    <div class="backdrop">{backdrop}</div>
    <div class="sheet floating stack">
      <Brand />
      {children}
    </div>
  </main>
);

/** With a code, the two are chosen and not checked. */
export function Credentials({code, done}: {code?: string; done?: () => unknown}): VNode {
  const [email, setEmail] = useState(user.value?.email ?? '');
  const [password, setPassword] = useState('');
  const [stay, setStay] = useState(true);
  const [otp, setOtp] = useState<string>();
  const submission = useSubmission(() =>
    signIn({email, password, otp, stay, code}).then(done, (thrown) => {
      if (asFailure(thrown).code !== 'otp_required') throw thrown;
      setOtp('');
    }),
  );
  return (
    <Form of={submission}>
      <label class="field">
        {w.fields.email}
        <input
          type="text"
          inputMode="email"
          required
          autofocus={!user.value}
          autocomplete="username"
          autocapitalize="none"
          value={email}
          onInput={(event) => setEmail(event.currentTarget.value)}
        />
      </label>
      <label class="field">
        {code ? w.fields.new_password : w.fields.password}
        <input
          type="password"
          required
          autofocus={user.value !== null}
          autocomplete={code ? 'new-password' : 'current-password'}
          onInput={(event) => setPassword(event.currentTarget.value)}
        />
        {code && <small>{w.passwordRule}</small>}
      </label>
      {otp !== undefined && <OtpField set={setOtp} help={w.otpOrRecovery} takesFocus />}
      {!code && (
        <Tick isOn={stay} set={setStay}>
          {w.stay}
        </Tick>
      )}
      <Submit of={submission}>{code ? w.goOn : w.signIn}</Submit>
    </Form>
  );
}

/** A dialog's page holds what was typed, so from there the way leads through another tab. */
function Provider({target}: {target?: string}): VNode | null {
  const refusals: Partial<Record<string, string>> = w.providerRefusals;
  const refusal = refusals[location.hash];
  return provider ? (
    <>
      {refusal && (
        <p class="failed" role="alert">
          {refusal}
        </p>
      )}
      <a class="button" href={wayToProvider()} target={target}>
        {w.signInWith(provider)}
      </a>
    </>
  ) : null;
}

/** Stands in for whichever screen was asked for, so that a link leads there afterwards. */
export const Login = (): VNode => (
  <Sheet>
    <Head title={w.signIn} />
    <Provider />
    <Credentials />
    <p class="quiet small">
      <Prose of={w.justInstalled} />
    </p>
  </Sheet>
);

export function SessionEnded(): VNode {
  useEffect(() => {
    // The user may have signed in in another tab.
    const look = (): void => void resume().catch(complain);
    addEventListener('focus', look);
    return (): void => removeEventListener('focus', look);
  }, []);
  return (
    <Dialog title={w.sessionEnded}>
      <div class="stack">
        <p class="quiet">{w.nothingIsLost}</p>
        <Provider target="_blank" />
        <Credentials />
      </div>
    </Dialog>
  );
}
