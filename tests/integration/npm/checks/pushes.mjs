// Jobs that report by themselves, to a real cluster.
import assert from 'node:assert/strict';
import test from 'node:test';

import {Rig, eventually} from '../rig.mjs';

async function job(rig, fields) {
  const {id} = await rig.monitor('Backup', 'push://backup', fields);
  const {pathname} = new URL((await rig.api('GET', `monitors/${id}/push`)).url);
  const latest = async () => (await rig.api('GET', `monitors/${id}/heartbeats?include=no_data`)).heartbeats[0];
  return {
    id,
    push: async (more = '', options = {}) => (await fetch(rig.nodes[0].base + pathname + more, options)).status,
    async becomes(state, reason = null) {
      await eventually(`${state} ${reason}`, async () => (await rig.api('GET', `monitors/${id}`)).monitor.state === state && (await latest())?.reason === reason);
      return latest();
    },
  };
}

test('a push counts at once in each of its forms, and outlives the node that took it', () => Rig.play(async (rig) => {
  await rig.start(3);
  const daily = await job(rig, {interval_seconds: 86400});
  for (const [end, options, words] of [['/fail', {}, ''], ['/3', {method: 'POST', body: '\x1b[31mdisk full\r\nmore'}, ': exit code 3, disk full'],
                                       ['?status=down&msg=d%C3%A9j%C3%A0+vu&ping=', {}, ': déjà vu']]) {
    assert.equal(await daily.push('?status=up&msg=OK&ping=12.4'), 200);
    assert.equal((await daily.becomes('up')).response_time, 12);
    assert.equal(await daily.push(end, options), 200);
    assert.equal((await daily.becomes('down', 'push_failed')).message, `The job reported a failure${words}`);
  }
  assert.deepEqual([await daily.push('/256'), await daily.push('AAAA'), await daily.push('/log'), await daily.push('/0', {method: 'HEAD'})], [404, 404, 200, 200]);
  await daily.becomes('up');
  await rig.api('PUT', `monitors/${daily.id}`, {url: 'push://another'});
  assert.equal(await daily.push(), 404);

  const brisk = await job(rig, {period_seconds: 3, grace_seconds: 1});
  const stuck = await job(rig, {cron: '@yearly', time_zone: 'Europe/Paris', grace_seconds: 1});
  await stuck.becomes('pending', 'push_awaited');
  assert.match((await brisk.becomes('down', 'push_late')).message, /^The push that was due at \S+ has not come$/);
  await stuck.push('/start');
  await rig.kill('node-0');
  await eventually('an outage', async () => (await rig.api('GET', `monitors/${stuck.id}`)).monitor.state_message?.endsWith('has not ended'));
}));
