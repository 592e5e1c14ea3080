import {useEffect, useState} from 'preact/hooks';

import {connection, isHeld} from '../live/connection';
import {get, target} from './client';
import {asFailure, type Failure} from './http';
import type {Answer, Parameters, Path} from './types';

export interface Asked<T> {
  /** The latest answer. With a failure beside it, it is old. */
  data?: T;
  failure?: Failure;
  again: () => void;
}

export interface Renewal {
  /** Seconds; never in a hidden tab. */
  every?: number;
  /** Asks again when this changes. */
  after?: unknown;
}

/** What `ask` answers, asked again when `key` changes or the connection is back. */
export function useAsked<T>(key: string, ask: () => Promise<T>, {every = 30, after}: Renewal = {}): Asked<T> {
  const [known, setKnown] = useState<{key?: string; data?: T; failure?: Failure}>({});
  const [round, setRound] = useState(0);
  useEffect(() => {
    let isWanted = true;
    let isUnderWay = false;
    const load = (): void => {
      isUnderWay = true;
      ask()
        .then(
          (data) => isWanted && setKnown({key, data}),
          (thrown) => isWanted && setKnown((old) => ({...(old.key === key && old), failure: asFailure(thrown)})),
        )
        .finally(() => {
          isUnderWay = false;
        });
    };
    const renew = (): void => {
      if (every > 0 && !isUnderWay && !document.hidden && !isHeld.value) load();
    };
    load();
    const timer = every > 0 ? setInterval(renew, every * 1000) : undefined;
    document.addEventListener('visibilitychange', renew);
    const stop = connection.subscribe((now) => now === 'live' && renew());
    return (): void => {
      isWanted = false;
      clearInterval(timer);
      document.removeEventListener('visibilitychange', renew);
      stop();
    };
  }, [key, after, round]);
  return {...known, again: () => setRound((before) => before + 1)};
}

export function useApi<P extends Path<'get'>>(
  path: P,
  parameters: Parameters<'get', P>,
  renewal?: Renewal,
): Asked<Answer<'get', P>> {
  return useAsked(target(path, parameters), () => get(path, parameters), renewal);
}

/** The value, once it has stayed for so long: for what is typed. */
export function useSettled<T>(value: T, ms: number): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), ms);
    return (): void => clearTimeout(timer);
  }, [value]);
  return settled;
}
