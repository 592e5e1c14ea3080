import {send} from '../../api/client';
import {Failure} from '../../api/http';
import type {Values} from '../../forms/description';
import {rowsWith} from '../../live/fleet';
import {say} from '../../parts/notices';
import {w} from '../../words/current';

const perRequest = 1000;

/** Throws the first refusal, with how many there were. */
export async function changeAll(ids: readonly string[], set: Values): Promise<void> {
  const refused = [];
  for (let at = 0; at < ids.length; at += perRequest) {
    refused.push(...(await send('patch', '/api/monitors', {}, {ids: ids.slice(at, at + perRequest), set})).refused);
  }
  if (refused[0]) throw new Failure({...refused[0], hint: w.notChanged(refused.length, ids.length)});
}

export async function setActive(among: readonly string[], active: boolean): Promise<void> {
  const ids = rowsWith(among)
    .filter((row) => (row.state === 'paused') === active)
    .map((row) => row.id);
  await changeAll(ids, {active});
  say((active ? w.resumed : w.paused)(ids.length), () => changeAll(ids, {active: !active}));
}
