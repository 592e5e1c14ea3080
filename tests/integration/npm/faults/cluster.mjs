// Five real nodes in three zones, each in a network namespace of its own.
import {spawn} from 'node:child_process';
import {randomUUID} from 'node:crypto';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';

import {email, password} from '../nodes.mjs';
import {layNetwork, nodeAddress, receiverAddress, run, targetRange} from './network.mjs';

export const clusterPort = 7400;
const zones = {'node-a': 'east', 'node-b': 'east', 'node-c': 'west', 'node-d': 'west', 'node-e': 'north'};

/// Whether `isSo` came true within that time.
export async function within(seconds, isSo) {
  for (const end = Date.now() + seconds * 1000; Date.now() < end; await pause(250)) {
    if (await isSo()) return true;
  }
  return false;
}

class Node {
  #process = null;

  constructor(cluster, name, index) {
    Object.assign(this, {cluster, name, address: nodeAddress(index), data: path.join(cluster.folder, name)});
  }

  /// Does not wait until it is ready: without a majority it never is.
  start(options = []) {
    const log = fs.openSync(`${this.data}.log`, 'a');
    const environment = [`LD_PRELOAD=${this.cluster.hungDisk}`, `HUNG_DISK_FILE=${this.data}.hung`,
                         `STATUSHIVE_ADMIN_EMAIL=${email}`, `STATUSHIVE_ADMIN_PASSWORD=${password}`,
                         `ASAN_OPTIONS=${process.env.ASAN_OPTIONS ?? ''}:verify_asan_link_order=0`];
    const started = spawn('ip', ['netns', 'exec', this.name, 'env', ...environment, this.cluster.program,
                                 '--data-dir', this.data, '--node-name', this.name, '--zone', zones[this.name],
                                 '--http', `${this.address}:8080`, '--cluster', `${this.address}:${clusterPort}`, ...options],
                          {stdio: ['ignore', log, log]});
    fs.closeSync(log);
    this.#process = started.on('exit', (code, signal) => {
      if (this.#process !== started) return;
      this.#process = null;
      this.cluster.crashes.push(`${this.name} ended by itself with ${code ?? signal}`);
    });
  }

  signal(name) {
    this.#process?.kill(name);
  }

  /// Sends the signal, and SIGKILL if the node still runs 20 s later.
  async end(signal = 'SIGKILL') {
    const ending = this.#process;
    this.#process = null;
    if (!ending) return;
    const patience = setTimeout(() => ending.kill('SIGKILL'), 20000);
    ending.kill(signal);
    await once(ending, 'exit');
    clearTimeout(patience);
  }

  setDiskHung(isHung) {
    if (isHung) fs.writeFileSync(`${this.data}.hung`, '');
    else fs.rmSync(`${this.data}.hung`);
  }

  async takeSnapshot() {
    this.signal('SIGSTOP');
    await pause(100);  // Calls that are in the kernel end first.
    await run('cp', ['-a', this.data, `${this.data}.snapshot`]);
    this.signal('SIGCONT');
  }

  async restoreSnapshot() {
    await this.end();
    await fs.promises.rm(this.data, {recursive: true});
    await fs.promises.rename(`${this.data}.snapshot`, this.data);
    this.start();
  }

  /// Answers {status, body}; the status is 0 when no whole answer came in time.
  async ask(method, route, body, {seconds = 5, headers = {}} = {}) {
    try {
      const answer = await fetch(`http://${this.address}:8080${route}`, {
        method, body: JSON.stringify(body), signal: AbortSignal.timeout(seconds * 1000),
        headers: {'Authorization': `Bearer ${this.cluster.token}`, 'Content-Type': 'application/json', ...headers},
      });
      const text = await answer.text();
      return {status: answer.status, body: text.startsWith('{') ? JSON.parse(text) : {text}};
    } catch (error) {
      return {status: 0, body: {error: error.message}};
    }
  }

  /// The body of a successful answer. Repeats the request for a minute while the node is unavailable.
  async api(method, route, body) {
    const headers = method === 'POST' && /^\/api\/(monitors|incidents)$/.test(route) ? {'Idempotency-Key': randomUUID()} : {};
    let answer;
    await within(60, async () => ![0, 503].includes((answer = await this.ask(method, route, body, {headers, seconds: 15})).status));
    if (answer.status < 200 || answer.status > 299) throw new Error(`${this.name}: ${method} ${route}: ${JSON.stringify(answer)}`);
    return answer.body;
  }

  /// All pages of a list.
  async list(name) {
    const all = [];
    for (;;) {
      const page = (await this.api('GET', `/api/${name}?limit=100&offset=${all.length}`))[name];
      if (page.length === 0) return all;
      all.push(...page);
    }
  }

  /// What keeps this node from calling the cluster healthy; null if nothing does.
  async complaint() {
    const [ready, {body}] = await Promise.all([this.ask('GET', '/readyz'), this.ask('GET', '/api/cluster/health')]);
    if (ready.status !== 200) return `${this.name} is not ready: ${JSON.stringify(ready)}`;
    return body.health?.is_healthy ? null : `${this.name} says ${JSON.stringify(body.health?.reasons ?? body)}`;
  }
}

export class Cluster {
  /// A sentence for each node that ended although nobody ended it.
  crashes = [];

  constructor(folder, program) {
    Object.assign(this, {folder, program, hungDisk: path.join(folder, 'hung_disk.so')});
    this.nodes = Object.keys(zones).map((name, index) => new Node(this, name, index));
  }

  async start() {
    await run('gcc', ['-shared', '-fPIC', '-o', this.hungDisk, fileURLToPath(new URL('hung_disk.c', import.meta.url))]);
    await layNetwork(this.nodes.map(({name}) => name));
    const [first, ...others] = this.nodes;
    first.start(['--allow-target', targetRange, '--allow-target', `${receiverAddress}/32`]);
    this.token = (await first.api('POST', '/auth/v1/token?grant_type=password', {email, password})).access_token;
    // A key, because a long run outlasts a login.
    this.token = (await first.api('POST', '/api/api-keys', {name: 'Fault test', scopes: ['admin']})).api_key.token;
    for (const node of others) {
      const {token} = (await first.api('POST', '/api/cluster/join-tokens', {})).join_token;
      node.start(['--join', `${first.address}:${clusterPort}`, '--join-token', token]);
      await node.api('GET', '/readyz');
    }
    const isSpread = async () =>
      (await first.api('GET', '/api/cluster/members')).members.every(({role, shards}) => role !== 'learner' && shards > 0);
    const complaint = await within(120, isSpread) ? await this.awaitHealth(120) : 'not every node has a vote and shards';
    if (complaint) throw new Error(`the cluster did not form: ${complaint}`);
  }

  /// Waits until every node calls the cluster healthy. Answers null, or what is still wrong after that time.
  async awaitHealth(seconds) {
    let complaint;
    await within(seconds, async () => !(complaint = (await Promise.all(this.nodes.map((node) => node.complaint()))).find(Boolean)));
    return complaint ?? null;
  }

  named(name) {
    return this.nodes.find((node) => node.name === name);
  }

  without(...some) {
    return this.nodes.filter((node) => !some.includes(node));
  }

  async leader() {
    return this.named((await this.nodes[0].api('GET', '/api/cluster/status')).cluster.leader);
  }

  end() {
    return Promise.all(this.nodes.map((node) => node.end()));
  }
}
