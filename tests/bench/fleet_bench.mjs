// 100,000 monitors at 60 s on one node, every tenth of a silent target, for ten minutes; then a restart.
import {once} from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import {setTimeout as pause} from 'node:timers/promises';

import {serveNginx} from '../integration/npm/checks/programs.mjs';
import {freePort} from '../integration/npm/nodes.mjs';
import {Rig, eventually} from '../integration/npm/rig.mjs';
import {cpuOf, createAll, metricsOf, show} from './report.mjs';

const count = 100000;
const minutes = Number(process.env.STATUSHIVE_MINUTES ?? 10);

async function secondsOf(act) {
  const begun = performance.now();
  await act();
  return (performance.now() - begun) / 1000;
}

await Rig.play(async (rig) => {
  const port = await freePort();
  await serveNginx(rig, port, `server { listen 127.0.0.1:${port} backlog=4096; return 200 ok; }`);
  const silent = Array.from({length: 9}, () => net.createServer((socket) => socket.on('error', () => {}).resume()).listen(0, '127.0.0.1', 4096).unref());
  await once(silent.at(-1), 'listening');
  await rig.start(1, ['--log-level', 'warn']);
  await createAll(rig, count, (i) => ({url: `http://127.0.0.1:${i % 10 ? port : silent[i % 9].address().port}/${i}`, interval_seconds: 60}));
  await eventually('all states', async () => await pause(1000) || (await metricsOf(rig))('monitors{state="pending"') === 0, 600);

  const [node] = rig.nodes;
  const [cpu, before] = [cpuOf(node), await metricsOf(rig)];
  await pause(minutes * 60000);
  const after = await metricsOf(rig);
  const grown = (name) => after(name) - before(name);
  const lost = (of) => of('slots_missed_total') + of('slots_skipped_total') + of('heartbeats_shed_total') + of('checks_total{result="no_data"');
  show(`heartbeats in ${minutes} minutes`, grown('checks_total'), '');
  show('slots missed, skipped, shed or without data', lost(grown), '');
  show('monitors that are down', after('monitors{state="down"'), '');
  for (const bound of [0.025, 0.05, 0.25]) {
    show(`started within ${bound * 1000} ms`, 100 * grown(`schedule_lag_seconds_bucket{le="${bound}`) / grown('schedule_lag_seconds_count'), '%');
  }
  show('CPU', (cpuOf(node) - cpu) / minutes / 0.6, '% of a core');
  show('memory', /VmRSS:\s*(\d+)/.exec(fs.readFileSync(`/proc/${node.pid}/status`, 'utf8'))[1] / 1024, 'MiB');

  show('stop', await secondsOf(node.stop), 's');
  show('ready again, with all monitors running', await secondsOf(async () => {
    rig.nodes[0] = await node.again();
    await eventually('all monitors', async () => (await metricsOf(rig))('monitors{') === count);
  }), 's');
  await pause(60000);
  const anew = await metricsOf(rig);
  show('checks started in the next minute', anew('checks_started_total'), '');
  show('slots missed, skipped, shed or without data', lost(anew), '');
});
