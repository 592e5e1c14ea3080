import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {user} from '../../api/session';
import type {Monitor} from '../../api/types';
import {useEditor} from '../../forms/editor';
import {Form, Submit} from '../../forms/form';
import {go} from '../../frame/navigation';
import {rowsWith} from '../../live/fleet';
import {Link} from '../../parts/controls';
import {Head} from '../../parts/layout';
import {Troubles} from '../../parts/troubles';
import {w} from '../../words/current';
import {NewChannel} from '../alerts/channel_form';
import {nameFor, TargetField, urlOf} from '../monitors/draft';
import {Trial} from '../monitors/trial';
import {Credentials, Login, Sheet} from './login';

function FirstMonitor({done}: {done: (made: Monitor) => void}): VNode {
  const editor = useEditor({
    route: 'POST /api/monitors',
    finish: (typed) => ({url: urlOf(typed), name: nameFor(typed)}),
    done,
  });
  return (
    <Form of={editor}>
      <TargetField of={editor} />
      <Trial of={{url: urlOf(editor.values)}} />
      <Submit of={editor}>{w.startWatching}</Submit>
    </Form>
  );
}

/** The first minute, from the link that the node prints. Its code stands behind `#`, which no server and no log sees. */
export function Welcome(): VNode {
  const [made, setMade] = useState<Monitor>();
  const code = /[\w-]+/.exec(location.hash)?.[0];
  if (!user.value && !code) return <Login />;
  const step = user.value ? (made ? 2 : 1) : 0;
  return (
    <Sheet>
      <ol class="steps">
        {w.steps.map((word, at) => (
          <li aria-current={at === step ? 'step' : undefined} data-done={at < step}>
            {word}
          </li>
        ))}
      </ol>
      <Head key={step} title={w.stepTitles[step] ?? ''} below={step === 0 && w.replacesFirstLogin} />
      {step === 0 && <Credentials code={code} done={() => go('/welcome', 'replaceState')} />}
      {step === 1 && <FirstMonitor done={setMade} />}
      {made && (
        <>
          <Troubles rows={rowsWith([made.id])} most={1} />
          <NewChannel done={() => go('/')} />
        </>
      )}
      <Link to="/" class="button subtle">
        {step === 0 ? w.signIn : w.later}
      </Link>
    </Sheet>
  );
}
