import {Monitors} from '../screens/monitors/list';
import {Now} from '../screens/now/now';
import type {Place} from './navigation';

// dashboard_handler.cpp serves the same addresses. All but the first two load when they are needed.
const routes: [RegExp, () => Promise<Place['Screen']>][] = [
  [/^\/(?:login)?$/, async () => Now],
  [/^\/monitors$/, async () => Monitors],
  [/^\/monitors\/(?:new|([^/]+)\/edit)$/, async () => (await import('../screens/monitors/editor')).MonitorEditor],
  [/^\/monitors\/([^/]+)$/, async () => (await import('../screens/monitor/monitor')).OneMonitor],
  [/^\/incidents$/, async () => (await import('../screens/incidents/list')).Incidents],
  [/^\/incidents\/([^/]+)$/, async () => (await import('../screens/incidents/incident')).OneIncident],
  [/^\/pages$/, async () => (await import('../screens/pages/list')).Pages],
  [/^\/pages\/([^/]+)$/, async () => (await import('../screens/pages/editor')).PageEditor],
  [/^\/alerts$/, async () => (await import('../screens/alerts/alerts')).Alerts],
  [/^\/cluster$/, async () => (await import('../screens/cluster/cluster')).Cluster],
  [/^\/settings(?:\/([^/]+))?$/, async () => (await import('../screens/settings/settings')).Settings],
  [/^\/welcome$/, async () => (await import('../screens/entrance/welcome')).Welcome],
  [/^\/wall$/, async () => (await import('../screens/now/wall')).Wall],
];

export async function findScreen(path: string): Promise<Place> {
  const [pattern, load] = routes.find(([one]) => one.test(path)) ?? routes[0]!;
  return {path, Screen: await load(), id: pattern.exec(path)?.[1]?.toLowerCase() ?? ''};
}
