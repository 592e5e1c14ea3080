// What the editor and the first minute have in common.
import type {VNode} from 'preact';

import type {Described, Values} from '../../forms/description';
import type {Editor} from '../../forms/editor';
import {meantTarget} from '../../forms/typing';
import {Select} from '../../parts/controls';
import {w} from '../../words/current';

export const urlOf = (values: Values): string => meantTarget(String(values.url ?? ''));
export const nameFor = (values: Values): string =>
  [...urlOf(values).replace(/^\w+:\/\/(www\.)?|\/?([?#].*)?$/g, '')].slice(0, 200).join('');

function typeOf(fields: readonly Described[], values: Values): string {
  const scheme = urlOf(values).toLowerCase().replace(/^ws/, 'websocket');
  return fields.find(({name}) => name === 'type')?.choices?.find((type) => scheme.startsWith(type)) ?? 'http';
}

/** The fields that a monitor with this address has no use for. `expected_status` is the older form of another. */
export function foreignFields(fields: readonly Described[], values: Values): string[] {
  const type = typeOf(fields, values);
  return [
    'type',
    'expected_status',
    ...fields.filter((one) => one.check_types?.includes(type) === false).map(({name}) => name),
  ];
}

/** What a check depends on, so that a new name starts no trial. */
export function trialOf(fields: readonly Described[], values: Values): Values {
  const foreign = foreignFields(fields, values);
  const read = fields.filter(
    ({name, check_types: types}) => (types || name.endsWith('_ms')) && !foreign.includes(name),
  );
  return {...Object.fromEntries(read.map(({name}) => [name, values[name]])), url: urlOf(values)};
}

/** Only changes the beginning of the address, from which the type follows. */
export function TypeField({of}: {of: Editor}): VNode {
  const types = of.fields.find(({name}) => name === 'type')?.choices ?? [];
  const set = (type: string): void =>
    of.set({url: `${{http: 'https', websocket: 'wss'}[type] ?? type}://${urlOf(of.values).replace(/^\w+:\/\//, '')}`});
  return (
    <div class="field">
      <label for="type">{w.kindOfCheck}</label>
      <Select
        id="type"
        label={w.kindOfCheck}
        among={types.map((one) => [one, one] as const)}
        value={typeOf(of.fields, of.values)}
        set={set}
      />
    </div>
  );
}

export function TargetField({of}: {of: Editor}): VNode {
  const url = urlOf(of.values);
  return (
    <div class="field large">
      <label for="target">{w.whatToWatch}</label>
      <input
        id="target"
        type="text"
        inputMode="url"
        required
        autofocus
        autocomplete="off"
        autocapitalize="none"
        spellcheck={false}
        placeholder="shop.example.com"
        aria-describedby="target-help"
        aria-invalid={of.failure?.said.field === 'url'}
        value={String(of.values.url ?? '')}
        onInput={(event) => of.set({url: event.currentTarget.value})}
      />
      <small id="target-help">{url && url !== of.values.url ? w.takenAs(url) : w.targetHint}</small>
    </div>
  );
}
