import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import type {Monitor} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Conflict} from '../../forms/conflict';
import type {Values} from '../../forms/description';
import {type Editor, useEditor} from '../../forms/editor';
import {Field, Fields} from '../../forms/field';
import {Form, Submit} from '../../forms/form';
import {go} from '../../frame/navigation';
import {Button, Choice, Link} from '../../parts/controls';
import {Delete} from '../../parts/grave';
import {Card, Head} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {w} from '../../words/current';
import {exactly, isolated, listed} from '../../words/format';
import {Unalerted, useRouting} from '../alerts/preview';
import {recipientsOf} from '../alerts/routing';
import {foreignFields, nameFor, TargetField, trialOf, TypeField, urlOf} from './draft';
import {Trial} from './trial';

/** What the settings amount to, in words. */
function Consequences({values, interval}: {values: Values; interval: number}): VNode {
  const routing = useRouting();
  const {id = '', active, incident_severity} = values as Monitor;
  const tags = (values as Partial<Monitor>).tags ?? [];
  const recipients = routing.data && recipientsOf({id, tags, incident_severity}, routing.data);
  const change = {
    ids: [id],
    set: {name: String(values.name || nameFor(values) || w.newMonitor), tags, active, incident_severity},
  };
  const retries = Number(values.retries) || 0;
  // As retry_interval_of in proto/model/monitor.cpp.
  const apart =
    Number(values.retry_interval_seconds) || Math.max(1, Math.min(60, Math.floor(interval / (retries + 1))));
  return (
    <>
      <p class="hint" role="status">
        <span>
          {retries > 0 ? w.downAfter(retries + 1, exactly(retries * apart)) : w.downAtOnce}{' '}
          {Number(values.confirm) > 0 && w.secondLook}{' '}
          {recipients && (
            <Link to="/alerts">
              {recipients.length > 0
                ? w.alertGoesTo(listed(recipients.map(({name}) => isolated(name))))
                : w.nobodyIsAlerted}
            </Link>
          )}
        </span>
      </p>
      <Loaded from={routing}>{(saved) => <Unalerted routing={saved} change={change} />}</Loaded>
    </>
  );
}

function Settings({of, isNew, back}: {of: Editor; isNew: boolean; back: string}): VNode {
  const shortest = useApi('/api/me', {}, {every: 0}).data?.limits.shortest_interval_seconds ?? 1;
  const interval = Number(of.values.interval_seconds) || Math.max(60, shortest);
  const intervals = [...new Set([10, 30, 60, 300, 900, interval])]
    .filter((one) => one >= shortest)
    .sort((a, b) => a - b);
  const foreign = foreignFields(of.fields, of.values);
  const ofType = of.fields.filter((one) => one.check_types && !foreign.includes(one.name)).map(({name}) => name);
  const cancel = (): Promise<void> => {
    of.discard();
    return go(back);
  };
  return (
    <div class="stack">
      {isNew && <TypeField of={of} />}
      <Field
        about={{name: 'name', type: 'text', help: '', required: !isNew}}
        value={of.values.name}
        set={(name) => of.set({name})}
        placeholder={nameFor(of.values)}
        isWrong={of.failure?.said.field === 'name'}
      />
      <Choice
        isLabelled
        label={w.checkEvery}
        among={intervals.map((one) => [one, exactly(one)])}
        value={interval}
        set={(to) => of.set({interval_seconds: to})}
      />
      <Fields of={of} only={['tags', 'description']} />
      <details open={/^(push|dns):/.test(urlOf(of.values))}>
        <summary>{w.requestMore}</summary>
        <div class="pairs">
          <Fields of={of} only={ofType} />
        </div>
      </details>
      <details>
        <summary>{w.monitorMore}</summary>
        <div class="pairs">
          <Fields of={of} but={['url', 'name', 'tags', 'description', ...foreign, ...ofType]} />
        </div>
      </details>
      <Consequences values={of.values} interval={interval} />
      <Submit
        of={of}
        beside={
          <Button look="subtle" act={cancel}>
            {w.cancel}
          </Button>
        }>
        {isNew ? w.startWatching : w.save}
      </Submit>
    </div>
  );
}

export function MonitorEditor({id}: {id: string}): VNode {
  const finish = (changes: Values): Values => {
    const foreign = foreignFields(editor.fields, editor.values);
    return {
      ...Object.fromEntries(Object.entries(changes).filter(([name]) => !foreign.includes(name))),
      ...('url' in changes && {url: urlOf(changes)}),
      ...(!id && {name: changes.name ?? nameFor(changes)}),
    };
  };
  const editor: Editor = useEditor<Monitor>({
    route: id ? 'PUT /api/monitors/:id' : 'POST /api/monitors',
    id,
    finish,
    isKept: true,
    done: (saved) => go(`/monitors/${saved.id}`),
  });
  const name = String(editor.values.name ?? '');
  const back = id ? `/monitors/${id}` : '/monitors';
  const remove = async (): Promise<void> => {
    await send('delete', '/api/monitors/{id}', {id});
    editor.discard();
    await go('/monitors');
  };
  if (!mayWrite.value) return <Head title={w.errors.role_too_low} back={[back, w.back]} />;
  return (
    <Loaded from={editor.loaded}>
      {() => (
        <>
          <Head title={id ? w.editMonitor : w.newMonitor} back={[back, id ? w.back : w.monitors]}>
            {id && <Delete name={name} loss={w.lossOfMonitor} act={remove} />}
          </Head>
          <Form of={editor} class="monitor-editor">
            <TargetField of={editor} />
            <Card>
              <Trial of={trialOf(editor.fields, editor.values)} />
            </Card>
            <Settings of={editor} isNew={!id} back={back} />
          </Form>
          <Conflict of={editor} />
        </>
      )}
    </Loaded>
  );
}
