// Clusters that form by --peers and a secret, and find together again after lost disks and new addresses.
import assert from 'node:assert/strict';
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import {describe, test} from 'node:test';
import {setTimeout as pause} from 'node:timers/promises';
import tls from 'node:tls';

import {authority, certify} from '../checks/programs.mjs';
import {ask, pairFor, trustOf} from '../edge/clients.mjs';
import {ctl, freePort} from '../nodes.mjs';
import {Rig, eventually} from '../rig.mjs';

const program = path.join(process.env.STATUSHIVE_BIN_DIR ?? '.', 'statushived');
const secret = 'a-cluster-secret-that-is-long-enough';
const otherSecret = 'another-secret-that-is-also-long-enough';

/// A node that need not become ready. Its name is the loopback address that finds its entry in --peers.
class Node {
  static async at(rig, host) {
    const node = Object.assign(new Node(), {name: host, log: '', http: await freePort()});
    node.address = `${host}:${await freePort()}`;
    node.data = path.join(rig.folder, String(node.http));
    rig.endings.push(async () => {
      await node.kill();
      assert.doesNotMatch(node.log, /Sanitizer|runtime error:|long-enough/);
    });
    return node;
  }

  start(options, key = secret) {
    this.process?.kill('SIGKILL');  // Left by a test that has failed.
    this.process = spawn(program, ['--data-dir', this.data, '--http', `127.0.0.1:${this.http}`, '--node-name', this.name, ...options],
                         {env: {...process.env, STATUSHIVE_CLUSTER_SECRET: key}, stdio: ['ignore', 'ignore', 'pipe']});
    this.process.stderr.on('data', (text) => { this.log += text; });
    this.ended = once(this.process, 'close').then(([code, signal]) => code ?? signal);
  }

  async kill(signal = 'SIGKILL') {
    this.process?.kill(signal);
    return this.ended;
  }

  async wipe() {
    await this.kill();
    fs.rmSync(this.data, {recursive: true});
  }

  /// A request that comes just as a node stops waiting and begins to serve may get no answer.
  fetch(route, options = {}) {
    return fetch(`http://127.0.0.1:${this.http}${route}`, {...options, signal: AbortSignal.timeout(10000)});
  }

  /// Status and body in one line; empty while nothing listens.
  probe(route) {
    return this.fetch(route).then(async (answer) => `${answer.status} ${await answer.text()}`).catch(() => '');
  }

  async says(pattern) {
    let last;
    await eventually(String(pattern), async () => pattern.test(last = await this.probe('/readyz')))
        .catch((error) => assert.fail(`${error.message}; /readyz says ${last}\n${this.log.slice(-2000)}`));
  }

  logs(pattern) {
    return eventually(`${pattern} in the log`, () => pattern.test(this.log));
  }

  /// As the first administrator; an empty object while the node cannot answer.
  async api(route, body) {
    try {
      const {token} = JSON.parse(fs.readFileSync(path.join(this.data, 'local.json')));
      const answer = await this.fetch(`/api/${route}`, {
        method: body ? 'POST' : 'GET', body: JSON.stringify(body),
        headers: {'Authorization': `Bearer ${token}`, 'Content-Type': 'application/json'},
      });
      return await answer.json();
    } catch {
      return {};
    }
  }
}

async function nodesAt(rig, count) {
  const nodes = [];
  for (let i = 1; i <= count; ++i) nodes.push(await Node.at(rig, `127.0.1.${i}`));
  return nodes;
}

const peers = (nodes) => ['--peers', nodes.map((node) => node.address).join()];

/// Waits until each node sees a healthy cluster of exactly these voters, and answers their ids.
async function oneCluster(nodes) {
  const wanted = nodes.map((node) => node.address).sort().join();
  let last;
  for (const node of nodes) {
    await eventually(`one healthy cluster at ${node.name}`, async () => {
      last = {...await node.api('cluster/members'), ...await node.api('cluster/health')};
      return last.health?.is_healthy && last.members?.map((one) => one.address).sort().join() === wanted &&
             last.members.every((one) => one.role !== 'learner');
    }, 120).catch((error) => assert.fail(`${error.message}: ${JSON.stringify(last)}\n${node.log.slice(-2000)}`));
  }
  return last.members.map((one) => one.id);
}

/// Passes all that is said on to `to`, in a TLS connection of its own.
async function relay(rig, node, to) {
  const chain = certify(rig, 'relay', {});
  const [host, port] = to.address.split(':');
  const ALPNProtocols = ['statushive-join'];
  const server = tls.createServer({cert: fs.readFileSync(chain), key: fs.readFileSync(chain.replace(/crt$/, 'key')), ALPNProtocols}, (near) => {
    const far = tls.connect({host, port: Number(port), ALPNProtocols, rejectUnauthorized: false});
    near.on('error', () => far.destroy()).pipe(far.on('error', () => near.destroy())).pipe(near);
  });
  await once(server.listen(Number(node.address.split(':')[1]), node.name), 'listening');
  rig.endings.push(() => server.close());
}

describe('peers', {concurrency: 3}, () => {
  test('three nodes with the same options', (t) => Rig.play(async (rig) => {
    const [a, b, c, d] = await nodesAt(rig, 4);
    const three = peers([a, b, c]);
    let ids;

    await t.test('wait for each other, say so, and survive SIGHUP', async () => {
      c.start(three);
      a.start(three, `${secret}\n`);
      await a.says(new RegExp(`^503 .*cluster yet: ${b.address} does not answer.*not_joined`));
      assert.equal(await a.probe('/healthz'), '200 {"status":"ok"}');
      assert.match((await ctl(a, ['health', '--local'])).errors, /does not answer/);
      a.process.kill('SIGHUP');
      await a.logs(/SIGHUP/);
      assert.equal(await c.kill('SIGTERM'), 0);
    });

    await t.test('form one cluster, also if they are killed while they found and join', async () => {
      c.start(three);
      b.start(three);
      await a.logs(/founds the cluster/);
      await a.kill();
      a.start(three);
      await b.logs(/has joined the cluster/);
      await b.kill();
      b.start(three);
      ids = await oneCluster([a, b, c]);
      await a.says(/^200 {"status":"ready"}$/);
      assert((await a.api('incidents', {title: 'Kept'})).incident);
    });

    await t.test('a wiped founder founds nothing while the others are down, and then replaces its old self', async () => {
      await Promise.all([a.wipe(), b.kill(), c.kill()]);
      a.start(three);
      await a.says(/^503 .*does not answer.*does not answer/);
      await pause(1000);
      assert(!fs.existsSync(path.join(a.data, 'node.json')));
      b.start(three);
      c.start(three);
      const now = await oneCluster([a, b, c]);
      assert.equal(now.filter((id) => ids.includes(id)).length, 2);
      assert.equal((await a.api('incidents')).total, 1);
    });

    await t.test('a node with the address of a member replaces it only if it answers there', async () => {
      const copy = [...three, '--cluster', c.address, '--cluster-listen', d.address];
      d.start(copy);
      await d.says(/^503 .*it is up/);
      await c.kill();
      await d.says(/^503 .*the new node does not answer there/);
      await d.wipe();
      c.start(three);
    });

    await t.test('a fourth with a longer list joins, and the others warn but stay ready', async () => {
      d.start(peers([a, b, c, d]));
      await oneCluster([a, b, c, d]);
      await a.says(/^200 .*"warning":"the peer list differs/);
      await a.logs(new RegExp(`${d.address} has the cluster secret, but its peer list differs`));
      assert.match((await ctl(a, ['health', '--local'])).output, /^ready\nwarning: the peer list differs/);
    });
  }));

  test('a cluster that was made with tokens', (t) => Rig.play(async (rig) => {
    const nodes = await nodesAt(rig, 3);
    const [a, b, c] = nodes;
    const move = async (network, some = nodes) => {
      await Promise.all(some.map((node) => node.kill()));
      for (const node of some) node.address = node.address.replace(/^127\.0\.\d+/, network);
    };
    a.start(['--cluster', a.address], '');
    for (const node of [b, c]) {
      const {token} = await eventually('a token', async () => (await a.api('cluster/join-tokens', {})).join_token);
      node.start(['--cluster', node.address, '--join', a.address, '--join-token', token], '');
    }
    await oneCluster(nodes);

    await t.test('finds together by --join after all addresses have changed', async () => {
      await move('127.0.2');
      for (const node of nodes) node.start(['--cluster', node.address, ...node === a ? [] : ['--join', a.address]], '');
      await oneCluster(nodes);
    });

    await t.test('names a first node that has founded a second cluster, as that node does', async () => {
      await a.wipe();
      a.start(['--cluster', a.address], '');
      const reasons = async (node) => (await node.api('cluster/health')).health?.reasons.join() ?? '';
      await eventually('the reason at the others', async () => /a node of another cluster.*answers there/.test(await reasons(b)));
      await eventually('the reason at the node', async () => /members of another cluster expect/.test(await reasons(a)));
      await a.says(/^200 .*"warning":"a peer is a member of another cluster/);
    });

    await t.test('takes --peers and a secret later, at new addresses, and then lets a wiped node in', async () => {
      await a.wipe();
      await move('127.0.3', [b, c]);
      for (const node of nodes) node.start(['--cluster', node.address, ...peers(nodes)]);
      await oneCluster(nodes);
    });

    await t.test('changes its secret one node at a time', async () => {
      await c.wipe();
      c.start(['--cluster', c.address, ...peers(nodes)], otherSecret);
      await c.says(/^503 .*has a different cluster secret/);
      await a.says(/^200 .*"warning":".*the cluster secret differs/);
      await b.kill();
      b.start(['--cluster', b.address, ...peers(nodes)], otherSecret);
      await oneCluster(nodes);
    });
  }));

  test('a single node', (t) => Rig.play(async (rig) => {
    const [a, b, c] = await nodesAt(rig, 3);
    certify(rig, 'root', authority);

    await t.test('names a short secret, founds nothing, and reloads its certificate while it waits', async () => {
      a.start([...peers([a]), ...pairFor(rig, 'hive')], 'short');
      await a.says(/^503 .*secret is too short/);
      await a.logs(/at least 32 characters/);
      const serial = async () => (await ask(a.http, '/healthz', {ca: trustOf(rig), servername: 'hive.test'})).certificate.fingerprint256;
      const before = await serial();
      pairFor(rig, 'hive');
      a.process.kill('SIGHUP');
      await eventually('the new certificate', async () => await serial() !== before);
      await a.kill();
    });

    await t.test('founds at once with a list of one, on a new volume and with a secret that it has written', async () => {
      const file = path.join(rig.folder, 'secret');
      const write = () => execFileSync(program, ['--write-cluster-secret', file]) + fs.readFileSync(file, 'utf8');
      assert.match(write(), /^[\w-]{43}\n$/);
      assert.equal(write(), write());
      assert.equal(fs.statSync(file).mode & 0o777, 0o600);
      fs.mkdirSync(path.join(a.data, 'lost+found'));
      a.start([...peers([a]), ...pairFor(rig, 'hive')], write());
      await oneCluster([a]);
      a.process.kill('SIGHUP');
      await a.logs(/HTTPS has new certificates/);
      assert.equal(await a.kill('SIGTERM'), 0);
    });

    await t.test('admits nobody through a relay', async () => {
      a.start(peers([a]));
      await a.says(/^200/);
      await relay(rig, c, a);
      b.start(['--cluster', b.address, '--join', c.address]);
      await b.says(/^503 .*has a different cluster secret/);
      await a.says(/^200 .*the cluster secret differs/);
      await b.kill();
      b.start(['--cluster', b.address, '--join', a.address]);
      await oneCluster([a, b]);
      await Promise.all([a.wipe(), b.wipe()]);
    });

    await t.test('starts before its name resolves, and survives SIGHUP without HTTPS', async () => {
      a.start(['--cluster', a.address.replace(a.name, 'unknown.invalid')]);
      await a.says(/^200/);
      a.process.kill('SIGHUP');
      await eventually('the second reload', () => a.log.split('SIGHUP').length > 3);
      assert.equal(await a.kill('SIGTERM'), 0);
    });

    await t.test('advertises an address that a router maps to it', async () => {
      a.start(['--cluster', '192.0.2.10:7400']);
      assert.equal(await a.ended, 1);
      assert.match(a.log, /NAT.*--cluster-listen 0\.0\.0\.0:7400/);
      a.start(['--cluster', '192.0.2.10:7400', '--cluster-listen', a.address]);
      await oneCluster([Object.assign(Object.create(a), {address: '192.0.2.10:7400'})]);
      const socket = net.connect(Number(a.address.split(':')[1]), a.name);
      await once(socket, 'connect');
      socket.destroy();
    });
  }));
});
