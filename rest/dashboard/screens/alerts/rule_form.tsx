import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {send} from '../../api/client';
import {Conflict} from '../../forms/conflict';
import type {Values} from '../../forms/description';
import {type Editor, useEditor} from '../../forms/editor';
import {Fields} from '../../forms/field';
import {Form, Submit} from '../../forms/form';
import {Tick} from '../../parts/controls';
import {Loaded} from '../../parts/loaded';
import {w} from '../../words/current';
import {Unalerted, useRouting} from './preview';
import {fallbackToAll, type Route} from './routing';

const subjects = ['tags', 'monitor_ids'];
const inSight = ['name', 'channel_ids', 'fallback', ...subjects, 'wait_seconds'];

/** A fallback rule names no monitors or tags, whatever was typed before the tick was set. */
const withoutSubjects = (values: Values): Values => (values.fallback ? {...values, tags: [], monitor_ids: []} : values);

/** A new rule, or the one with the id. The first rule comes with a fallback unless the user declines it. */
export function RuleForm({id, done}: {id?: string; done: () => void}): VNode {
  const saved = useRouting();
  const [wantsFallback, setWantsFallback] = useState(true);
  const [hasMadeFallback, setMadeFallback] = useState(false);
  const editor: Editor = useEditor({
    route: id ? 'PUT /api/notification-rules/:id' : 'POST /api/notification-rules',
    id,
    finish: withoutSubjects,
    // The fallback comes first, so that no monitor is without a rule even for a moment.
    async prepare() {
      if (!addsFallback) return;
      await send('post', '/api/notification-rules', {}, {name: w.fallbackName, fallback: true});
      setMadeFallback(true);
      saved.again();
    },
    done,
  });
  const offersFallback = !id && saved.data?.rules.length === 0 && !editor.values.fallback && !hasMadeFallback;
  const addsFallback = offersFallback && wantsFallback;
  const {fallback, tags, monitor_ids, severities, channel_ids, steps} = withoutSubjects(editor.values) as Route;
  const draft = {fallback, tags, monitor_ids, severities, channel_ids, steps};
  return (
    <Loaded from={editor.loaded.data ? saved : {...editor.loaded, data: undefined}}>
      {({channels, rules}) => (
        <Form of={editor}>
          <Fields of={editor} only={inSight} but={fallback ? subjects : offersFallback ? ['fallback'] : []} />
          <details>
            <summary>{w.moreSettings}</summary>
            <div class="stack">
              <Fields of={editor} but={inSight} />
            </div>
          </details>
          {offersFallback && (
            <div class="paper field">
              <Tick isOn={wantsFallback} set={setWantsFallback}>
                {w.addFallback}
              </Tick>
              <small>{w.addFallbackHelp}</small>
            </div>
          )}
          {hasMadeFallback && <p class="quiet">{w.fallbackCreated}</p>}
          <Unalerted
            routing={{
              channels,
              rules: [...rules.filter((one) => one.id !== id), draft, ...(addsFallback ? [fallbackToAll] : [])],
            }}
          />
          <Submit of={editor}>{id ? w.save : w.create}</Submit>
          <Conflict of={editor} />
        </Form>
      )}
    </Loaded>
  );
}
