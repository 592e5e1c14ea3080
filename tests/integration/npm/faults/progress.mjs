// Nodes that answer but cannot work: one from an old snapshot, a copy, and one whose disk hangs.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import {fileURLToPath} from 'node:url';

import {startNode} from '../nodes.mjs';
import {Rig, eventually} from '../rig.mjs';

/// Copies the data directory of a running node, as a snapshot of its volume does.
function snapshot(node, to) {
  process.kill(node.pid, 'SIGSTOP');
  try {
    execFileSync('cp', ['-a', node.data, to]);
  } finally {
    process.kill(node.pid, 'SIGCONT');
  }
}

async function get(rig, node, route) {
  return (await fetch(`${node.base}/api/${route}`, {headers: {Authorization: `Bearer ${rig.token}`}})).json();
}

/// Each heartbeat that the node shows, as "monitor slot".
async function heartbeats(rig, node, monitors) {
  const pages = await Promise.all(monitors.map(({id}) => get(rig, node, `monitors/${id}/heartbeats?limit=100`)));
  return pages.flatMap((page, i) => (page.heartbeats ?? []).map(({slot}) => `${i} ${slot}`));
}

const member = async (rig, name) => (await rig.api('GET', 'cluster/members')).members.find((one) => one.name === name);
const reasons = async (rig) => (await rig.api('GET', 'cluster/health')).health.reasons.join('\n');

/// The environment in which a node's syncs wait while `file` exists.
function diskThatCanHang(rig, file) {
  const library = path.join(rig.folder, 'hung_disk.so');
  execFileSync('gcc', ['-shared', '-fPIC', '-o', library, fileURLToPath(new URL('hung_disk.c', import.meta.url))]);
  return {LD_PRELOAD: library, HUNG_DISK_FILE: file,
          ASAN_OPTIONS: `${process.env.ASAN_OPTIONS ?? ''}:verify_asan_link_order=0`};
}

test('a cluster of three', (t) => Rig.play(async (rig) => {
  const site = await rig.server();
  await rig.start(3);
  const monitors = [];
  for (let i = 0; i < 18; ++i) monitors.push(await rig.monitor(`site ${i}`, `${site.url}/${i}`));
  const hung = path.join(rig.folder, 'hung');
  const environment = diskThatCanHang(rig, hung);

  await t.test('refills a node from a snapshot that is two starts old', async () => {
    const {name, data, cluster} = rig.nodes[2];
    snapshot(rig.nodes[2], `${data}.snapshot`);
    for (let i = 0; i < 2; ++i) await (await rig.kill(name))();
    await rig.api('POST', 'incidents', {title: 'After the snapshot'});
    const shown = await eventually('heartbeats of all monitors', async () => {
      const all = await heartbeats(rig, rig.nodes[0], monitors);
      return all.length >= 3 * monitors.length && all;
    });
    await eventually('that they are copied', async () => {
      const later = await heartbeats(rig, rig.nodes[0], monitors);
      return later.length >= shown.length + 3 * monitors.length;
    });
    await rig.kill(name);
    fs.rmSync(data, {recursive: true});
    fs.renameSync(`${data}.snapshot`, data);
    rig.nodes.push(await startNode(rig.folder, name, [], environment, cluster));
    await eventually('the incident', async () => (await get(rig, rig.nodes[2], 'incidents')).total === 1);
    for (const node of rig.nodes) {
      await eventually(`all heartbeats on ${node.name}`, async () => {
        const has = new Set(await heartbeats(rig, node, monitors));
        return shown.every((one) => has.has(one));
      }, 30);
    }
    await eventually('the warning', () => rig.nodes[2].log().includes('older than this node\'s last start'));
  });

  await t.test('refuses and names a copy of the leader', async () => {
    const {cluster: {leader}} = await rig.api('GET', 'cluster/status');
    const original = rig.nodes.find(({name}) => name === leader);
    const witness = rig.nodes.find((node) => node !== original);
    snapshot(original, path.join(rig.folder, 'copy'));
    // On a slow machine the pause may have cost the original its connections.
    await rig.settled();
    const copy = await startNode(rig.folder, 'copy');
    try {
      await eventually('health', async () => (await reasons(rig)).includes(
          `${leader} runs twice: a copy with the same identity at ${copy.cluster} is refused`));
      assert.equal((await member(rig, leader)).address, original.cluster);
      assert.equal((await fetch(`${copy.base}/readyz`)).status, 503);
      await eventually('the logs', () => [copy, witness].every((node) => node.log().includes('runs twice')));
    } finally {
      await copy.kill();
    }
  });

  await t.test('takes the shards of a node whose disk hangs, until it recovers', async () => {
    const {name, base} = rig.nodes[2];
    await eventually('shards', async () => (await member(rig, name)).shards > 0);
    fs.writeFileSync(hung, '');
    try {
      await eventually('no shards', async () => (await member(rig, name)).shards === 0);
      await eventually('health', async () => (await reasons(rig)).includes(`${name} makes no progress: a write to`));
      const answer = await fetch(`${base}/readyz`);
      assert.equal(answer.status, 503);
      assert.match(await answer.text(), /"stalled"/);
    } finally {
      fs.rmSync(hung);
    }
    await eventually('readiness', async () => (await fetch(`${base}/readyz`)).ok);
  });
}));
