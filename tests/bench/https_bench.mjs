// HTTPS beside HTTP on one node: CPU for an answer, and what idle and dribbling clients cost others.
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {once} from 'node:events';
import net from 'node:net';
import {setTimeout as pause} from 'node:timers/promises';
import tls from 'node:tls';
import {promisify} from 'node:util';

import {authority, certify} from '../integration/npm/checks/programs.mjs';
import {ask, pairFor, portOf, trustOf} from '../integration/npm/edge/clients.mjs';
import {Rig} from '../integration/npm/rig.mjs';
import {cpuOf, metricsOf, show} from './report.mjs';

await Rig.play(async (rig) => {
  certify(rig, 'root', authority);
  await rig.start(1, pairFor(rig, 'hive'));
  const [node] = rig.nodes;
  const port = portOf(node);
  const {id} = await rig.monitor('Shop', 'push://shop', {interval_seconds: 3600});

  const costs = {http: Infinity, https: Infinity};
  for (const scheme of ['http', 'https', 'http', 'https', 'http', 'https']) {
    const before = cpuOf(node);
    const {stdout} = await promisify(execFile)('wrk', ['-t1', '-c32', '-d3', '-H', `Authorization: Bearer ${rig.token}`, `${scheme}://127.0.0.1:${port}/api/monitors/${id}`]);
    assert.doesNotMatch(stdout, /Non-2xx|Socket errors/);
    costs[scheme] = Math.min(costs[scheme], (cpuOf(node) - before) * 1e6 / /(\d+) requests/.exec(stdout)[1]);
  }
  show('a monitor over HTTP, best of 3', costs.http, 'us CPU');
  show('over kept TLS connections', costs.https, `us CPU, ${(costs.https / costs.http).toFixed(2)} times`);

  const secureContext = tls.createSecureContext({ca: trustOf(rig)});
  const secure = {ca: trustOf(rig), secureContext, servername: 'hive.test'};
  const median = async () => {
    const times = [];
    for (let i = 0; i < 200; await pause(20), ++i) {
      const begun = performance.now();
      assert.equal((await ask(port, '/healthz', secure)).statusCode, 200);
      times.push(performance.now() - begun);
    }
    return times.sort((a, b) => a - b)[100];
  };
  show('a new connection and its answer, median', await median(), 'ms');

  const from = (i) => ({host: '127.0.0.1', port, localAddress: `127.0.1.${1 + i % 100}`});
  const others = [];
  rig.endings.push(() => others.forEach((one) => one.destroy()));
  for (let i = 0; i < 5000; ++i) {
    others.push(tls.connect({...from(i), ...secure}).on('error', () => {}));
    others.at(-1).write('GET /healthz HTTP/1.1\r\nHost: hive.test\r\n\r\n');
    await once(others.at(-1), 'data');
  }
  const dribblers = Array.from({length: 500}, (_, i) => net.connect(from(i)).setNoDelay().on('error', () => {}));
  others.push(...dribblers);
  for (const one of dribblers) one.write(Buffer.from([22, 3, 1, 2, 0]));
  const drip = setInterval(() => dribblers.forEach((one) => one.write('\x01')), 200);
  show('the same beside 5,000 idle and 500 that dribble a handshake', await median(), 'ms');
  show('connections open meanwhile', (await metricsOf(rig))('http_connections{'), '');
  clearInterval(drip);
});
