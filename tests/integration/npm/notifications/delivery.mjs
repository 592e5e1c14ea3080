// The way out of real nodes: proxies, certificates, channels that are not saved, and failover.
import assert from 'node:assert/strict';
import {once} from 'node:events';
import https from 'node:https';
import net from 'node:net';
import test from 'node:test';
import {SMTPServer} from 'smtp-server';

import {environmentAt, fileIn, serve, unpacked} from '../checks/programs.mjs';
import {freePort} from '../nodes.mjs';
import {Rig, eventually} from '../rig.mjs';
import {certificate} from './certificate.mjs';

/// The attempt of a test of a channel that is not saved.
async function tried(rig, type, settings) {
  return (await rig.api('POST', 'channels/test', {type, settings})).notification.attempts[0];
}

async function assertTried(rig, type, settings, wanted) {
  const {outcome, words} = await tried(rig, type, settings);
  assert.match(`${outcome}: ${words}`, wanted);
}

/// Answers the settings of a channel that sends to it without TLS.
async function mailServer(rig) {
  const server = new SMTPServer({
    disableReverseLookup: true, authOptional: true,
    onData: (stream, session, done) => stream.on('end', done).resume(),
  }).on('error', () => {});
  await once(server.listen(0, '127.0.0.1'), 'listening');
  rig.endings.push(() => server.close());
  return {host: '127.0.0.1', port: server.server.address().port, security: 'none',
          from: 'status@acme.example', to: 'ops@acme.example'};
}

/// RFC 1928 with the login of RFC 1929. It notes what it was `asked`, and takes each name for loopback.
async function socksProxy(rig) {
  const asked = [];
  const server = net.createServer(async (client) => {
    client.on('error', () => {});
    const next = () => new Promise((take) => client.once('data', take));
    await next();
    client.write(Buffer.from([5, 2]));
    const login = await next();
    const password = login.subarray(3 + login[1]).toString();
    client.write(Buffer.from([1, 0]));
    const wish = await next();
    asked.push({password, name: wish[3] === 3 ? wish.subarray(5, -2).toString() : null});
    const target = net.connect(wish.readUInt16BE(wish.length - 2), '127.0.0.1', () => {
      client.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
      client.pipe(target).pipe(client);
    }).on('error', () => client.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  rig.endings.push(() => server.close());
  return {asked, address: `127.0.0.1:${server.address().port}`};
}

test('HTTP, HTTPS and mail go through tinyproxy and SOCKS5', () => Rig.play(async (rig) => {
  const port = await freePort();
  const configuration = fileIn(rig, 'proxy.conf', `Port ${port}\nListen 127.0.0.1\nBasicAuth ada sesame\n`);
  await serve(rig, port, `tinyproxy -d -c ${configuration}`, {env: environmentAt(unpacked)});
  const own = certificate(rig.folder, 80);
  const [plain, secure] = [await rig.server(), await rig.server(undefined, https.createServer(own))];
  const [mail, socks] = [await mailServer(rig), await socksProxy(rig)];
  await rig.start(1, [], {NO_PROXY: '*', no_proxy: '*'});

  const proxy = `http://ada:sesame@127.0.0.1:${port}`;
  const url = secure.url.replace('http', 'https');
  await assertTried(rig, 'webhook', {url: plain.url, proxy}, /^delivered/);
  assert.match(plain.got[0].headers.via, /tinyproxy/);
  assert.equal(plain.got[0].headers['proxy-authorization'], undefined);
  await assertTried(rig, 'webhook', {url, proxy}, /^later: .*ca_certificate.*skip_verification/);
  await assertTried(rig, 'webhook', {url, proxy, ca_certificate: `${own.cert}`}, /^delivered/);
  await assertTried(rig, 'webhook', {url, skip_verification: true}, /^delivered/);
  await assertTried(rig, 'email', {...mail, proxy}, /^delivered: 250/);
  for (const [type, settings] of [['webhook', {url: plain.url}], ['webhook', {url}], ['email', mail]]) {
    await assertTried(rig, type, {...settings, proxy: `http://127.0.0.1:${port}`}, /^later: .*setting proxy/);
  }

  const bySocks = {proxy: `socks5://ada:p%40ss@${socks.address}`};
  await assertTried(rig, 'webhook', {url: plain.url.replace('127.0.0.1', 'hook.invalid'), ...bySocks}, /^delivered/);
  await assertTried(rig, 'email', {...mail, host: 'mail.invalid', ...bySocks}, /^delivered/);
  assert.deepEqual(socks.asked, ['hook.invalid', 'mail.invalid'].map((name) => ({password: 'p@ss', name})));
}));

test('the proxy of the cluster serves the channels that name none', () => Rig.play(async (rig) => {
  const [proxy, hook] = [await rig.server(), await rig.server()];
  await rig.start(1);
  const refusal = async (settings) => (await rig.ask('PUT', 'cluster/settings', settings)).text();
  const withLogin = await refusal({notification_proxy: 'http://ada:sesame@proxy.invalid'});
  assert.match(withLogin, /proxy of each channel/);
  assert.doesNotMatch(withLogin, /sesame/);
  assert.match(await refusal({notification_proxy: 'http://proxy.invalid:0'}), /at character 22/);
  assert.match(await refusal({notification_proxy: proxy.url, allow_targets: []}), /allow_targets \+127.0.0.1/);
  const {settings} = await rig.api('PUT', 'cluster/settings', {notification_proxy: proxy.url});
  assert.equal(settings.notification_proxy, proxy.url);
  assert.match(await refusal({allow_targets: []}), /notification_proxy is at 127.0.0.1/);

  await rig.channel('webhook', {url: 'http://hook.invalid/in'});
  await rig.channel('webhook', {url: hook.url, proxy: 'none'});
  await rig.api('POST', 'incidents', {title: 'Slow'});
  await eventually('both', () => proxy.got.length > 0 && hook.got.length > 0);
  assert.deepEqual(proxy.got.map((one) => one.url), ['http://hook.invalid/in']);
}));

test('a channel is tested before it is saved, and nothing is stored', () => Rig.play(async (rig) => {
  const hook = await rig.server(({url}) => url === '/' ? [200] : [400, `no such ${url}`]);
  await rig.start(1);
  const {notification} = await rig.api('POST', 'channels/test', {type: 'webhook', settings: {url: hook.url}});
  assert.equal(notification.state, 'accepted');
  assert.equal(notification.attempts[0].blocked_address, null);
  assert.equal(JSON.parse(hook.got[0].body).type, 'channel.test');
  await assertTried(rig, 'webhook', {url: `${hook.url}/x?token=very-secret`}, /^refused: no such \/x\?token=\*\*\*$/);
  const wrong = await rig.ask('POST', 'channels/test', {type: 'webhook', settings: {}});
  assert.equal(wrong.status, 400);
  assert.equal((await wrong.json()).field, 'settings.url');

  await rig.api('PUT', 'cluster/settings', {allow_targets: []});
  const blocked = await tried(rig, 'webhook', {url: hook.url.replace('127.0.0.1', 'localhost')});
  assert(['127.0.0.1', '::1'].includes(blocked.blocked_address), blocked.words);
  assert.equal((await rig.api('GET', 'channels')).total, 0);
  assert.equal((await rig.api('GET', 'notifications')).total, 0);
}));

test('after one node fails another sends, and a metric names the first', () => Rig.play(async (rig) => {
  const hook = await rig.server((request, response) => {
    if (hook.got.length > 1) return [200];
    response.destroy();
    return null;
  });
  await rig.start(2);
  await rig.channel('webhook', {url: hook.url});
  await rig.api('POST', 'incidents', {title: 'Slow'});
  const {attempts: [failed, delivered]} = await eventually('the message', async () =>
      (await rig.api('GET', 'notifications?state=accepted')).notifications.find((one) => one.attempt_count > 1));
  assert.notEqual(failed.node, delivered.node);
  const metrics = await Promise.all(rig.nodes.map(async ({base}) => (await fetch(`${base}/metrics`)).text()));
  assert(metrics.join('').includes(`statushive_notifications_failovers_total{failed_node="${failed.node}"} 1`));
}));
