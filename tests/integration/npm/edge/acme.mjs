// Certificates from Pebble, Let's Encrypt's authority for tests.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';

import {authority, certify, environmentAt, fileIn, serve, unpacked} from '../checks/programs.mjs';
import {freePort, startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {ask, portOf, trustOf} from './clients.mjs';

test('nodes get and renew their certificates, whichever of them is asked for the proof', () => Rig.play(async (rig) => {
  const [acme, management, names, plain, unasked] = await Promise.all([0, 0, 0, 0, 0].map(freePort));
  const env = {SSL_CERT_FILE: certify(rig, 'root', authority)};
  certify(rig, 'pebble');
  await serve(rig, names, `dnsmasq -d -C /dev/null -R -h -z -a 127.0.0.1 -p ${names} --local=/test/ --address=/shop.test/127.0.0.1`, {env: environmentAt(unpacked)});
  const pebble = {listenAddress: `127.0.0.1:${acme}`, managementListenAddress: `127.0.0.1:${management}`,
                  certificate: 'pebble.crt', privateKey: 'pebble.key', httpPort: plain, tlsPort: unasked};
  await serve(rig, acme, `${unpacked}/usr/bin/pebble -strict -config ${fileIn(rig, 'pebble.json', JSON.stringify({pebble}))} -dnsserver 127.0.0.1:${names}`,
              {env: {PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '10', PEBBLE_AUTHZREUSE: '0'}});
  const ca = (await ask(management, '/roots/0', {ca: trustOf(rig)})).text;
  const optionsFor = (domains, port) => ['--acme-domain', domains, '--acme-directory', `https://127.0.0.1:${acme}/dir`, '--redirect-http', `127.0.0.1:${port}`];
  const serialAt = (node, servername) => eventually(`a certificate for ${servername}`, () =>
    ask(portOf(node), '/healthz', {ca, servername}).then(({certificate}) => certificate.serialNumber, () => null));

  await rig.start(1, optionsFor('Status.shop.test,bücher.shop.test', plain), env);
  const first = await serialAt(rig.nodes[0], 'status.shop.test');
  assert.equal(await serialAt(rig.nodes[0], 'xn--bcher-kva.shop.test'), first);
  assert.equal((await ask(plain, '/.well-known/acme-challenge/%3Cb%3E')).statusCode, 301);

  const {join_token: {token}} = await rig.api('POST', 'cluster/join-tokens', {});
  const other = await startNode(rig.folder, 'other', [...optionsFor('www.shop.test', unasked), '--join', rig.nodes[0].cluster, '--join-token', token], env);
  rig.nodes.push(other);
  const kept = await serialAt(other, 'www.shop.test');
  const restart = async (meanwhile = () => {}) => {
    await rig.nodes[1].stop();
    meanwhile();
    return rig.nodes[1] = await other.again();
  };
  assert.equal(await serialAt(await restart(), 'www.shop.test'), kept);
  const aged = certify(rig, 'aged', {from: -70, until: 20});
  await restart(() => fs.writeFileSync(`${other.data}/acme.pem`, fs.readFileSync(aged) + fs.readFileSync(`${rig.folder}/aged.key`)));
  assert.notEqual(await serialAt(rig.nodes[1], 'www.shop.test'), kept);

  const lost = await startNode(rig.folder, 'lost', optionsFor('nowhere.test', await freePort()), env);
  rig.nodes.unshift(lost);
  await eventually("the authority's words", () => /no certificate for nowhere.test, next try in 1 min: nowhere.test was not proved: ".+"/.test(lost.log()));
}));
