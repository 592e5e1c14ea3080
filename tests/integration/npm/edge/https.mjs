import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import https from 'node:https';
import net from 'node:net';
import test from 'node:test';
import {promisify} from 'node:util';

import {authority, certify} from '../checks/programs.mjs';
import {ctl, freePort, startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {ask, open, pairFor, portOf, trustOf} from './clients.mjs';

test('a node with certificates', (t) => Rig.play(async (rig) => {
  certify(rig, 'root', authority);
  certify(rig, 'middle', authority);
  const plain = await freePort();
  await rig.start(1, [...pairFor(rig, 'hive', {by: 'middle', chain: ['middle']}), ...pairFor(rig, 'status'),
                      '--redirect-http', `127.0.0.1:${plain}`, '--hsts-days', '365']);
  const [node] = rig.nodes;
  const port = portOf(node);
  const secure = {ca: trustOf(rig), servername: 'hive.test', headers: {Authorization: `Bearer ${rig.token}`}};

  await t.test('each name gets its certificate with its chain, any other the first', async () => {
    for (const [servername, name] of [['hive.test', 'hive'], ['STATUS.test', 'status'], ['other.test', 'hive'], ['', 'hive']]) {
      const answer = await ask(port, '/healthz', {...secure, servername, checkServerIdentity() {}});
      assert.equal(answer.certificate.subject.CN, name);
      assert.equal(answer.headers['strict-transport-security'], 'max-age=31536000');
    }
  });

  await t.test('large bodies go both ways, events stream, and addresses say https', async () => {
    const events = await open(port, '/api/events', secure);
    const body = JSON.stringify({name: 'Shop', url: 'push://shop'}).padEnd(900_000);
    assert.equal((await ask(port, '/api/monitors', {...secure, method: 'POST', body})).statusCode, 201);
    for await (const part of events) if (part.includes('monitor')) break;
    const described = await ask(port, '/openapi.json', secure);
    assert(described.text.length > 200_000 && JSON.parse(described.text).paths);
    assert((await ask(port, '/llms.txt', secure)).text.includes(`https://127.0.0.1:${port}`));
  });

  await t.test('plain HTTP is led to HTTPS at both ports, unless it changes something or has a token', async () => {
    for (const at of [port, plain]) {
      const {statusCode, headers} = await ask(at, '/status/a%20b?x=1', {headers: {Host: `status.test:${at}`}});
      assert.deepEqual([statusCode, headers.location], [301, `https://status.test:${port}/status/a%20b?x=1`]);
      assert.equal(headers['strict-transport-security'], undefined);
      assert.match((await ask(at, '/api/monitors', {headers: secure.headers})).text, /HTTPS only/);
      assert.equal((await ask(at, '/auth/v1/token', {method: 'POST'})).statusCode, 400);
    }
    assert.equal((await ctl(node, ['health', '--local'])).code, 0);
  });

  await t.test('handshakes that stall or are garbage hold up nobody', async () => {
    const others = await Promise.all(Array.from({length: 60}, async (_, i) => {
      const socket = net.connect(port, '127.0.0.1').on('error', () => {});
      await once(socket, 'connect');
      socket.write(Buffer.from(i % 2 ? [22, 3, 1, 2, 0, 1] : [22, 9, 9, 9, 9, 9, 9, 9]));
      return socket.resume();
    }));
    assert.equal((await ask(port, '/healthz', secure)).statusCode, 200);
    await eventually('garbage is hung up on', () => others.filter((one) => one.destroyed).length === 30, 8);
    await eventually('so is who stalls', () => others.every((one) => one.destroyed));
  });

  await t.test('sslscan finds only TLS 1.2 and 1.3, with forward secrecy and AEAD', async () => {
    const {stdout} = await promisify(execFile)('sslscan', ['--xml=-', `127.0.0.1:${port}`]);
    const all = (pattern) => [...stdout.matchAll(pattern)].map(([, found]) => found);
    assert.deepEqual(all(/<protocol type="\w+" version="([\d.]+)" enabled="1"/g), ['1.2', '1.3']);
    // Debian 12's sslscan calls some of them acceptable that Debian 13's calls strong.
    assert.deepEqual(new Set(all(/<(?:cipher|group) .*strength="(\w+)"/g).filter((one) => one !== 'acceptable')), new Set(['strong']));
    assert.deepEqual(all(/<cipher .* cipher="([^"]+)"/g).filter((one) => !/^(TLS_|ECDHE).*(GCM|POLY1305)/.test(one)), []);
    assert.doesNotMatch(stdout, /vulnerable="1"|<compression supported="1"|<renegotiation supported="1" secure="0"/);
  });

  await t.test('a certificate is replaced under load without a failed request, and a broken one is not taken', async () => {
    const serial = async () => (await ask(port, '/healthz', {...secure, servername: 'status.test'})).certificate.serialNumber;
    const first = await serial();
    const agent = new https.Agent({keepAlive: true});
    let isOver = false;
    let requests = 0;
    const load = Promise.all([false, false, agent, agent].map(async (which) => {
      for (; !isOver; ++requests) assert.equal((await ask(port, '/api/me', {...secure, servername: 'status.test', agent: which})).statusCode, 200);
    }));
    fs.copyFileSync(`${rig.folder}/hive.key`, `${rig.folder}/status.key`);
    await eventually('a warning', () => /keeps its certificates: .*status.key is not the key of/.test(node.log()));
    assert.equal(await serial(), first);
    pairFor(rig, 'status');
    await eventually('the new one', async () => await serial() !== first);
    isOver = true;
    await load;
    agent.destroy();
    console.log(`${requests} requests meanwhile`);
    assert.match((await ask(port, '/metrics', secure)).text, /certificate_failures_total\{source="file"\} [1-9]/);
  });

  await t.test('a file that is none ends the start, by name', () => assert.rejects(
    startNode(rig.folder, 'other', ['--tls-cert', `${rig.folder}/absent.pem`, '--tls-key', `${rig.folder}/hive.key`]),
    /absent.pem cannot be read: No such file/));
}));
