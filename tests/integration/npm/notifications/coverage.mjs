// No change ends alerts unnoticed, and a node without a leader gives no final refusal.
import assert from 'node:assert/strict';
import test from 'node:test';

import {ctl, startNode} from '../nodes.mjs';
import {Rig, eventually} from '../rig.mjs';

test('each change that leaves monitors without alerts says how many', () => Rig.play(async (rig) => {
  const [site, hook] = [await rig.server(), await rig.server()];
  await rig.start(1);
  const coverage = async (query = '') => (await rig.api('GET', `alert-coverage${query}`)).coverage;
  const first = await rig.api('POST', 'monitors', {name: 'Shop', url: `${site.url}/shop`, interval_seconds: 1});
  assert.equal(first.unalerted_monitors, undefined, 'the first monitor comes before the first channel');
  const cart = await rig.monitor('Cart', site.url, {tags: ['cart'], description: 'Line 1\nLine 2'});
  assert.equal(cart.description, 'Line 1\nLine 2');
  await rig.monitor('Paused', site.url, {active: false});
  assert.equal((await coverage()).unalerted_count, 2);
  const channel = await rig.channel('webhook', {url: hook.url});
  assert.equal((await coverage()).unalerted_count, 0);

  const rule = await ctl(rig.nodes[0], ['--local', 'rule', 'create', 'Cart', '--tags', 'cart', '--wait-seconds', '60']);
  assert.match(rule.errors, /^warning: 1 monitor would alert nobody$/m);
  assert.deepEqual((await coverage()).unalerted, [{id: first.monitor.id, name: 'Shop'}]);
  assert.deepEqual((await coverage(`?monitor_id=${cart.id}`)).recipients,
                   [{id: channel.id, name: 'webhook', after_seconds: 60}]);
  assert.match((await ctl(rig.nodes[0], ['--local', 'rule', 'coverage', '--monitor', 'Cart'])).output,
               /^alerts webhook after 1m\nmonitors that would alert nobody: 0\n$/);

  const count = async (...request) => (await rig.api(...request)).unalerted_monitors;
  assert.equal(await count('PUT', `monitors/${cart.id}`, {tags: ['basket']}), 1);
  assert.equal(await count('POST', 'monitors', {name: 'New', url: site.url}), 1);
  assert.equal(await count('PATCH', 'monitors', {ids: [cart.id], set: {tags: ['cart']}}), 2);
  const fallback = await rig.api('POST', 'notification-rules', {name: 'Rest', fallback: true});
  assert.equal(fallback.unalerted_monitors, undefined);
  assert.equal(await count('PUT', `channels/${channel.id}`, {active: false}), 3);
  assert.equal(await count('PUT', `channels/${channel.id}`, {active: true}), undefined);

  hook.answer = () => [503, 'maintenance'];
  site.answer = ({url}) => [url === '/shop' ? 503 : 200];
  const failing = await eventually('a failing channel', async () => (await coverage()).failing_channels[0]);
  assert.deepEqual([failing.id, failing.broken], [channel.id, false]);
  assert.match(failing.error, /maintenance/);
  assert.equal(JSON.parse(hook.got[0].body).data.title, 'Shop is down');
  hook.answer = () => [200];
  await eventually('no failing channel', async () => (await coverage()).failing_channels.length === 0);
  assert.equal(await count('DELETE', `notification-rules/${fallback.notification_rule.id}`), 2);
}));

test('a node without a leader answers 503 for what it does not know', () => Rig.play(async (rig) => {
  await rig.start(1);
  const token = (await rig.api('POST', 'cluster/join-tokens', {})).join_token.token;
  rig.nodes.push(await startNode(rig.folder, 'node-1', ['--join', rig.nodes[0].cluster, '--join-token', token]));
  const stale = rig.nodes[1];
  const status = async (method, route, key) =>
    (await fetch(`${stale.base}/api/${route}`, {method, headers: {Authorization: `Bearer ${key}`}})).status;
  const unknown = 'monitors/0190a6f0-0000-7000-8000-000000000001';
  const statuses = () => Promise.all([status('DELETE', unknown, rig.token), status('GET', unknown, rig.token),
                                      status('GET', 'monitors', 'an-unknown-key'), status('GET', 'push/unknown', '')]);
  await eventually('final refusals', async () => String(await statuses()) === '404,404,401,404');
  // Nomad issue 17834: a new token was refused by a follower that did not have it yet.
  for (let round = 0; round < 20; ++round) {
    const {api_key: key} = await rig.api('POST', 'api-keys', {name: `key ${round}`, scopes: ['read']});
    assert.equal(await status('GET', 'monitors', key.token), 200);
  }
  await rig.kill('node-0');
  assert.deepEqual(await statuses(), [503, 503, 503, 503]);
  assert.equal(await status('GET', 'monitors', rig.token), 200);
}));
