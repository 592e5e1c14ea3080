// The secrets that released versions stored or handed out still work, from their data directory and from their backup.
// tests/golden/released/README.md describes the files; integration/released checks everything else in them.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import test from 'node:test';
import {gunzipSync} from 'node:zlib';

import {Webhook} from 'standardwebhooks';

import {codeOf, logIn} from '../accounts/codes.mjs';
import {ctl, startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';

const folder = path.resolve(process.env.STATUSHIVE_SOURCE_DIR, 'tests/golden/released');
/// The stored monitors and the webhook's sealed address name this port. It is free in the test's own network.
const storedPort = 18481;

const openings = {
  'data directory': (files, data) => execFileSync('tar', ['-xzf', `${files}/data.tar.gz`, '-C', path.dirname(data)]),
  'backup': async (files, data) => {
    const {code, errors} = await ctl({data}, ['backup', 'restore', `${files}/archive.backup`, '--data-dir', data, '--key', `${files}/cluster.key`]);
    assert.equal(code, 0, errors);
  },
};

async function expectSecondFactor(node, {email, password, totp_secret: secret, recovery_codes: [recovery]}) {
  assert.notEqual(await logIn(node, {email, password}), 'in');
  assert.equal(await logIn(node, {email, password, otp: codeOf(secret)}), 'in');
  assert.equal(await logIn(node, {email, password, otp: recovery}), 'in');
  assert.notEqual(await logIn(node, {email, password, otp: recovery}), 'in');
}

async function expectPushAddress(rig, pushPath) {
  assert.equal((await fetch(`${rig.nodes[0].base}${pushPath}/fail`, {method: 'POST', body: 'The disk is full'})).status, 200);
  await eventually('the failure of the job', async () =>
    (await rig.api('GET', 'monitors?type=push&state=down')).monitors.some((one) => one.state_message?.includes('The disk is full')));
}

async function expectMonitorHeaders(got, {headers}) {
  const wanted = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]);
  await eventually(`a check with ${Object.keys(headers)}`, () => got.some((one) => wanted.every(([name, value]) => one.headers[name] === value)));
}

async function expectSignature(rig, got, {id, secret}) {
  const {notification} = await rig.api('POST', `channels/${id}/test`, {});
  assert.equal(notification.state, 'accepted');
  const signed = got.filter(({headers}) => headers['webhook-id']);
  assert(signed.length > 0);
  for (const {body, headers} of signed) new Webhook(secret).verify(body, headers);
}

const releases = fs.readdirSync(folder, {withFileTypes: true}).filter((entry) => entry.isDirectory())
    .map(({name}) => ({name, ...JSON.parse(gunzipSync(fs.readFileSync(`${folder}/${name}/expected.json.gz`)))}))
    .filter(({secrets}) => secrets);
assert(releases.length > 0, `no release in ${folder} has secrets`);

for (const {name, keys, secrets} of releases) {
  for (const [source, open] of Object.entries(openings)) {
    test(`the secrets in the ${source} of ${name} work`, () => Rig.play(async (rig) => {
      const {got} = await rig.server(() => [200], http.createServer(), storedPort);
      await open(`${folder}/${name}`, `${rig.folder}/data`);
      rig.nodes = [await startNode(rig.folder, 'data', ['--allow-target', '127.0.0.0/8'])];
      rig.token = keys.admin.api_key.token;
      await expectSecondFactor(rig.nodes[0], secrets.second_factor);
      await expectMonitorHeaders(got, secrets.request_of_monitor);
      await expectSignature(rig, got, secrets.webhook);
      await expectPushAddress(rig, secrets.push_path);
    }));
  }
}
