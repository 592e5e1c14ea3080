import {Plus, X} from 'lucide';
import type {VNode} from 'preact';
import {useId, useState} from 'preact/hooks';

import {user} from '../api/session';
import {Button, IconButton, Select, Tick} from '../parts/controls';
import {Prose} from '../parts/text';
import {w, wordFor} from '../words/current';
import type {Described, Values} from './description';
import type {Editor} from './editor';
import {MonitorList, type Options, Ticks, useOptions} from './references';
import {isSame, meant, typed} from './typing';

interface FieldProps {
  about: Described;
  value: unknown;
  set: (value: unknown) => void;
  isWrong?: boolean;
  placeholder?: string;
}

function TextInput({about, value, set, isWrong, placeholder, id}: FieldProps & {id: string}): VNode {
  // `a, ` and `a` are the same list: the text stays as typed for as long as it means the value.
  const [text, setText] = useState<string>();
  const props = {
    id,
    placeholder,
    value: text !== undefined && isSame(meant(about, text), value) ? text : typed(about, value),
    required: about.required && !about.list,
    dir: 'auto' as const,
    'aria-invalid': isWrong,
    'aria-describedby': `${id}-help`,
    onInput({currentTarget}: {currentTarget: {value: string}}): void {
      setText(currentTarget.value);
      set(meant(about, currentTarget.value));
    },
  };
  if (about.lines) return <textarea rows={3} {...props} />;
  if (about.name === 'new_password') return <input type="password" autocomplete="new-password" {...props} />;
  if (about.name === 'current_password') {
    return (
      <>
        <input hidden autocomplete="username" value={user.value?.email} />
        <input type="password" autocomplete="current-password" {...props} />
      </>
    );
  }
  // As a password, browsers would offer to keep it in place of the user's own.
  if (about.secret)
    return <input type="text" class="secret" autocomplete="off" autocapitalize="none" spellcheck={false} {...props} />;
  if (about.type === 'time') return <input type="date" {...props} />;
  return (
    <input type="text" autocomplete="off" inputMode={about.type === 'integer' ? 'numeric' : undefined} {...props} />
  );
}

function ObjectList({members, all, set}: {members: Described[]; all: Values[]; set: (all: Values[]) => void}): VNode {
  return (
    <>
      {all.map((one, at) => (
        <div class="paper line">
          <div class="stack grows">
            {members.map((about) => (
              <Field
                about={about}
                value={one[about.name]}
                set={(to) => set(all.with(at, {...one, [about.name]: to}))}
              />
            ))}
          </div>
          <IconButton icon={X} label={w.remove} act={() => set(all.toSpliced(at, 1))} />
        </div>
      ))}
      <div>
        <Button icon={Plus} act={() => set([...all, {}])}>
          {w.add}
        </Button>
      </div>
    </>
  );
}

function ListInput({about, value, set, options}: FieldProps & {options?: Options}): VNode {
  if (about.members)
    return <ObjectList members={about.members} all={(value as Values[] | undefined) ?? []} set={set} />;
  const chosen = (value as string[] | undefined) ?? [];
  return options ? <Ticks among={options} chosen={chosen} set={set} /> : <MonitorList chosen={chosen} set={set} />;
}

/** Whatever the API describes. A field that is added there needs nothing here but, in words/, its label. */
export function Field(props: FieldProps): VNode {
  const {about, value, set} = props;
  const id = useId();
  const options = useOptions(about);
  const label = wordFor(w.fields, about.name);
  const range = about.type === 'integer' && !about.list && about.high ? w.range(about.low ?? 0, about.high) : '';
  const form = about.list && about.type === 'text' ? w.commas : about.exact && w.escapes;
  const help = (
    <small id={`${id}-help`}>
      <Prose of={about.help.replace(/\bnull\b/g, w.emptyValue)} /> {range || form}
    </small>
  );
  if (about.type === 'boolean')
    return (
      <div class="field">
        <Tick isOn={value === true} set={set}>
          {label}
        </Tick>
        {help}
      </div>
    );
  if (about.list && (options || about.members || about.name.endsWith('monitor_ids'))) {
    return (
      <fieldset class="field">
        <legend>{label}</legend>
        <ListInput {...props} options={options} />
        {help}
      </fieldset>
    );
  }
  const mayBeNone = about.nullable || about.type === 'id' || !value;
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {options ? (
        <Select
          id={id}
          label={label}
          among={mayBeNone ? [['', about.name === 'account_id' ? w.newAccount : '–'], ...options] : options}
          value={value}
          set={(to) => set(to || null)}
        />
      ) : (
        <TextInput {...props} id={id} />
      )}
      {help}
    </div>
  );
}

/** The editor's fields that are named, in that order; or all but some. */
export function Fields({of, only, but = []}: {of: Editor; only?: readonly string[]; but?: readonly string[]}): VNode {
  const wanted = only?.flatMap((name) => of.fields.filter((one) => one.name === name)) ?? of.fields;
  return (
    <>
      {wanted
        .filter(({name}) => !but.includes(name))
        .map((about) => (
          <Field
            key={about.name}
            about={about}
            value={of.values[about.name]}
            isWrong={of.failure?.said.field?.split(/\W/)[0] === about.name}
            set={(value) => of.set({[about.name]: value ?? (about.secret && !about.rare ? undefined : null)})}
          />
        ))}
    </>
  );
}
