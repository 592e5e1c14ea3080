import {computed, effect, signal} from '@preact/signals';
import {createParser} from 'eventsource-parser';

import {request, target} from '../api/client';
import {asFailure, type Failure} from '../api/http';
import {resume, user} from '../api/session';
import type {ClusterEvent} from '../api/types';
import {connection, isHeld, nextTryAt, time, trueUntil} from './connection';
import {apply, readFleet, rows} from './fleet';

/** A node that is cut off from the others keeps its streams open. Only a new one says how old its state is. */
const streamLifeMs = 15_000;
/** Without a word for so long, the page is cut off whatever its requests still wait for. */
const silenceMaxMs = 25_000;
const behindMaxMs = 10_000;
const pausesSeconds = [0, 1, 2, 5, 10, 30];

export const lastFailure = signal<Failure | null>(null);

let lastEvent: string | undefined;
let readAt = 0;
let heardAt = Date.now();
let round = new AbortController();

/** Ends the stream or the pause, whichever goes on. */
export const tryNow = (): void => round.abort();

function pause(ms: number): Promise<unknown> {
  round = new AbortController();
  const end = setTimeout(tryNow, ms);
  return new Promise((over) => round.signal.addEventListener('abort', over)).finally(() => clearTimeout(end));
}

/** Events do not carry uptimes, nor does one move the bars of the day. */
const isOverviewDue = (): boolean =>
  !document.hidden && Date.now() - readAt > (rows.peek().length > 1000 ? 300_000 : 60_000);

function noteAge(response: Response): void {
  const ageMs = Number(response.headers.get('X-Staleness-Ms'));
  heardAt = Date.now();
  trueUntil.value = Number.isNaN(ageMs) ? null : time() - ageMs;
  connection.value = ageMs <= behindMaxMs ? 'live' : 'behind';
  lastFailure.value = null;
}

async function readEvents(response: Response): Promise<void> {
  const parser = createParser({
    onEvent({id, event, data}): void {
      if (event === 'reset') lastEvent = undefined;
      if (lastEvent === undefined) return;
      apply(JSON.parse(data) as ClusterEvent);
      lastEvent = id;
    },
  });
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  while (lastEvent !== undefined) {
    const {value} = await reader.read();
    if (value === undefined) return;
    parser.feed(value);
  }
}

/** Answers how long to pause. */
async function listen(): Promise<number> {
  if (lastEvent === undefined || isOverviewDue()) {
    lastEvent = await readFleet();
    readAt = Date.now();
  }
  // All tabs share six connections to a host: hidden ones only look in.
  const follow = !document.hidden;
  void pause(streamLifeMs);
  const {signal: ended} = round;
  try {
    const path = target('/api/events', {follow, types: 'monitor_*,incident_*', last_event_id: lastEvent});
    const response = await request('get', path, {signal: ended});
    noteAge(response);
    await readEvents(response);
    // A node ends the streams of a user who got another role.
    if (follow) await resume();
    return follow ? 1000 : streamLifeMs;
  } catch (thrown) {
    if (ended.aborted) return 0;
    throw thrown;
  } finally {
    tryNow();
  }
}

async function keepListening(): Promise<never> {
  for (let failures = 0; ;) {
    let pauseMs = streamLifeMs;
    try {
      if (!isHeld.value) pauseMs = await listen();
      failures = 0;
    } catch (thrown) {
      const failure = asFailure(thrown);
      if (failure.code === 'events_expired') lastEvent = undefined;
      // Behind a proxy the next try finds another node, and nobody needs to know.
      if (failures > 0) connection.value = 'cut';
      lastFailure.value = failure;
      pauseMs = Math.max(failure.retryAfterMs, (pausesSeconds[failures++] ?? 30) * 1000 * (1 + Math.random() / 3));
    }
    nextTryAt.value = time() + pauseMs;
    await pause(pauseMs);
  }
}

/** Browsers wake hidden tabs once a minute. */
function lookForSilence(): void {
  if (!isHeld.value && Date.now() - heardAt > silenceMaxMs + (document.hidden ? 120_000 : 0)) connection.value = 'cut';
}

/** From when somebody is signed in, for as long as the page lives. */
export function followCluster(): void {
  computed(() => user.value !== null).subscribe((isSignedIn) => {
    if (!isSignedIn) return;
    heardAt = Date.now();
    setInterval(lookForSilence, 1000);
    addEventListener('online', tryNow);
    document.addEventListener('visibilitychange', tryNow);
    void keepListening();
  });
  effect(() => {
    if (isHeld.value && connection.peek() === 'live') trueUntil.value = time();
    tryNow();
  });
}
