// How a tab in the background, and a screen reader, learn that something is wrong.
import {computed, effect, signal} from '@preact/signals';

import {isOld} from '../live/connection';
import {inState, latestChange} from '../live/fleet';
import alarm from '../style/alarm.svg';
import hive from '../style/hive.svg';
import unsure from '../style/unsure.svg';
import {w} from '../words/current';
import {isolated} from '../words/format';

export const screenTitle = signal('');
export const announcement = signal('');

const announcementMs = 5000;

export function followAttention(): void {
  const down = computed(() => inState('down').length);
  const icon = computed(() => (isOld.value ? unsure : down.value > 0 ? alarm : hive));
  effect(() => {
    const sign = isOld.value ? '(?) ' : down.value > 0 ? `(${down.value}) ` : '';
    document.title = `${sign}${screenTitle.value} · StatusHive`;
  });
  effect(() =>
    document.querySelector('link[rel=icon]')?.setAttribute('href', new URL(icon.value, import.meta.url).href),
  );
  setInterval(() => {
    const row = latestChange.value;
    if (row) announcement.value = w.announced(isolated(row.name), w.states[row.state], down.value);
  }, announcementMs);
}
