import assert from 'node:assert/strict';
import test from 'node:test';

import {eventually, Rig} from '../rig.mjs';
import {ask, open, outside, portOf} from './clients.mjs';

test('one address gets its share of connections and streams, also behind a proxy', () => Rig.play(async (rig) => {
  const proxy = '127.0.0.9';
  await rig.start(1, ['--connections-per-address', '4', '--trusted-proxy', proxy]);
  const port = portOf(rig.nodes[0]);
  await rig.api('POST', 'status-pages', {name: 'Acme', slug: 'acme', is_public: true});
  const held = [];
  rig.endings.push(() => held.forEach((one) => one.destroy()));
  const follow = async (localAddress, visitor) => {
    const headers = {Connection: 'keep-alive', ...visitor && {'X-Forwarded-For': visitor}};
    held.push((await open(port, '/status/acme/events', {localAddress, headers})).on('error', () => {}));
    return held.at(-1).statusCode;
  };
  const statuses = async (count, ...who) => (count === 0 ? [] : [await follow(...who), ...await statuses(count - 1, ...who)]);

  assert.deepEqual(await statuses(4, outside, '192.0.2.1'), [200, 200, 503, 503]);
  await assert.rejects(ask(port, '/healthz'), /socket hang up|ECONNRESET|EPIPE/);
  assert.equal(await follow('127.0.0.3'), 200);
  held.splice(0, 4).forEach((one) => one.destroy());
  await eventually('room again', () => follow(outside).then((status) => status === 200 || !held.pop().destroy(), () => false));

  assert.deepEqual(await statuses(3, proxy, '192.0.2.1'), [200, 200, 503]);
  assert.deepEqual([await follow(proxy, '2001:db8::1'), await follow(proxy, '2001:db8::2'), await follow(proxy, '2001:db8::3')], [200, 200, 503]);
  for (const many of [proxy, '127.0.0.1']) assert.deepEqual(await statuses(5, many), [200, 200, 200, 200, 200]);
}));

test('a page of more than 16 MiB is refused, and a smaller limit brings it', () => Rig.play(async (rig) => {
  await rig.start(1);
  const {incident} = await rig.api('POST', 'incidents', {title: 'Long'});
  for (let i = 0; i < 44; ++i) await rig.api('PUT', `incidents/${incident.id}`, {postmortem: String.fromCodePoint(0x1f600 + i).repeat(50000)});
  const refused = await (await rig.ask('GET', 'audit?limit=100')).json();
  assert.deepEqual([refused.code, refused.field], ['invalid_parameter', 'limit']);
  assert.equal((await rig.api('GET', 'audit?limit=2')).audit.length, 2);
}));
