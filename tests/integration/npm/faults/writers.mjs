// Clients that create, change and delete rows through any node, and remember what they were told.
import {setTimeout as pause} from 'node:timers/promises';

import {Dice} from './dice.mjs';

/// A row is a paused monitor, which causes no checks and no messages. Its value is a number, or null while it is absent.
export const valueOfRow = (monitor) => monitor.grace_seconds;
export const isRow = ({name}) => name.startsWith('row-');

export class Writers {
  /// {name, id, allowed, isFinished}: `allowed` has the acknowledged value, and that of a write whose outcome is unknown.
  rows = [];
  /// Sentences about answers that a valid write must never get.
  refusals = [];
  acknowledged = 0;
  #isOver = false;

  constructor(cluster, seed, count = 3) {
    this.cluster = cluster;
    this.running = Array.from({length: count}, (_, i) => this.#work(new Dice(`${seed}/writer ${i}`)));
  }

  async stop() {
    this.#isOver = true;
    await Promise.all(this.running);
  }

  async #work(dice) {
    while (!this.#isOver) {
      const row = {name: `row-${this.rows.length}`, allowed: [null], isFinished: false};
      this.rows.push(row);
      // A write whose outcome is unknown may still take effect at any time, so it is the last of its row.
      for (const value of [1, 2, dice.between(0, 1) ? null : 3]) {
        await pause(400);
        if (!await this.#write(this.cluster.nodes[dice.between(0, this.cluster.nodes.length - 1)], row, value)) break;
      }
      row.isFinished = true;
    }
  }

  /// Whether it was acknowledged.
  async #write(node, row, value) {
    const [method, route, body] =
        !row.id ? ['POST', '/api/monitors', {name: row.name, url: 'push://row', active: false, grace_seconds: value}] :
        value === null ? ['DELETE', `/api/monitors/${row.id}`] : ['PUT', `/api/monitors/${row.id}`, {grace_seconds: value}];
    const answer = await node.ask(method, route, body, {seconds: 3});
    if (answer.status >= 200 && answer.status <= 299) {
      row.id ??= answer.body.monitor.id;
      row.allowed = [value];
      ++this.acknowledged;
      return true;
    }
    if ([0, 503].includes(answer.status)) row.allowed.push(value);
    else this.refusals.push(`${node.name} answered ${method} of ${row.name} at ${new Date().toISOString()} with ${JSON.stringify(answer)}`);
    return false;
  }
}
