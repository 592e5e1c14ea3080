import {get} from '../api/client';
import type {Schemas} from '../api/types';
import {useAsked, useSettled} from '../api/use_api';
import {news} from './fleet';
import type {Row} from './rows';

export type Pulse = Schemas['Pulse'];

/** The latest checks of the rows in sight, by id: events do not carry measurements. */
export function usePulses(inSight: readonly Row[]): ReadonlyMap<string, Pulse> {
  const ids = useSettled(
    inSight
      .slice(0, 100)
      .map((row) => row.id)
      .sort()
      .join(),
    250,
  );
  const ask = async (): Promise<Pulse[]> => (ids ? (await get('/api/pulses', {ids})).pulses : []);
  const {data, failure} = useAsked(ids, ask, {every: 10, after: news.value});
  return new Map(failure ? [] : data?.map((one) => [one.monitor_id, one]));
}
