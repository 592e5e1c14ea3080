import {Send} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {send} from '../../api/client';
import {Failure} from '../../api/http';
import type {Schemas} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Conflict} from '../../forms/conflict';
import type {Described, Values} from '../../forms/description';
import {type Editor, useEditor} from '../../forms/editor';
import {Field, Fields} from '../../forms/field';
import {Form, Submit, useSubmission} from '../../forms/form';
import {language} from '../../frame/preferences';
import {Button, Select} from '../../parts/controls';
import {Failed, Loaded} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {w, wordFor} from '../../words/current';
import {took} from '../../words/format';
import type {Channel} from './told';

type Setting = Schemas['ChannelTypeSetting'];

/** Answers in words that it arrived; throws what the provider said otherwise. */
export async function testChannel(id: string, settings?: Values): Promise<string> {
  const {notification} = await send('post', '/api/channels/{id}/test', {id}, {settings});
  if (notification.state === 'accepted') return w.testArrived(took(notification.latency_ms));
  const {status, words} = notification.attempts.at(-1) ?? {};
  throw new Failure({code: 'test_failed', error: [status, words].filter(Boolean).join(' ')});
}

function Test({id, settings}: {id: string; settings?: Values}): VNode {
  const [said, setSaid] = useState('');
  const {submit, isBusy, failure} = useSubmission(async () => setSaid(await testChannel(id, settings)));
  return (
    <>
      <div class="actions">
        <Button icon={Send} isOff={isBusy} act={submit}>
          {w.sendTest}
        </Button>
        <p class="line" role="status">
          {said && !isBusy && !failure && (
            <>
              <Mark state="up" isSaid />
              {said}
            </>
          )}
        </p>
      </div>
      {failure && <Failed failure={failure} />}
    </>
  );
}

function SettingField({setting, editor, stored}: {setting: Setting; editor: Editor; stored?: Channel}): VNode {
  const {name, kind, choices} = setting;
  const typed = editor.changes.settings as Values | undefined;
  const isKept = stored?.secrets.includes(name) ?? false;
  const about: Described = {
    name,
    type: 'text',
    help: isKept ? w.secretKept : '',
    required: setting.required && !isKept,
    nullable: !setting.required,
    secret: setting.secret && kind === 'text',
    lines: kind === 'headers' || kind === 'template',
    choices: kind === 'choice' ? choices : undefined,
  };
  return (
    <Field
      about={about}
      value={{...stored?.settings, ...typed}[name]}
      placeholder={isKept ? '••••••••' : (setting.default ?? setting.example ?? '')}
      set={(value) => editor.set({settings: {...typed, [name]: value ?? (isKept || !stored ? undefined : null)}})}
      isWrong={editor.failure?.said.field === `settings.${name}`}
    />
  );
}

/** With the secrets that the node made, which it shows this once. */
function Created({channel, done}: {channel: Channel; done: () => unknown}): VNode {
  return (
    <div class="stack">
      <p>{w.channelCreated}</p>
      {channel.secrets
        .filter((name) => name in channel.settings)
        .map((name) => (
          <p class="field">
            {wordFor(w.fields, name)}
            <code class="paper whole">{String(channel.settings[name])}</code>
            <small>{w.shownOnce}</small>
          </p>
        ))}
      <Test id={channel.id} />
      <div class="actions">
        <Button look="main" act={done}>
          {w.done}
        </Button>
      </div>
    </div>
  );
}

/** A new channel, or the stored one. Its fields are those that the node lists for its type. */
export function ChannelForm({stored, done}: {stored?: Channel; done: () => unknown}): VNode {
  const asked = useApi('/api/channel-types', {}, {every: 0});
  const [created, setCreated] = useState<Channel>();
  const editor = useEditor<Channel>(
    stored
      ? {route: 'PUT /api/channels/:id', id: stored.id, done}
      : {
          route: 'POST /api/channels',
          done: setCreated,
          start: {
            type: 'email',
            name: w.team,
            language: language.value,
            time_zone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
          },
        },
  );
  if (created) return <Created channel={created} done={done} />;
  const types = asked.data?.channel_types ?? [];
  const type = types.find(({name}) => name === editor.values.type);
  const settings = (isFirst: boolean): VNode[] =>
    (type?.settings ?? [])
      .filter(({name, required}) => (required || name === 'user' || name === 'password') === isFirst)
      .map((one) => <SettingField key={`${type?.name} ${one.name}`} setting={one} editor={editor} stored={stored} />);
  return (
    <Loaded from={asked.data ? editor.loaded : asked}>
      {() => (
        <Form of={editor}>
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
          {settings(true)}
          <details>
            <summary>{w.moreSettings}</summary>
            <div class="stack">
              {settings(false)}
              <Fields of={editor} but={['name', 'type', 'settings']} />
            </div>
          </details>
          {stored && <Test id={stored.id} settings={editor.changes.settings as Values | undefined} />}
          <Submit of={editor}>{stored ? w.save : w.create}</Submit>
          <Conflict of={editor} />
        </Form>
      )}
    </Loaded>
  );
}
