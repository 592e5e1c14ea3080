// One node, from a failing site to people and back.
import assert from 'node:assert/strict';
import {execFile, spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import https from 'node:https';
import path from 'node:path';
import test from 'node:test';
import {promisify} from 'node:util';
import {Webhook} from 'standardwebhooks';

import {freePort} from '../nodes.mjs';
import {certificate} from './certificate.mjs';
import {Rig, eventually} from '../rig.mjs';

const events = (hook) => hook.got.map((one) => JSON.parse(one.body));
const told = (hook, type) => eventually(type, () => events(hook).find((one) => one.type === type));

test('an outage is told, signed, acknowledged by its link, and ends', () => Rig.play(async (rig) => {
  const [site, hook, dog] = [await rig.server(() => [503]), await rig.server(), await rig.server()];
  await rig.start(1, ['--watchdog-url', dog.url]);
  const channel = await rig.channel('webhook', {url: `${hook.url}/s3cret-path`});
  const {id} = await rig.monitor('<b>Shop', `${site.url}/?key=hidden`, {recover_after: 2});
  const {data} = await told(hook, 'monitor.down');
  assert.equal(data.reason, 'http_status');
  assert.doesNotMatch(hook.got[0].body, /hidden/);

  assert.match(await (await fetch(data.link)).text(), /&lt;b&gt;Shop is down.*<button>/s);
  const incident = async () => (await rig.api('GET', 'incidents')).incidents[0];
  assert.equal((await eventually('an incident', incident)).acknowledged_at, null);
  assert.equal((await fetch(`${data.link}A`, {method: 'POST'})).status, 404);
  assert.match(await (await fetch(data.link, {method: 'POST'})).text(), /Acknowledged by webhook/);
  assert.notEqual((await incident()).acknowledged_at, null);
  await rig.api('POST', 'status-pages', {name: 'Acme', language: 'fr', monitor_ids: [id]});
  assert.match(await (await rig.ask('GET', '../status/acme')).text(),
               /Shop est en panne.*il répond par une erreur/s);

  // Line 31: single successes end nothing.
  const checks = site.got.length;
  site.answer = () => [site.got.length % 2 === 0 || site.got.length > checks + 5 ? 200 : 503];
  await told(hook, 'monitor.up');
  assert(site.got.length > checks + 5);
  assert.deepEqual(events(hook).map((one) => one.type),
                   ['monitor.down', 'monitor.acknowledged', 'monitor.up']);
  for (const {body, headers} of hook.got) new Webhook(channel.settings.secret).verify(body, headers);
  assert.match(await (await fetch(data.link)).text(), /This is over/);
  assert.doesNotMatch(await (await fetch(events(hook)[2].data.link)).text(), /<button>|<strong>/);

  for (const route of ['channels', 'audit', 'notifications']) {
    assert.doesNotMatch(JSON.stringify(await rig.api('GET', route)), /s3cret|whsec_/);
  }
  assert.match(await (await rig.ask('GET', '../metrics')).text(),
               /statushive_notifications_total\{type="webhook",outcome="delivered"\} [23]/);
  assert.equal(dog.got[0].method, 'GET');
}));

test('line 38: the command line does what the API does', () => Rig.play(async (rig) => {
  const hook = await rig.server();
  await rig.start(1);
  const ctl = async (words, input = '') => {
    const run = promisify(execFile)(
        path.join(process.env.STATUSHIVE_BIN_DIR, 'statushivectl'), words.split(' '),
        {env: {...process.env, STATUSHIVE_SERVER: rig.nodes[0].base, STATUSHIVE_TOKEN: rig.token}});
    run.child.stdin.end(input);
    return (await run).stdout;
  };
  assert.match(await ctl('channel types'), /^telegram +Telegram +token, chat$/m);
  assert.match(await ctl('channel types Slack'), /hooks\.slack\.com/);
  assert.match(await ctl('channel create Ops webhook --set url=-', `${hook.url}\r\n`), /once: whsec_/);
  assert.match(await ctl('channel test ops --set body={"t":"{title|cut:5}"}'), /was accepted/);
  assert.equal(hook.got[0].body, '{"t":"Test…"}');
  hook.answer = () => [403, 'wrong\ntoken'];
  await assert.rejects(ctl('channel test Ops'), /403 wrong token/);
  assert.equal(events(hook)[1].type, 'channel.test');
  const failed = (await ctl('notification list --channel Ops --state failed')).split('\n');
  assert.equal(failed.length, 3);
  await ctl(`notification retry ${failed[1].split(' ')[0]}`);
  assert.equal((await eventually('a repeat', () => hook.got[2])).body, hook.got[1].body);

  const [{id}] = (await rig.api('GET', 'channels')).channels;
  const steps = [{after_seconds: 600, channel_ids: [id]}];
  await ctl(`rule create Night --channel Ops --severities major --steps ${JSON.stringify(steps)}`);
  const [rule] = (await rig.api('GET', 'notification-rules')).notification_rules;
  assert.deepEqual([rule.channel_ids, rule.severities, rule.steps], [[id], ['major'], steps]);
  await assert.rejects(ctl('rule update Night --time-zone Paris'), /time_zone is 'Paris'/);
  await assert.rejects(ctl('channel update Ops --type slack'), /type cannot change/);
  await assert.rejects(ctl('channel delete Ops --yes'), /the rule "Night" names the channel/);
}));

test('providers that hang or flood delay nobody', () => Rig.play(async (rig) => {
  const [silent, hook] = [await rig.server(() => null), await rig.server()];
  const flood = await rig.server(() => [500, Buffer.alloc(64 << 20, 'x')]);
  await rig.start(1);
  assert.equal((await rig.test(await rig.channel('webhook', {url: flood.url}))).words.length, 1022);
  for (let i = 0; i < 20; ++i) await rig.channel('webhook', {url: silent.url});
  await rig.channel('webhook', {url: hook.url});
  for (let i = 0; i < 5; ++i) await rig.api('POST', 'incidents', {title: `Incident ${i}`});
  await eventually('all, before the others time out', () => hook.got.length === 5, 12);
}));

test('a certificate near its end is told once for all monitors', () => Rig.play(async (rig) => {
  const ending = certificate(rig.folder, 10);
  const [site, hook] = [await rig.server(undefined, https.createServer(ending)), await rig.server()];
  await rig.start(1, [], ending.trust);
  await rig.channel('webhook', {url: hook.url});
  for (const name of ['a', 'b']) await rig.monitor(name, site.url.replace('http', 'https'));
  assert.match((await told(hook, 'certificate.opened')).data.title, /of 127.0.0.1 expires in/);
  await eventually('more checks', () => site.got.length > 6);
  assert.equal(hook.got.length, 1);
}));

test('Alertmanager has the alert while the outage lasts, even if the monitor is renamed', () => Rig.play(async (rig) => {
  const address = `127.0.0.1:${await freePort()}`;
  fs.writeFileSync(path.join(rig.folder, 'alertmanager.yml'),
                   'route: {receiver: none}\nreceivers: [{name: none}]\n');
  const manager = spawn('prometheus-alertmanager',
                        ['--config.file=alertmanager.yml', '--storage.path=.',
                         `--web.listen-address=${address}`, '--cluster.listen-address='],
                        {cwd: rig.folder, stdio: 'ignore'});
  rig.endings.push(() => manager.kill('SIGKILL') && once(manager, 'exit'));
  const alerts = () => fetch(`http://${address}/api/v2/alerts`).then((all) => all.json(), () => null);
  await eventually('Alertmanager', alerts);
  const site = await rig.server(() => [503]);
  await rig.start(1);
  const channel = await rig.channel('alertmanager', {url: `http://${address}/`});
  const {id} = await rig.monitor('Shop', site.url);
  assert.equal((await eventually('the alert', async () => (await alerts())[0])).labels.monitor, 'Shop');
  await rig.api('PUT', `monitors/${id}`, {name: 'Store', incident_severity: 'critical'});
  site.answer = () => [200];
  await eventually('its end', async () => (await alerts()).length === 0);
  await rig.test(channel);
  assert.deepEqual((await alerts()).map(({labels}) => [labels.alertname, labels.severity]), [['StatusHiveTest', 'info']]);
}));

test('a wrong channel type stops the start with file and line', () => Rig.play(async (rig) => {
  fs.writeFileSync(path.join(rig.folder, 'own.toml'), '[own]\nlable = "Own"\n');
  await assert.rejects(rig.start(1, ['--channel-types', rig.folder]), /own\.toml:2: own\.lable/);
}));
