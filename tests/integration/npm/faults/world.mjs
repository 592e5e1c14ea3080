// What the cluster watches and whom it alerts: sites, jobs that push, and a webhook's receiver.
import {once} from 'node:events';
import http from 'node:http';
import {setTimeout as pause} from 'node:timers/promises';

import {intervalMs, timeoutMs} from './checker.mjs';
import {receiverAddress, targetAddress} from './network.mjs';

export const waysToFail = {
  status: (response) => response.writeHead(503).end(),
  close: (response) => response.destroy(),
  silence: () => {},
};

export class World {
  /// By name: {name, id, isJob, outage}. Only a site that fails on schedule has an outage: {fault, how, from, until}.
  targets = new Map();
  /// What the receiver got: {key, event, at, from}.
  messages = [];
  pushes = {sent: 0, accepted: 0};
  /// Whether a site answers 503 to a node although no schedule says so.
  failsUnplanned = () => false;
  /// Whether the receiver accepts a message and forgets it.
  drops = () => false;
  #timers = [];

  constructor(cluster) {
    this.cluster = cluster;
  }

  async start() {
    const sites = http.createServer((request, response) => this.#answerCheck(request, response));
    const receiver = http.createServer((request, response) => this.#receive(request, response));
    // All addresses of the outer namespace.
    await once(sites.listen({host: '0.0.0.0', port: 80, backlog: 4096}), 'listening');
    await once(receiver.listen({host: receiverAddress, port: 9000}), 'listening');
    await this.#api('POST', '/api/channels', {name: 'Desk', type: 'webhook', settings: {url: `http://${receiverAddress}:9000/`}});
  }

  async addSite(name) {
    const site = {name};
    const url = `http://${targetAddress(this.targets.size)}/${name}`;
    this.targets.set(name, site);
    site.id = (await this.#api('POST', '/api/monitors', {name, url, interval_seconds: intervalMs / 1000, timeout_ms: timeoutMs})).monitor.id;
    return site;
  }

  /// A job that is due every 2 s and has 8 s of grace. It pushes every second, to each node in turn.
  async addJob(name) {
    const {monitor: {id}} = await this.#api('POST', '/api/monitors', {
      name, url: `push://${name}`, interval_seconds: intervalMs / 1000, period_seconds: 2, grace_seconds: 8});
    const [route] = /\/api\/push\/[\w-]+/.exec((await this.#api('GET', `/api/monitors/${id}/push`)).url);
    let turn = this.targets.set(name, {name, id, isJob: true}).size;
    this.#timers.push(setInterval(async () => {
      ++this.pushes.sent;
      const {status} = await this.cluster.nodes[turn++ % this.cluster.nodes.length].ask('GET', route);
      if (status === 200) ++this.pushes.accepted;
    }, 1000));
  }

  /// Lets the site fail from now until the returned function is called.
  beginOutage(site, fault, how) {
    site.outage = {fault, how, from: Date.now(), until: null};
    return () => { site.outage.until = Date.now(); };
  }

  async playOutage(site, fault, {how, afterMs, lengthMs}) {
    await pause(afterMs);
    const end = this.beginOutage(site, fault, how);
    await pause(lengthMs);
    end();
  }

  findMessage(type, {id}) {
    return this.messages.find(({event}) => event.type === type && event.data.subject?.id === id);
  }

  stopJobs() {
    this.#timers.forEach(clearInterval);
  }

  #api(...request) {
    return this.cluster.nodes[0].api(...request);
  }

  #answerCheck(request, response) {
    const site = this.targets.get(request.url.slice(1));
    if (site?.outage?.until === null) waysToFail[site.outage.how](response);
    else response.writeHead(!site || this.failsUnplanned(site, request.socket.remoteAddress) ? 503 : 200).end();
  }

  #receive(request, response) {
    const from = request.socket.remoteAddress;
    let body = '';
    request.setEncoding('utf8').on('data', (part) => { body += part; }).on('end', () => {
      const message = {key: request.headers['webhook-id'], event: JSON.parse(body), at: Date.now(), from};
      if (!this.drops(message)) this.messages.push(message);
      response.writeHead(204).end();
    });
  }
}
