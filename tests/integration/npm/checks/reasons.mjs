// Each type of check and each reason, from a real node to real servers.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import test from 'node:test';

import {Rig, eventually} from '../rig.mjs';
import {startWorld} from './world.mjs';

if (!process.env.STATUSHIVE_IS_APART) {
  const apart = (...command) => spawnSync('unshare', ['--net', '--mount', ...command],
                                          {stdio: 'inherit', env: {...process.env, STATUSHIVE_IS_APART: '1'}}).status ?? 1;
  if (apart('true') === 0) process.exit(apart(...process.argv));
  console.log('SKIPPED: checks/reasons needs root and the right to make network and mount namespaces');
  process.exit(77);
}

const [web, secure, odd] = ['http://www.shop.test', 'https://www.shop.test', 'http://www.shop.test:81'];
const soon = {timeout_ms: 3000};
const login = {username: 'ada', password: 'sesame', secret_headers: 'X-Key: k', headers: 'X-Team: t'};
const proxy = {proxy: 'http://proxy.shop.test:8888', proxy_login: 'ada:sesame'};
const whole = 2500;

// URL, fields, state and reason, message (* is any text), and parts with the least that they take.
const tableFor = (client) => [
  [web, {}, 'up'],
  [secure, {keyword: 'the shop', forbidden_keyword: 'error'}, 'up'],
  ['http://bücher.test', {}, 'up'],
  [`${odd}/slow`, {}, 'up', null, {first_byte_ms: 690, total_ms: 1390}],
  [`${secure}:447`, {}, 'up', null, {tls_ms: 600}],
  [`${odd}/slow`, {degraded_over_ms: 500}, 'degraded slow_response', 'It took more than 500 ms'],
  ...['PUT', 'PATCH', 'DELETE', 'OPTIONS', 'POST'].map((method) =>
    [`${web}/echo`, {method, body: '{"a":1}', keyword: `${method} HTTP/1.1 <||> application/json 7`}, 'up']),
  [`${web}/to?/echo`, {...login, keyword: '<Basic YWRhOnNlc2FtZQ==|k|t>'}, 'up'],
  [`${web}/to?${secure}/echo`, {...login, keyword: '<||t>'}, 'up'],
  [`${web}/echo`, {bearer_token: 'sesame\n', keyword: '<Bearer sesame|'}, 'up'],
  [`${secure}/echo`, {http2: true, keyword: 'HTTP/2'}, 'up'],
  [`${web}:82/echo`, {http2: true, keyword: 'HTTP/2'}, 'up'],
  [`${web}:84`, {http2: true}, 'down'],
  ['http://dual.test/echo', {ip_family: 'ipv4', keyword: '127.0.0.1'}, 'up'],
  ['http://dual.test/echo', {ip_family: 'ipv6', keyword: '::1'}, 'up'],
  [web, {ip_family: 'ipv6'}, 'down dns_nodata', 'The name www.shop.test has no AAAA record'],
  [`${web}/echo`, {...proxy, keyword: '127.0.0.5'}, 'up'],
  [`${secure}/echo`, {...proxy, keyword: '127.0.0.5'}, 'up'],
  [secure, {proxy: proxy.proxy}, 'down proxy_failed', 'The proxy failed: *407'],
  [web, {proxy: 'socks5://proxy.shop.test'}, 'down connect_refused', 'proxy.shop.test:1080 refused the connection'],
  [web, {proxy: 'http://127.0.1.1'}, 'no_data blocked_address', 'This server may not contact 127.0.1.1 (loopback)'],

  [`${web}/503`, {keyword: 'x'}, 'down http_status', 'Status 503, expected 200-299'],
  [`${web}/loop`, {max_redirects: 2}, 'down too_many_redirects', 'More than 2 redirects'],
  [`${web}/loop`, {max_redirects: 0}, 'down http_status', 'Status 302, expected 200-299'],
  [`${web}/to?ftp://www.shop.test`, {}, 'down redirect_blocked', 'Redirected to a bad URL: *ftp*'],
  [`${web}/to?http://127.0.1.1`, {}, 'no_data blocked_address', '* 127.0.1.1 (loopback) (after 1 redirect)'],
  [web, {keyword: 'Shop'}, 'down keyword_missing', 'The answer of www.shop.test:80 lacks the expected text'],
  [web, {keyword: '(?i)^welcome .* SHOP$', keywords_are_regex: true}, 'up'],
  [web, {forbidden_keyword: 'shop'}, 'down keyword_found', 'The answer of www.shop.test:80 has the forbidden text'],
  [`${odd}/chunks`, {keyword: 'needle', degraded_over_ms: 9000}, 'up'],
  [`${web}/json`, {json_condition: 'state == UP'}, 'up'],
  [`${web}/json`, {json_condition: 'queues[0].depth < 10'}, 'down json_mismatch', 'In the answer queues[0].depth is 12.5, expected < 10'],
  ...['huge', 'bomb', 'headers', 'twice', 'feeds'].map((path) => [`${odd}/${path}`, {}, 'up']),
  [`${web}:83`, {}, 'up'],
  ...['huge', 'bomb'].map((path) => [`${odd}/${path}`, {keyword: 'y'}, 'down body_too_large', '* more than the 1048576 bytes that are read']),
  [`${odd}/more`, {}, 'down headers_too_large', 'The headers of the response of www.shop.test:81 are too long'],
  [`${odd}/unpacked`, {keyword: 'y'}, 'down http_encoding', 'The body from www.shop.test:81 does not fit its Content-Encoding'],
  [`${odd}/silent`, soon, 'down response_timeout', 'No response from www.shop.test:81 within 3000 ms', {first_byte_ms: whole}],
  [`${odd}/dribble`, soon, 'down body_timeout', '* was not complete within 3000 ms', {first_byte_ms: 990, total_ms: whole}],
  [`${odd}/reset`, {}, 'down connection_reset', 'www.shop.test:81 reset the connection'],
  [`${odd}/empty`, {}, 'down empty_reply', '* closed the connection without a response'],
  [`${odd}/cut`, {}, 'down body_truncated', `* closed the connection before the response's end`],
  [`${odd}/garbage`, {}, 'down http_protocol', '* did not answer in valid HTTP: *'],

  [`${web}:9`, {}, 'down connect_refused', 'www.shop.test:9 refused the connection'],
  ['http://127.0.0.7', soon, 'down connect_timeout', 'No answer to connecting to 127.0.0.7:80 within 3000 ms', {connect_ms: whole}],
  ['http://10.9.0.1', {}, 'down host_unreachable', 'No route to 10.9.0.1:80'],
  ['http://10.9.0.2', {}, 'down connect_failed', 'Cannot connect to 10.9.0.2:80: Permission denied'],
  ['http://10.9.0.3', {}, 'no_data network_unreachable', 'This server has no route to the network of 10.9.0.3:80'],
  ['http://gone.test', {}, 'down dns_nxdomain', 'The name gone.test does not exist'],
  ['http://text.test', {}, 'down dns_nodata', 'The name text.test has no address'],
  ['http://rcode2.broken.test', {}, 'down dns_servfail', 'The DNS server failed to look up rcode2.broken.test'],
  ['http://rcode4.broken.test', {}, 'down dns_failed', 'The lookup of rcode4.broken.test failed: *'],
  ['http://rcode5.broken.test', {}, 'down dns_refused', 'The DNS server refused to look up rcode5.broken.test'],
  ['http://silent.broken.test', soon, 'down dns_timeout', '* did not answer about silent.broken.test within 3000 ms', {dns_ms: whole}],

  ['https://expired.shop.test', {}, 'down tls_expired', 'The certificate of expired.shop.test:443 expired 3 days ago'],
  ['https://stale.shop.test', {}, 'down tls_chain_expired', 'An authority in * expired 1 day ago'],
  ['https://early.shop.test', {}, 'down tls_not_yet_valid', '* is valid only from 2*'],
  ['https://self.shop.test', {}, 'down tls_self_signed', '* is self-signed'],
  ['https://foreign.shop.test', {}, 'down tls_untrusted_root', '* an authority that is not trusted here'],
  ['https://bare.shop.test', {}, 'down tls_chain_incomplete', '* an intermediate one is missing'],
  ['https://other.shop.test', {}, 'down tls_hostname_mismatch', '* is not for other.shop.test'],
  ['https://client.shop.test', {}, 'down tls_invalid', '* is invalid: *certificate purpose'],
  ['https://self.shop.test', {ignore_tls_errors: true}, 'up tls_self_signed', '* is self-signed'],
  ['https://other.shop.test', {ignore_tls_errors: true}, 'up tls_hostname_mismatch', '* is not for other.shop.test'],
  [`${secure}:80`, {}, 'down tls_not_tls', 'www.shop.test:80 does not speak TLS'],
  [`${secure}:81`, soon, 'down tls_timeout', '* the TLS handshake did not finish within 3000 ms', {tls_ms: whole}],
  [`${secure}:444`, {}, 'down tls_version', '* have no TLS version in common'],
  [`${secure}:445`, {}, 'down tls_handshake', '* failed: tlsv1 unrecognized name'],
  [`${secure}:446`, {client_certificate: client}, 'up'],
  [`${web}/to?${secure}:446`, {client_certificate: client}, 'down http_status', 'Status 400*'],
  [`${secure}:448`, {}, 'down tls_client_cert_required', 'www.shop.test:448 demands a client certificate'],
  ['tls://www.shop.test', {min_certificate_days: 14}, 'up'],
  ['tls://soon.shop.test', {min_certificate_days: 14}, 'down tls_expires_soon', 'The certificate of soon.shop.test expires on 2*'],

  ['tcp://www.shop.test:6379', {send: 'PING\r\n', expect: 'NOAUTH'}, 'up'],
  ['ping://www.shop.test', {}, 'up'],
  ['ping://[::1]', {max_loss_percent: 0}, 'up'],
  ['ping://127.0.0.8', {}, 'degraded packet_loss', '2 of 3 pings to 127.0.0.8 were lost'],
  ['ping://127.0.0.7', soon, 'down packet_loss', '3 of 3 pings to 127.0.0.7 were lost'],
  ['dns://alias.test', {expect: '127.0.0.1'}, 'up'],
  ['dns://alias.test', {record_type: 'CNAME', expect: 'Dual.test.'}, 'up'],
  ['dns://dual.test', {record_type: 'aaaa', expect: '0:0::1', resolver: '::1'}, 'up'],
  ...Object.entries({TXT: 'v=spf1-all', MX: 'mail.shop.test', SRV: 'dual.test', CAA: 'ca.test'}).map(([type, expect]) =>
    ['dns://text.test', {record_type: type, expect, resolver: 'ns.shop.test'}, 'up']),
  ['dns://dual.test', {expect: '127.0.0.10'}, 'down dns_mismatch', 'No A record of dual.test is 127.0.0.10'],
  ['dns://dual.test', {record_type: 'MX'}, 'down dns_nodata', 'The name dual.test has no MX record'],
  ['dns://gone.test', {}, 'down dns_nxdomain', 'The name gone.test does not exist'],
  ['dns://dual.test', {...soon, resolver: '127.0.0.1:5353'}, 'down response_timeout', 'No response from 127.0.0.1:5353 *'],
  ['dns://dual.test', {resolver: '127.0.0.1:9'}, 'down connect_refused', '127.0.0.1:9 refused the connection'],
  ['dns://dual.test', {resolver: '127.0.1.1'}, 'no_data blocked_address', '* 127.0.1.1 (loopback)'],
  ...['grpc://*:86', 'grpcs://*:87', 'smtp://*', 'smtps://*', 'imap://*', 'ssh://*:2222', 'redis://*', 'postgres://*', 'mysql://*', 'mqtt://*']
    .map((url) => [url.replace('*', 'www.shop.test'), {}, 'up']),
  ...['smtp', 'imap', 'postgres'].flatMap((type) => [
    [`${type}://www.shop.test`, {starttls: true}, 'up'],
    [`${type}://dual.test`, {starttls: true}, 'down tls_hostname_mismatch', '* is not for dual.test']]),
  ...['SMTP', 'IMAP', 'Redis', 'PostgreSQL', 'MySQL', 'MQTT'].map((name) =>
    [`${name}://www.shop.test:83`, {}, 'down wrong_protocol', `www.shop.test:83 does not speak ${name}`]),
  ['ssh://www.shop.test:80', {}, 'down wrong_protocol', '* does not speak SSH'],
  ['grpc://www.shop.test:82', {}, 'down wrong_protocol', '* does not speak gRPC'],
  ['grpc://www.shop.test:86/billing', {}, 'down service_error', 'www.shop.test:86 answers with an error: NOT_SERVING'],
  ['grpc://www.shop.test:86/nothing', {}, 'down service_error', '*: NOT_FOUND'],
  ['ws://www.shop.test:85/feed', {bearer_token: 'sesame'}, 'up'],
  ['ws://www.shop.test:85', {}, 'down http_status', 'Status 401, expected 101'],
  ['smtp://www.shop.test:26', {}, 'down service_error', '*: 421 Come back later'],
  ['imap://www.shop.test:144', {}, 'down service_error', '*: BYE Too busy'],
  ['postgres://www.shop.test:5433', {}, 'down service_error', '*: the database system is *'],
  ['rediss://www.shop.test:6380', {password: 'sesame'}, 'up'],
  ['redis://www.shop.test', {password: 'barley'}, 'down login_refused', 'www.shop.test:6379 refused the login'],
  ['mqtt://www.shop.test', {username: 'ada', password: 'pass word'}, 'up'],
  ['mqtt://www.shop.test', {username: 'ada', password: 'x'.repeat(300)}, 'down login_refused', '* refused the login'],
];

// pushes.mjs causes those of pushes, and unit/actors/checks those that the API does not let come about. No revocation list is read.
const elsewhere = ['push_late', 'push_failed', 'push_awaited', 'url_invalid', 'url_scheme', 'cancelled', 'overloaded', 'internal', 'tls_revoked'];

async function heartbeatOf(rig, url, fields) {
  const {id} = await rig.monitor('row', url, {interval_seconds: 60, confirm: 0, opens_incidents: false, ...fields});
  const beat = await eventually(url, async () => (await rig.api('GET', `monitors/${id}/heartbeats?include=no_data`)).heartbeats[0]);
  await rig.api('DELETE', `monitors/${id}`);
  return beat;
}

function compare(beat, [url, , expected, message = null, least = {}]) {
  if (expected === 'down') return assert.equal(beat.state, 'down');
  assert.equal([beat.state, beat.reason].join(' ').trim(), expected, beat.message ?? undefined);
  assert.match(String(beat.message), new RegExp(`^${String(message).replace(/[.()[\]]/g, '\\$&').replaceAll('*', '.*')}$`));
  if (url.startsWith('ping')) return;
  const {total_ms: total, ...parts} = beat.timings;
  assert(total === beat.response_time && Object.values(parts).reduce((a, b) => a + b) <= total, JSON.stringify(beat));
  for (const [part, ms] of Object.entries(least)) assert(beat.timings[part] >= ms, JSON.stringify(beat.timings));
  if (beat.reason || !/^(https|tls|smtps|rediss|grpcs):/.test(url)) return;
  assert.deepEqual([beat.certificate_issuer, Math.round((Date.parse(beat.certificate_expires_at) - Date.now()) / 86400e3)], ['middle', 90]);
}

async function play(rig, row) {
  const [url, fields] = row;
  // A capital in the host leaves the request to libcurl.
  const urls = new Set([url, url.replace(/(?<=^https?:\/\/)[a-z]/, (letter) => letter.toUpperCase())]);
  const beats = await Promise.all([...urls].map((one) => heartbeatOf(rig, one, fields)));
  for (const one of beats) {
    compare(one, row);
    for (const name of ['message', 'status_code', 'certificate_expires_at']) assert.equal(one[name], beats[0][name]);
  }
}

test('each server gives its reason, message and timings, on both paths', () => Rig.play(async (rig) => {
  const table = tableFor(await startWorld(rig));
  await rig.start(1, ['--reference-target', 'http://reference.shop.test', '--reference-target', 'tcp://127.0.0.9:80'],
                  {SSL_CERT_FILE: `${rig.folder}/root.crt`});
  await rig.api('PUT', 'cluster/settings', {allow_targets: ['127.0.0.0/24', '::1', '10.9.0.0/24']});
  const wrong = [];
  const playAll = (rows) => Promise.all(Array.from({length: 6}, async () => {
    for (const row of rows) await play(rig, row).catch(({message}) => wrong.push(`${row[0]} ${row[2]}: ${message}`));
  }));
  await playAll(table.values());
  fs.writeFileSync('/proc/sys/net/ipv4/ping_group_range', '0 0');
  await playAll(table.filter(([url]) => url.startsWith('ping')).values());
  assert(wrong.length === 0, wrong.join('\n'));

  const sentences = fs.readFileSync(`${process.env.STATUSHIVE_SOURCE_DIR}/proto/model/checks/reasons.cpp`, 'utf8');
  assert.deepEqual(new Set([...table.flatMap((row) => row[2].split(' ').slice(1)), ...elsewhere]), new Set(sentences.match(/(?<=^ {4}\{)\w+/gm)));
  console.log(`${table.length} rows`);
}));
