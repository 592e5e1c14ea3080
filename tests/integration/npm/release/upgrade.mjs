// Rolls a cluster of three from a released version to this one, under load. Started by scripts/upgrade_test.sh.
import assert from 'node:assert/strict';
import {setTimeout as pause} from 'node:timers/promises';

import {startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {expectIdenticalState} from './state.mjs';

const count = 60;
const levelOf = async (rig) => (await rig.api('GET', 'cluster/status')).cluster.feature_level;

let newLevel;
await Rig.play(async (rig) => {
  await rig.start(1);
  newLevel = await levelOf(rig);
});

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
  const releasedLevel = await levelOf(rig);

  // Besides the receiver that is judged, one that gets summaries and one that fails at times: old and new nodes must
  // also write the same rows for storms and retries.
  const phone = await rig.server(() => [200, '{}']);
  const tried = new Set();
  const shaky = await rig.server(({headers: {'webhook-id': key}}) => [!tried.has(key) && tried.add(key).size % 8 === 1 ? 503 : 200]);
  const addChannels = async () => {
    const answer = await rig.ask('POST', 'channels', {name: 'Desk', type: 'webhook', settings: {url: sink.url}});
    if (!answer.ok) return false;
    await rig.api('POST', 'notification-rules', {name: 'All', channel_ids: [(await answer.json()).channel.id]});
    // These two are too slow for the writer's incidents.
    const others = [await rig.channel('ntfy', {server: phone.url, topic: 'upgrade-test'}), await rig.channel('webhook', {url: shaky.url})];
    const idsOf = (all) => all.map(({id}) => id);
    await rig.api('POST', 'notification-rules', {name: 'Monitors', monitor_ids: idsOf(monitors), channel_ids: idsOf(others)});
    return true;
  };
  const releasedHasChannels = releasedLevel >= 5;
  if (releasedHasChannels) assert(await addChannels());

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
      await duringStop(i);
      console.log(`${new Date().toISOString()} ${node.name} stops`);
      await node.stop();
      rig.nodes[i] = await startNode(rig.folder, node.name, [], {}, node.cluster);
      await rig.settled();
      await awaitStates();
      console.log(`${new Date().toISOString()} ${node.name} is back; feature level ${await levelOf(rig)}`);
    }
  };
  const fail = (first) => (i) => [0, 1, 2].forEach((more) => failing.add(`/${first + 3 * i + more}`));
  const namesOf = (paths) => [...paths].map((path) => `m${path.slice(1)}`).sort();
  const awaitReports = () => eventually('a message about each outage', () =>
    namesOf(failing).every((name) => sink.got.some(({body}) => JSON.parse(body).data.subject.name === name)));

  // These begin under the released version. One ends as each node stops, so also among mixed versions.
  const early = ['/18', '/19', '/20'];
  for (const path of early) failing.add(path);
  await awaitStates();
  if (releasedHasChannels) await awaitReports();
  await roll(async (i) => {
    assert.equal(await levelOf(rig), releasedLevel, 'the level rose while a node of the released version was left');
    failing.delete(early[i]);
    fail(0)(i);
  });
  await eventually(`feature level ${newLevel}`, async () => await levelOf(rig) === newLevel);

  // Once more at the new level. A released version without notifications gets its channels only now.
  if (!releasedHasChannels) await eventually('the channels', addChannels);
  await roll(fail(9));
  const outages = namesOf([...failing, ...early]);
  const reported = releasedHasChannels ? outages : namesOf(failing);
  failing.clear();
  await awaitStates();
  isOver = true;
  await writing;
  const until = Math.floor(Date.now() / 1000);
  await eventually('all messages', async () => (await rig.api('GET', 'notifications?state=waiting')).total === 0);
  await pause(3000);

  const missedBySecond = new Map();
  for (const {id} of monitors) {
    const {heartbeats} = await rig.api('GET', `monitors/${id}/heartbeats?limit=1000`);
    const seconds = new Set(heartbeats.map(({slot}) => Math.floor(Date.parse(slot) / 1000)));
    for (let second = from; second < until; ++second) {
      if (!seconds.has(second)) missedBySecond.set(second, (missedBySecond.get(second) ?? 0) + 1);
    }
  }
  const missed = [...missedBySecond.values()].reduce((sum, some) => sum + some, 0);
  const incidents = [];
  for (let page; page?.length !== 0; incidents.push(...page)) page = (await rig.api('GET', `incidents?limit=100&offset=${incidents.length}`)).incidents;
  const written = incidents.map(({title}) => title).filter((title) => /^w\d/.test(title));
  console.log(`${count * (until - from)} checks, ${missed} missed; ${acknowledged.length} writes, ${written.length} there; ${outages.length} outages`);
  assert.deepEqual(written.sort(), acknowledged.sort());
  assert.deepEqual(incidents.flatMap(({title}) => /\bm\d+/.exec(title) ?? []).sort(), outages);
  const stories = {};
  for (const {type, data} of sink.got.map(({body}) => JSON.parse(body))) {
    if (type.startsWith('monitor.')) (stories[data.subject.name] ??= []).push(type);
  }
  assert.deepEqual(stories, Object.fromEntries(reported.map((name) => [name, ['monitor.down', 'monitor.up']])));
  console.log('each outage has one incident, and its start and its end were each reported once');
  const {index, rows} = await expectIdenticalState(rig);
  console.log(`all nodes have the same ${rows} rows at entry ${index}`);
  // Last, because a busy machine can cause it, and it should not hide the results above.
  const gaps = [...missedBySecond].sort(([a], [b]) => a - b).map(([second, some]) => `${new Date(second * 1000).toISOString()}: ${some}`);
  assert.equal(missed, 0, `checks were missed at\n${gaps.join('\n')}`);
});
