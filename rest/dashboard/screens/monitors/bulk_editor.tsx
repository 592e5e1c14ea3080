import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {useAsked} from '../../api/use_api';
import {fieldsOf} from '../../forms/description';
import {Field} from '../../forms/field';
import {Form, Submit, useSubmission} from '../../forms/form';
import {Select} from '../../parts/controls';
import {Dialog} from '../../parts/dialog';
import {Loaded} from '../../parts/loaded';
import {say} from '../../parts/notices';
import {w, wordFor} from '../../words/current';
import {Preview} from '../alerts/preview';
import {changeAll} from './changing';

const notForMany = ['name', 'type', 'url', 'active', 'expected_status'];
const readByRules = ['tags', 'incident_severity'];

/** Gives one field of many monitors the same value. */
export function BulkEditor({ids, close, done}: {ids: string[]; close: () => void; done: () => void}): VNode {
  const asked = useAsked('', () => fieldsOf('POST /api/monitors'), {every: 0});
  const [name, setName] = useState('interval_seconds');
  const [typed, setTyped] = useState<unknown>();
  const about = asked.data?.find((one) => one.name === name);
  const value = typed === undefined ? (about?.default ?? null) : typed;
  const submission = useSubmission(async () => {
    await changeAll(ids, {[name]: value});
    say(w.changed(ids.length));
    done();
  });
  return (
    <Dialog title={w.labelled(w.edit, w.chosen(ids.length))} close={close}>
      <Loaded from={asked}>
        {(fields) => (
          <Form of={submission}>
            <Select
              label={w.whatToChange}
              value={name}
              set={(to) => {
                setName(to);
                setTyped(undefined);
              }}
              among={fields
                .filter((one) => !one.secret && !notForMany.includes(one.name))
                .map((one) => [one.name, wordFor(w.fields, one.name)])}
            />
            {about && <Field key={name} about={about} value={value} set={setTyped} />}
            {readByRules.includes(name) && <Preview change={{ids, set: {[name]: value ?? about?.default}}} />}
            <Submit of={submission}>{w.replaceInAll}</Submit>
          </Form>
        )}
      </Loaded>
    </Dialog>
  );
}
