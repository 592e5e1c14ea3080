import {Pencil} from 'lucide';
import type {VNode} from 'preact';
import {useEffect, useState} from 'preact/hooks';

import type {Schemas} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Conflict} from '../../forms/conflict';
import type {Described, Values} from '../../forms/description';
import {type Editor, useEditor} from '../../forms/editor';
import {Field, Fields} from '../../forms/field';
import {Form, Submit} from '../../forms/form';
import {language} from '../../frame/preferences';
import {Button, Select, Tick} from '../../parts/controls';
import {Loaded} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {Text} from '../../parts/text';
import {w, wordFor} from '../../words/current';
import {Test, useChannelTest} from './channel_test';
import {Preview} from './preview';
import type {Channel, Routing} from './routing';

type Setting = Schemas['ChannelTypeSetting'];

const kindsWithLines: readonly Setting['kind'][] = ['headers', 'template', 'message', 'certificate'];

interface SettingProps {
  setting: Setting;
  editor: Editor;
  stored?: Channel;
  isWrong: boolean;
}

function SettingField({setting, editor, stored, isWrong}: SettingProps): VNode {
  const {name, kind, choices} = setting;
  const typed = editor.changes.settings as Values | undefined;
  const isKept = stored?.secrets.includes(name) ?? false;
  const isRemoved = isKept && typed?.[name] === null;
  const set = (value: unknown): void => editor.set({settings: {...typed, [name]: value}});
  const example = kind === 'message' ? setting.example?.replaceAll('\\n', '\n') : setting.example;
  const about: Described = {
    name,
    type: kind === 'boolean' ? 'boolean' : 'text',
    help: [setting.description, isKept && !isRemoved && w.secretKept].filter(Boolean).join(' '),
    required: setting.required && !isKept,
    nullable: !setting.required,
    secret: setting.secret && kind === 'text',
    lines: kindsWithLines.includes(kind),
    choices: kind === 'choice' ? choices : undefined,
  };
  return (
    <>
      <Field
        about={about}
        value={{...stored?.settings, ...typed}[name]}
        placeholder={isKept && !isRemoved ? '••••••••' : (setting.default ?? example ?? '')}
        // An empty field keeps a stored secret, and removes any other stored setting.
        set={(value) => set(value ?? (isKept || !stored ? undefined : null))}
        isWrong={isWrong}
      />
      {isKept && !setting.required && (
        <Tick isOn={isRemoved} set={(isOn) => set(isOn ? null : undefined)}>
          {w.labelled(w.removeSecret, wordFor(w.fields, name))}
        </Tick>
      )}
    </>
  );
}

/** What the node accepted but finds unusual. */
export function Warnings({of}: {of: Channel}): VNode {
  return (
    <>
      {of.warnings?.map((warning) => (
        <p class="line small" lang="en">
          <Mark state="degraded" isSaid />
          <Text of={warning} />
        </p>
      ))}
    </>
  );
}

/** A test that failed before the channel existed is repeated, so that Now and Alerts know of the failure. */
function Saved({
  channel,
  isTested,
  edit,
  done,
}: {
  channel: Channel;
  isTested: boolean;
  edit: () => void;
  done: () => unknown;
}): VNode {
  const test = useChannelTest({id: channel.id});
  useEffect(() => {
    if (isTested) test.submit();
  }, []);
  return (
    <>
      <p>{w.channelSaved}</p>
      <Warnings of={channel} />
      <Test of={test} />
      <div class="actions">
        <Button look="main" act={done}>
          {w.done}
        </Button>
        <Button icon={Pencil} act={edit}>
          {w.changeSettings}
        </Button>
      </div>
    </>
  );
}

/** A new channel, or the stored one. Its fields are those that the node lists for its type. */
export function ChannelForm({
  stored,
  done,
}: {
  stored?: Channel;
  done: (saved: Channel, hasTestFailed: boolean) => unknown;
}): VNode {
  const asked = useApi('/api/channel-types', {}, {every: 0});
  const editor: Editor = useEditor<Channel>({
    done: (saved) => done(saved, saved.active && test.failure?.code === 'test_failed'),
    ...(stored
      ? {route: 'PUT /api/channels/:id', id: stored.id}
      : {
          route: 'POST /api/channels',
          start: {
            type: 'email',
            name: w.team,
            language: language.value,
            time_zone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
          },
        }),
  });
  const typed = editor.changes.settings as Values | undefined;
  const test = useChannelTest(
    stored ? {id: stored.id, settings: typed} : {type: String(editor.values.type), settings: typed ?? {}},
  );
  const types = asked.data?.channel_types ?? [];
  const type = types.find(({name}) => name === editor.values.type);
  const failure = editor.failure ?? test.failure;
  const settings = (isAdvanced: boolean): VNode[] =>
    (type?.settings ?? [])
      .filter(({advanced}) => advanced === isAdvanced)
      .map((one) => (
        <SettingField
          key={`${type?.name} ${one.name}`}
          setting={one}
          editor={editor}
          stored={stored}
          isWrong={failure?.said.field === `settings.${one.name}`}
        />
      ));
  const withChanges = ({channels, rules}: Routing): Routing => ({
    channels: channels.map((one) => (one.id === stored?.id ? {...one, ...editor.changes} : one)),
    rules,
  });
  return (
    <Loaded from={asked.data ? editor.loaded : asked}>
      {() => (
        <Form of={{...editor, failure}}>
          {stored && <Warnings of={stored} />}
          {!stored && (
            <label class="field">
              {w.fields.type}
              <Select
                label={w.fields.type}
                among={types.map(({name, label}) => [name, label])}
                value={type?.name}
                set={(to) => editor.set({type: to, settings: {}})}
              />
            </label>
          )}
          <Fields of={editor} only={['name']} />
          {settings(false)}
          <details>
            <summary>{w.moreSettings}</summary>
            <div class="stack">
              {settings(true)}
              <Fields of={editor} but={['name', 'type', 'settings', ...(stored ? ['active'] : [])]} />
            </div>
          </details>
          {stored && <Fields of={editor} only={['active']} />}
          {stored && ('active' in editor.changes || 'status_page_id' in editor.changes) && (
            <Preview routing={withChanges} />
          )}
          <Test of={test} />
          <Submit of={editor}>{stored ? w.save : w.create}</Submit>
          <Conflict of={editor} />
        </Form>
      )}
    </Loaded>
  );
}

/** Creates a channel, shows the secrets that the node made for it, and lets the user go back to its settings. */
export function NewChannel({done}: {done: () => unknown}): VNode {
  const [secrets, setSecrets] = useState<[string, unknown][]>([]);
  const [saved, setSaved] = useState<{channel: Channel; isTested: boolean}>();
  const [isEditing, setEditing] = useState(true);
  const show = (channel: Channel, isTested: boolean): void => {
    if (!saved) setSecrets(Object.entries(channel.settings).filter(([name]) => channel.secrets.includes(name)));
    const settings = Object.entries(channel.settings).filter(([name]) => !channel.secrets.includes(name));
    setSaved({channel: {...channel, settings: Object.fromEntries(settings)}, isTested});
    setEditing(false);
  };
  return (
    <div class="stack">
      {secrets.map(([name, value]) => (
        <p class="field">
          {wordFor(w.fields, name)}
          <code class="paper whole">{String(value)}</code>
          <small>{w.shownOnce}</small>
        </p>
      ))}
      {saved && !isEditing ? (
        <Saved {...saved} edit={() => setEditing(true)} done={done} />
      ) : (
        <ChannelForm stored={saved?.channel} done={show} />
      )}
    </div>
  );
}
