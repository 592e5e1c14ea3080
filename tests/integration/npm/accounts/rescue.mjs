// When a password is forgotten, or a disk is in other hands.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';

import {ctl, email, password, startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {codeOf, logIn, turnOn} from './codes.mjs';

test('who may read the data directory needs no password, and can give a new one', () => Rig.play(async (rig) => {
  await rig.start(1);
  await turnOn(rig, password);
  let [node] = rig.nodes;
  assert.equal((await rig.ask('POST', '../auth/v1/local')).status, 403);
  assert.equal((await ctl(node, ['health', '--local'])).output, 'ready\n');
  assert.match((await ctl(node, ['login', '--local'])).output, /as admin@example.com/);
  assert.equal((await ctl(node, ['--server', node.base, 'monitor', 'list'])).code, 0);

  const reset = await ctl(node, ['user', 'reset-password', email, '--local', '--password-stdin'], 'one that is new\n');
  assert.equal(reset.code, 0, reset.errors);
  assert.equal(await logIn(node, {email, password: 'one that is new'}), 'in');
  assert.equal((await rig.ask('GET', 'me')).status, 401);

  const file = `${node.data}/local.json`;
  assert.equal(fs.statSync(file).mode & 0o777, 0o600);
  rig.token = JSON.parse(fs.readFileSync(file)).token;
  await rig.api('GET', 'me');
  await node.stop();
  assert.match((await ctl(node, ['health', '--local'])).errors, /has the node started/);
  rig.nodes = [node = await node.again()];
  assert.equal((await rig.ask('GET', 'me')).status, 401);
  await ctl(node, ['settings', 'set', 'require_apikey', 'true', '--local']);
  assert.match((await ctl(node, ['settings', 'list', '--local'])).output, /require_apikey +(true|yes)/);
}));

test('with a new key all secrets go on working, and nothing that the old one signed or sealed does', () => Rig.play(async (rig) => {
  await rig.start(1);
  const [site, sink] = [await rig.server(), await rig.server()];
  await rig.monitor('Shop', site.url, {bearer_token: 'sesame'});
  const job = await rig.monitor('Job', 'push://job');
  const channel = await rig.channel('webhook', {url: `${sink.url}/secret-path`});
  const {secret} = await turnOn(rig, password);
  const pushPath = async () => /\/api\/push\/[\w-]+/.exec(JSON.stringify(await rig.api('GET', `monitors/${job.id}/push`)))[0];
  const oldPush = await pushPath();

  const [old] = rig.nodes;
  const archive = `${rig.folder}/all.backup`;
  assert.equal((await ctl(old, ['backup', 'create', archive, '--local'])).code, 0);
  await old.stop();
  const restore = (name, ...more) => ctl(old, ['backup', 'restore', archive, '--data-dir', `${rig.folder}/${name}`, '--key', `${old.data}/cluster.key`, ...more]);
  const restored = await restore('new', '--new-key');
  assert.equal(restored.code, 0, restored.errors);
  site.got.length = 0;
  const fresh = await startNode(rig.folder, 'new');
  rig.nodes = [fresh];

  assert.equal((await rig.ask('GET', 'me')).status, 401);
  assert.equal((await fetch(fresh.base + oldPush)).status, 404);
  const otp = codeOf(secret, 1);
  rig.token = (await rig.api('POST', '../auth/v1/token?grant_type=password', {email, password, otp})).access_token;
  assert.equal((await fetch(fresh.base + await pushPath())).status, 200);
  assert.equal((await eventually('a check', () => site.got[0])).headers.authorization, 'Bearer sesame');
  await rig.test(channel);
  assert.equal(sink.got.at(-1).url, '/secret-path');

  fs.rmSync(archive);
  await ctl(fresh, ['backup', 'create', archive, '--local']);
  assert.match((await restore('thief')).errors, /opens none of its secrets/);
}));
