// Bytes and memory. Times are measured by tests/bench/dashboard_bench.mjs.
import assert from 'node:assert/strict';
import test from 'node:test';

import {Rig} from '../rig.mjs';
import {heapOverADay} from './long_day.mjs';
import {startProxy} from './proxy.mjs';
import {Visit} from './visit.mjs';

test('the first load has less than 80 KB as gzip, and a day of events leaves the heap as it was', () => Rig.play(async (rig) => {
  await rig.start(1);
  const site = await rig.server();
  for (let i = 0; i < 100; ++i) await rig.monitor(`m${i}`, site.url, {interval_seconds: 3600});
  const proxy = await startProxy(rig);
  proxy.intercept = ({headers}) => void (headers['accept-encoding'] = 'gzip');
  const visit = await Visit.begin(rig, {...proxy, language: 'fr'});
  let bytes = 0;
  visit.page.on('response', (answer) => { bytes += Number(answer.headers()['content-length'] ?? 0); });
  await visit.signIn();
  await visit.see(visit.w.noOutages);
  console.log(`first load: ${bytes} bytes`);
  assert(bytes > 30000 && bytes < 80000);

  const [morning, night] = await heapOverADay(rig, proxy, visit);
  console.log(`heap: ${morning} bytes after 8 hours, ${night} after 24`);
  assert(night < morning + 500000);
  await visit.end();
}));
