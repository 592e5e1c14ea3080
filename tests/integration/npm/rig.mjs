// Real nodes, and servers on loopback that play their targets and providers. Needs no package.
import assert from 'node:assert/strict';
import {once} from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';

import {email, password, startNode} from './nodes.mjs';

/// What `look` answers as soon as that is something.
export async function eventually(what, look, seconds = 60) {
  for (const end = Date.now() + seconds * 1000; Date.now() < end; await pause(50)) {
    const found = await look();
    if (found) return found;
  }
  throw new Error(`not within ${seconds} s: ${what}`);
}

export class Rig {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'statushive-rig-'));
  nodes = [];
  endings = [];

  /// Runs the scene, and ends all that it started.
  static async play(scene) {
    const rig = new Rig();
    try {
      await scene(rig);
      for (const node of rig.nodes) await node.stop();
    } catch (error) {
      for (const node of rig.nodes) console.error(`${node.name}:\n${node.log().slice(-2000)}`);
      throw error;
    } finally {
      for (const node of rig.nodes) await node.kill();
      for (const end of rig.endings) await end();
      fs.rmSync(rig.folder, {recursive: true, force: true});
    }
  }

  async start(count, options = [], environment = {}) {
    for (let i = 0; i < count; ++i) {
      const own = i === 0 ? ['--allow-target', '127.0.0.0/8'] :
          ['--join', this.nodes[0].cluster, '--join-token',
           (await this.api('POST', 'cluster/join-tokens', {})).join_token.token];
      this.nodes.push(await startNode(this.folder, `node-${i}`, [...own, ...options], environment));
      this.token ??= (await this.api('POST', '../auth/v1/token?grant_type=password',
                                     {email, password})).access_token;
    }
    if (count > 1) await this.settled();
  }

  async settled() {
    await eventually('a healthy cluster in which all have shards', async () => {
      const {members} = await this.api('GET', 'cluster/members');
      return members.every((one) => one.shards > 0) &&
             (await this.api('GET', 'cluster/health')).health.is_healthy;
    }, 120);
  }

  /// Answers what starts it again.
  async kill(name) {
    const [node] = this.nodes.splice(this.nodes.findIndex((one) => one.name === name), 1);
    await node.kill();
    return async () => { this.nodes.push(await node.again()); };
  }

  ask(method, route, body) {
    return fetch(`${this.nodes[0].base}/api/${route}`, {
      method, body: JSON.stringify(body),
      headers: {'Authorization': `Bearer ${this.token}`, 'Content-Type': 'application/json'},
    });
  }

  async api(method, route, body) {
    const answer = await this.ask(method, route, body);
    const text = await answer.text();
    assert(answer.ok, `${method} ${route}: ${text}`);
    return JSON.parse(text);
  }

  async channel(type, settings, more = {}) {
    return (await this.api('POST', 'channels', {name: type, type, settings, ...more})).channel;
  }

  /// The test's attempt.
  async test(channel, settings) {
    const {notification} = await this.api('POST', `channels/${channel.id}/test`, {settings});
    return notification.attempts[0];
  }

  async monitor(name, url, more = {}) {
    return (await this.api('POST', 'monitors', {name, url, interval_seconds: 1, ...more})).monitor;
  }

  /// Keeps what it `got`. `answer(request)` gives [status, body, headers], or nothing for silence.
  async server(answer = () => [200], listener = http.createServer(), port = 0) {
    const server = {got: [], answer};
    listener.on('request', (request, response) => {
      let body = '';
      request.setEncoding('utf8').on('data', (part) => { body += part; }).on('end', () => {
        const {method, url, headers} = request;
        server.got.push({method, url, headers, body, at: performance.now()});
        const [status, text, fields] = server.answer(server.got.at(-1), response) ?? [];
        if (status) response.writeHead(status, fields).end(text);
      });
    });
    await once(listener.listen({host: '127.0.0.1', port, backlog: 4096}), 'listening');
    this.endings.push(() => listener.close().closeAllConnections());
    return Object.assign(server, {url: `http://127.0.0.1:${listener.address().port}`});
  }
}
