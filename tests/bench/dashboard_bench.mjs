// The dashboard with 10,000 monitors, on one real node and in a real browser.
import {setTimeout as pause} from 'node:timers/promises';

import {heapOverADay} from '../integration/npm/dashboard/long_day.mjs';
import {startProxy} from '../integration/npm/dashboard/proxy.mjs';
import {Visit} from '../integration/npm/dashboard/visit.mjs';
import {Rig, eventually} from '../integration/npm/rig.mjs';
import {cpuOf, createAll, show} from './report.mjs';

const count = 10000;
const services = ['Checkout', 'Search', 'Login', 'Images', 'Billing', 'Mail', 'Reports'];

/// In the page: notes when the first row was painted, and how long each key took to be.
function stopwatch() {
  const {document, MutationObserver, requestAnimationFrame} = globalThis;
  const afterPaint = (note) => requestAnimationFrame(() => setTimeout(() => note(performance.now())));
  const times = globalThis.times = {keys: []};
  new MutationObserver((_, observer) => {
    if (!document.querySelector('[role=row][data-row]')) return;
    observer.disconnect();
    afterPaint((now) => {
      times.list = now - performance.getEntriesByType('resource').find(({name}) => name.includes('api/overview')).responseEnd;
    });
  }).observe(document, {childList: true, subtree: true});
  document.addEventListener('input', ({timeStamp}) => afterPaint((now) => times.keys.push(now - timeStamp)));
}

await Rig.play(async (rig) => {
  await rig.start(1);
  const site = await rig.server();
  await createAll(rig, count, (i) => {
    const service = services[i % services.length];
    return {name: `${service} ${i}`, url: `${site.url}/${service}/${i}`, interval_seconds: 3600, tags: [service]};
  });
  await eventually('first checks', () => site.got.length >= count);
  await eventually('a node at rest', async () => {
    const before = cpuOf(rig.nodes[0]);
    await pause(1000);
    return cpuOf(rig.nodes[0]) - before < 0.025;
  });
  for (const [name, rounds] of [['first', 1], ['later', 20]]) {
    const before = cpuOf(rig.nodes[0]);
    for (let i = 0; i < rounds; ++i) await rig.api('GET', 'overview');
    show(`overview, ${name}`, (cpuOf(rig.nodes[0]) - before) * 1000 / rounds, 'ms CPU');
  }
  show('overview as gzip', (await rig.ask('GET', 'overview')).headers.get('content-length') / 1000, 'KB');

  const proxy = await startProxy(rig);
  const visit = await Visit.begin(rig, proxy);
  const {page} = visit;
  await visit.signIn();
  await page.addInitScript(stopwatch);
  const painted = [];
  for (let i = 0; i < 5; ++i) {
    await visit.open('/monitors');
    painted.push(await eventually('the list', () => page.evaluate('times.list')));
  }
  show('from its arrival to the painted list, worst of 5', Math.max(...painted), 'ms');
  await page.getByRole('searchbox').pressSequentially('checkout 42', {delay: 150});
  show('a key of a search, worst of 11', Math.max(...await page.evaluate('times.keys')), 'ms');

  await visit.open('/');
  await visit.see(visit.w.noOutages);
  const [morning, night] = await heapOverADay(rig, proxy, visit);
  show('heap after 8 hours of events', morning / 1e6, 'MB');
  show('heap after 24', night / 1e6, 'MB');
  await visit.end();
});
