// Secrets, single checks, timings, search and bulk, on a real cluster.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import test from 'node:test';

import {Rig, eventually} from '../rig.mjs';

const secret = 'Zq8vN2xLk7Rw';

const ctl = (rig, words, input) => spawnSync(`${process.env.STATUSHIVE_BIN_DIR}/statushivectl`, ['monitor', ...words.split(' ')],
                                             {input, encoding: 'utf8', env: {STATUSHIVE_SERVER: rig.nodes[0].base, STATUSHIVE_TOKEN: rig.token}});
const refusal = async (rig, ...request) => (await (await rig.ask(...request)).json()).error;

const cases = {
  async 'a secret reaches its server from every node, and nothing else'(rig, site) {
    const made = ctl(rig, `create Vault ${site.url}/vault --bearer-token - --interval 1h`, `${secret}\r\n`);
    assert.equal(made.status, 0, made.stderr);
    const route = `monitors/${made.stdout.split(' ')[1]}`;
    const {monitor} = await rig.api('PUT', route, {url: `${site.url}/vault/2`, bearer_token: '********'});
    assert.deepEqual([monitor.bearer_token, 'password' in monitor], ['********', false]);
    await rig.api('POST', `${route}/check`);
    await rig.api('POST', 'checks', {url: `${site.url}/vault`, bearer_token: secret});
    assert(site.got.length >= 4 && site.got.every(({headers}) => headers.authorization === `Bearer ${secret}`));
    assert(!JSON.stringify(await rig.api('GET', 'audit')).includes(secret));
    assert.deepEqual(['Vault', secret].map((text) => spawnSync('grep', ['-rq', text, rig.folder]).status), [0, 1]);
    for (const name of ['url', 'proxy']) assert.match(await refusal(rig, 'PUT', route, {[name]: 'http://127.0.0.2'}), /^bearer_token must be given again/);
    assert(!('bearer_token' in (await rig.api('PUT', route, {bearer_token: null, active: false})).monitor));
    assert.match(await refusal(rig, 'POST', `${route}/check`), /paused/);
  },

  async 'a check that is asked for counts, and its timings show on every node'(rig, site) {
    site.answer = (_, response) => void setTimeout(() => response.end(), 100);
    const {id} = await rig.monitor('Slow', site.url, {interval_seconds: 86400});
    const read = (what) => rig.api('GET', `monitors/${id}${what}`);
    await eventually('a first check', async () => (await read('')).monitor.state === 'up');
    for (let i = 0; i < 3; ++i) {
      rig.nodes.push(rig.nodes.shift());
      const {heartbeat} = await rig.api('POST', `monitors/${id}/check`);
      await eventually('its record', async () => (await read('/heartbeats')).heartbeats[0]?.slot === heartbeat.slot);
      for (const {timings} of [heartbeat, (await read('/stats')).stats, (await read('/series')).series.points.at(-1)]) assert(timings.first_byte_ms >= 85);
    }
    assert.match(await (await rig.ask('GET', `monitors/${id}/export?format=csv`)).text(), /first_byte_ms,.*\r\n.*,0,\d+,0,\d{2,},,\r\n/);
  },

  async 'many are made, found and deleted at once'(rig, site) {
    const create = Array.from({length: 250}, (_, i) => ({name: `Été ${i}`, url: i % 2 ? site.url : 'push://job', tags: ['bulk'], active: false}));
    create[120].cron = '61 * * * *';
    const {results} = await rig.api('POST', 'monitors/bulk', {create});
    assert.deepEqual(results[120], {id: null, code: 'invalid_field', error: 'cron has "61" as the minute, 0 to 59 are allowed'});
    const total = async (query) => (await rig.api('GET', `monitors?${query}`)).total;
    assert.deepEqual(await Promise.all(['tag=bulk', 'type=push', 'q=e\u0301TÉ+BULK', 'q=été&state=up', 'q=job+24&state=paused'].map(total)), [249, 124, 249, 0, 8]);
    assert.match(ctl(rig, 'list --type push --search 248').stdout, /^ID.*\n.*Été 248.*\n$/);
    assert.match(ctl(rig, `push-url ${results[0].id}`).stdout, /\/api\/push\/[\w-]{40}\n$/);
    assert.equal((await rig.api('PATCH', 'monitors', {filter: {type: 'push'}, set: {grace_seconds: 5}})).changed, 124);
    await rig.api('POST', 'monitors/bulk', {delete: results.flatMap(({id}) => id ?? [])});
    assert.equal(await total('tag=bulk'), 0);
  },

  async 'what is wrong is refused with its place'(rig, {url}) {
    for (const [fields, words] of [
      [{keyword: 'ab[z-a]', keywords_are_regex: true}, /^keyword is no regular expression from character 4/],
      [{json_condition: 'a.b = 1'}, /^json_condition needs one of .* at character 5$/],
      [{secret_headers: `A: b\r\n\r\n${secret}`}, /^secret_headers has in line 3 something else than `Name: value`$/],
      [{headers: 'content-length: 5'}, /line 1 .* sets itself/],
      [{bearer_token: 'a\r\nX: y'}, /one line/],
      [{client_certificate: 'nonsense'}, /no certificate in PEM/],
      [{proxy: 'ftp://127.0.0.1'}, /^proxy has the scheme 'ftp'/],
      [{method: 'HEAD', keyword: 'a'}, /no body/],
      [{packets: 5}, /^packets is not for monitors of type http/],
      [{url: 'ping://127.0.0.1:80'}, /has a port/],
      [{url: 'push://job', cron: '0 0 30 2 *'}, /never comes/],
      [{url: 'push://job', time_zone: 'Paris'}, /^time_zone is "Paris"/],
    ]) assert.match(await refusal(rig, 'POST', 'monitors', {name: 'Wrong', url, ...fields}), words);
  },
};

test('monitors of a cluster', (all) => Rig.play(async (rig) => {
  await rig.start(3);
  for (const [name, run] of Object.entries(cases)) await all.test(name, async () => run(rig, await rig.server()));
}));
