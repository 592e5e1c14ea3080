// Rolls a cluster of three from a released version to this one, under load. Started by scripts/upgrade_test.sh.
import assert from 'node:assert/strict';
import {setTimeout as pause} from 'node:timers/promises';

import {startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';

const count = 60;

await Rig.play(async (rig) => {
  await rig.start(3, [], {STATUSHIVE_BIN_DIR: process.env.STATUSHIVE_RELEASED_BIN_DIR});
  const failing = new Set();
  const site = await rig.server(({url}) => [failing.has(url) ? 500 : 200]);
  const sink = await rig.server();
  const monitors = [];
  for (let i = 0; i < count; ++i) monitors.push(await rig.monitor(`m${i}`, `${site.url}/${i}`));
  const listed = async () => (await rig.api('GET', 'monitors?limit=100')).monitors;
  const awaitStates = () => eventually('the true states', async () =>
    (await listed()).every(({url, state}) => state === (failing.has(new URL(url).pathname) ? 'down' : 'up')));
  await awaitStates();

  // As a client behind a balancer: to any node, and again under the same key until one has said yes.
  const acknowledged = [];
  let isOver = false;
  const writing = (async () => {
    for (let tries = 0; !isOver || tries > 0; await pause(20)) {
      const name = `w${acknowledged.length}`;
      const answer = await fetch(`${rig.nodes[(acknowledged.length + tries++) % 3].base}/api/incidents`, {
        method: 'POST', body: JSON.stringify({title: name}),
        headers: {'Authorization': `Bearer ${rig.token}`, 'Idempotency-Key': name},
      }).then((one) => one.json()).catch(() => ({}));
      assert(tries < 1000, JSON.stringify(answer));
      if (answer.incident) tries = acknowledged.push(name) * 0;
    }
  })();

  const from = Math.ceil(Date.now() / 1000);
  const roll = async (duringStop) => {
    for (const [i, node] of [...rig.nodes].entries()) {
      duringStop(i);
      await node.stop();
      rig.nodes[i] = await startNode(rig.folder, node.name, [], {}, node.cluster);
      await rig.settled();
      await awaitStates();
      console.log(`${node.name} is back; feature level ${(await rig.api('GET', 'cluster/status')).cluster.feature_level}`);
    }
  };
  const fail = (first) => (i) => [0, 1, 2].forEach((more) => failing.add(`/${first + 3 * i + more}`));
  await roll(fail(0));

  // A version without notifications has only incidents to lose. So once more, with a channel.
  await eventually('the new level', async () => (await rig.ask('POST', 'channels', {name: 'Desk', type: 'webhook', settings: {url: sink.url}})).ok);
  await roll(fail(9));
  const outages = [...failing].map((path) => `m${path.slice(1)}`).sort();
  failing.clear();
  await awaitStates();
  isOver = true;
  await writing;
  const until = Math.floor(Date.now() / 1000);
  await eventually('all messages', async () => (await rig.api('GET', 'notifications?state=waiting')).total === 0);
  await pause(3000);

  let missed = 0;
  for (const {id} of monitors) {
    const {heartbeats} = await rig.api('GET', `monitors/${id}/heartbeats?limit=1000`);
    const seconds = new Set(heartbeats.map(({slot}) => Math.floor(Date.parse(slot) / 1000)));
    for (let second = from; second < until; ++second) missed += !seconds.has(second);
  }
  const incidents = [];
  for (let page; page?.length !== 0; incidents.push(...page)) page = (await rig.api('GET', `incidents?limit=100&offset=${incidents.length}`)).incidents;
  const written = incidents.map(({title}) => title).filter((title) => /^w\d/.test(title));
  console.log(`${count * (until - from)} checks, ${missed} missed; ${acknowledged.length} writes, ${written.length} there; ${outages.length} outages`);
  assert.equal(missed, 0);
  assert.deepEqual(written.sort(), acknowledged.sort());
  assert.deepEqual(incidents.flatMap(({title}) => /\bm\d+/.exec(title) ?? []).sort(), outages);
  const stories = {};
  for (const {type, data} of sink.got.map(({body}) => JSON.parse(body))) {
    if (type.startsWith('monitor.')) (stories[data.subject.name] ??= []).push(type);
  }
  assert.deepEqual(stories, Object.fromEntries(outages.map((name) => [name, ['monitor.down', 'monitor.up']])));
  console.log('each outage has one incident, and was told once, as was its end');
});
