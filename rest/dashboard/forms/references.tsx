// Fields that name other resources are chosen by name.
import {X} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {get} from '../api/client';
import {user} from '../api/session';
import {useAsked} from '../api/use_api';
import {rows, rowsById} from '../live/fleet';
import {search} from '../live/search';
import {Button, IconButton, Tick} from '../parts/controls';
import {Mark} from '../parts/marks';
import {Text} from '../parts/text';
import {w} from '../words/current';
import {isolated} from '../words/format';
import type {Described} from './description';

export type Options = (readonly [string, string])[];

const sources: Record<string, () => Promise<readonly {id: string; name: string}[]>> = {
  channel_ids: async () => (await get('/api/channels', {limit: 100})).channels,
  status_page_id: async () => (await get('/api/status-pages', {limit: 100})).status_pages,
  template_id: async () => (await get('/api/incident-templates', {limit: 100})).incident_templates,
  account_id: async () => [{id: user.value?.account_id ?? '', name: w.yourAccount}],
};

/** What the field may be, with words; nothing where it is typed. */
export function useOptions({name, type, choices}: Described): Options | undefined {
  const source = type === 'id' ? sources[name] : undefined;
  const {data = []} = useAsked(name, async () => source?.(), {every: source ? 30 : 0});
  const words: Record<string, string> = w.choices;
  return source ? data.map((one) => [one.id, one.name]) : choices?.map((one) => [one, words[one] ?? one]);
}

interface Chosen {
  chosen: readonly string[];
  set: (chosen: string[]) => void;
}

export function Ticks({among, chosen, set}: Chosen & {among: Options}): VNode {
  return (
    <div class="ticks">
      {among.map(([one, word]) => (
        <Tick
          isOn={chosen.includes(one)}
          set={(isOn) => set(isOn ? [...chosen, one] : chosen.filter((other) => other !== one))}>
          <Text of={word} />
        </Tick>
      ))}
    </div>
  );
}

/** Offers the first few that are not chosen yet, and all that were found. */
export function MonitorAdder({chosen, set}: Chosen): VNode {
  const [q, setQ] = useState<string>();
  const taken = new Set(chosen);
  const found = q === undefined ? [] : search(rows.value, {q}).filter((row) => !taken.has(row.id));
  return (
    <div class="adder">
      <input
        type="search"
        aria-label={w.addMonitors}
        placeholder={w.addMonitors}
        onFocus={() => setQ(q ?? '')}
        onInput={(event) => setQ(event.currentTarget.value)}
        onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
      />
      {found.slice(0, 5).map((row) => (
        <Button look="subtle" act={() => set([...chosen, row.id])}>
          <Mark state={row.state} isSaid />
          <span class="cut">
            <Text of={row.name} />
          </span>
        </Button>
      ))}
      {found.length > 1 && found.length <= 200 && (
        <Button look="subtle" act={() => set([...chosen, ...found.map((row) => row.id)])}>
          {w.addAll(found.length)}
        </Button>
      )}
    </div>
  );
}

export function MonitorList({chosen, set}: Chosen): VNode {
  return (
    <>
      <div class="ticks">
        {chosen.map((id, at) => {
          const name = rowsById.value.get(id)?.name ?? id;
          return (
            <span class="line">
              <Text of={name} />
              <IconButton
                icon={X}
                label={w.labelled(w.remove, isolated(name))}
                act={() => set(chosen.toSpliced(at, 1))}
              />
            </span>
          );
        })}
      </div>
      <MonitorAdder chosen={chosen} set={set} />
    </>
  );
}
