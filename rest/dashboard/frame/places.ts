import {Activity, AppWindow, Bell, Flag, Hexagon, type IconNode, Network, Settings2} from 'lucide';

import {isAdmin} from '../api/session';
import {inState, openIncidents} from '../live/fleet';
import {w} from '../words/current';

export interface Destination {
  to: string;
  icon: IconNode;
  word: string;
  /** After G. */
  key: string;
  /** How many things are wrong there. */
  wrong?: number;
}

export const destinations = (): Destination[] => [
  {to: '/', icon: Hexagon, word: w.now, key: 'n'},
  {to: '/monitors', icon: Activity, word: w.monitors, key: 'm', wrong: inState('down').length},
  {to: '/incidents', icon: Flag, word: w.incidents, key: 'i', wrong: openIncidents.value.length},
  {to: '/pages', icon: AppWindow, word: w.pages, key: 'p'},
  {to: '/alerts', icon: Bell, word: w.alerts, key: 'a'},
  ...(isAdmin.value ? [{to: '/cluster', icon: Network, word: w.cluster, key: 'c'}] : []),
  {to: '/settings', icon: Settings2, word: w.settings, key: 's'},
];
