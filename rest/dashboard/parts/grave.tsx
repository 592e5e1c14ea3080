import {Trash} from 'lucide';
import type {ComponentChildren, VNode} from 'preact';
import {useState} from 'preact/hooks';

import {Form, Submit, useSubmission} from '../forms/form';
import {w} from '../words/current';
import {isolated} from '../words/format';
import {Dialog} from './dialog';
import {type Looks, Opener} from './opener';

interface Deed {
  verb: string;
  name: string;
  /** What will be lost. */
  loss: string;
  /** More about the consequences. It is drawn only while the question is open. */
  children?: ComponentChildren;
  act: () => Promise<unknown>;
}

/** Of a name only letters and digits count: nobody finds `·` on a keyboard. */
const letters = (text: string): string =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

function Question({verb, name, loss, children, act, close}: Deed & {close: () => void}): VNode {
  const [typed, setTyped] = useState('');
  const submission = useSubmission(() => act().then(close));
  const isMeant = letters(typed) === letters(name);
  return (
    <Dialog title={w.labelled(verb, isolated(name))} close={close}>
      <Form of={submission} isOff={!isMeant}>
        <p>{loss}</p>
        {children}
        <label class="field">
          {w.typeName}
          <input autofocus autocomplete="off" onInput={(event) => setTyped(event.currentTarget.value)} />
        </label>
        <Submit of={submission} isOff={!isMeant}>
          {verb}
        </Submit>
      </Form>
    </Dialog>
  );
}

/** What cannot be undone names what is lost, and asks for its name. */
export function Grave({looks, ...deed}: Deed & {looks?: Looks}): VNode {
  return <Opener {...(looks ?? {children: deed.verb})} opens={(close) => <Question {...deed} close={close} />} />;
}

export const Delete = (deed: Omit<Deed, 'verb'>): VNode => (
  <Grave
    {...deed}
    verb={w.delete}
    looks={{look: 'bare', icon: Trash, label: w.labelled(w.delete, isolated(deed.name))}}
  />
);
