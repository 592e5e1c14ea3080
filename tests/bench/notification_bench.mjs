// From a failing check to the webhook, and how fast a full outbox drains, on one real node.
import {Rig, eventually} from '../integration/npm/rig.mjs';
import {cpuOf, show} from './report.mjs';

await Rig.play(async (rig) => {
  const count = 300;
  const [site, hook] = [await rig.server(), await rig.server()];
  await rig.start(1);
  await rig.channel('webhook', {url: hook.url});
  for (let i = 0; i < count; ++i) await rig.monitor(`/${i}`, `${site.url}/${i}`, {interval_seconds: 10});
  await eventually('first checks', () => site.got.length >= count);
  site.answer = () => [503];
  await eventually('all outages', () => hook.got.length >= count);
  // A lone node looks twice: from the answer that decides.
  const took = hook.got.map(({body, at}) => {
    const {name} = JSON.parse(body).data.subject;
    return at - site.got.findLast((check) => check.url === name && check.at < at).at;
  }).sort((a, b) => a - b);
  show('failing check to webhook, p50', took[count * 0.5], 'ms');
  show('failing check to webhook, p99', took[count * 0.99], 'ms');
});

await Rig.play(async (rig) => {
  const count = 10000;
  const hook = await rig.server(() => [410]);
  await rig.start(1);
  const {id} = await rig.channel('webhook', {url: hook.url});
  await Promise.all(Array.from({length: 20}, async () => {
    for (let i = 0; i < count / 20; ++i) await rig.api('POST', 'incidents', {title: 'Slow'});
  }));
  hook.got.length = 0;
  hook.answer = () => [204];
  const [cpu, begin] = [cpuOf(rig.nodes[0]), performance.now()];
  await rig.api('PUT', `channels/${id}`, {name: 'mended'});
  await eventually('all', () => hook.got.length >= count);
  show('10,000 held messages drain to one channel', count * 1000 / (hook.got.at(-1).at - begin), '/s');
  show('CPU of the node for each', (cpuOf(rig.nodes[0]) - cpu) / count * 1e6, 'us');
});
