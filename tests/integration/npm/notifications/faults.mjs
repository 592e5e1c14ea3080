// kill -9. STATUSHIVE_FAULT_ROUNDS and STATUSHIVE_FAULT_MONITORS make the storm larger.
import assert from 'node:assert/strict';
import test from 'node:test';

import {Rig, eventually} from '../rig.mjs';

const rounds = Number(process.env.STATUSHIVE_FAULT_ROUNDS ?? 1);
const monitors = Number(process.env.STATUSHIVE_FAULT_MONITORS ?? 40);

/// The events without their repeats, which must have the same bytes.
function distinct(hook) {
  const bodies = new Map();
  for (const {headers: {'webhook-id': key}, body} of hook.got) {
    assert.equal(bodies.get(key) ?? body, body);
    bodies.set(key, body);
  }
  return [...bodies.values()].map((body) => JSON.parse(body));
}

test('what was sent, claimed or neither at a kill is delivered', () => Rig.play(async (rig) => {
  const hook = await rig.server(() => null);
  await rig.start(1);
  await rig.channel('webhook', {url: hook.url});
  // Four hang at the provider, the next are claimed, and a lane claims no more than it can use.
  for (let i = 0; i < 110; ++i) await rig.api('POST', 'incidents', {title: `Incident ${i}`});
  await eventually('four requests', () => hook.got.length >= 4);
  const startAgain = await rig.kill('node-0');
  const unrecorded = hook.got.length;
  hook.answer = () => [200];
  await startAgain();
  await eventually('all', async () => (await rig.api('GET', 'notifications?state=waiting')).total === 0);
  assert.equal(distinct(hook).length, 110);
  assert.equal(hook.got.length, 110 + unrecorded);
}));

test('after a storm with the leader killed, all believe the truth', () => Rig.play(async (rig) => {
  await rig.start(3);
  // So many that the leader nearly always sends for one.
  const hooks = [];
  for (let i = 0; i < 5; ++i) {
    hooks.push(await rig.server());
    await rig.channel('webhook', {url: hooks[i].url});
  }
  for (let round = 0; round < rounds; ++round) {
    let isDown = () => false;
    const site = await rig.server(({url}) => [isDown(Number(url.slice(1))) ? 503 : 200]);
    const all = [];
    for (let i = 0; i < monitors; ++i) {
      all.push(await rig.monitor(`site ${i}`, `${site.url}/${i}`, {interval_seconds: 2}));
    }
    const believed = async (story) => {
      await eventually(`round ${round}: ${story(1)}`, () => hooks.every((hook) => {
        const stories = {};
        for (const {type, data: {subject: {id}}} of distinct(hook)) {
          (stories[id] ??= []).push(type.replace('monitor.', ''));
        }
        return all.every(({id}, i) => stories[id]?.join(' ') === story(i));
      }), 90);
    };
    const {cluster: {leader}} = await rig.api('GET', 'cluster/status');
    const killAt = 1 + Math.floor(Math.random() * monitors);
    console.log(`round ${round}: ${leader} dies at message ${killAt}`);
    for (const hook of hooks) hook.got.length = 0;
    isDown = () => true;
    await eventually('the storm', () => hooks[0].got.length >= killAt);
    const startAgain = await rig.kill(leader);
    await believed(() => 'down');
    isDown = (i) => i % 2 === 0;
    await startAgain();
    await believed((i) => isDown(i) ? 'down' : 'down up');
    await rig.settled();
    for (const {id} of all) await rig.api('DELETE', `monitors/${id}`);
    await believed((i) => isDown(i) ? 'down unwatched' : 'down up');
  }
}));
