// What the dashboard asks of the API, on three nodes of which each lacks some of the heartbeats.
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {randomUUID} from 'node:crypto';
import http from 'node:http';
import test from 'node:test';
import {promisify} from 'node:util';
import zlib from 'node:zlib';

import {email, password} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';

/// With no header but those given, and the body as it came.
function raw(url, headers = {}, method = 'GET', body = undefined) {
  return new Promise((answered, failed) => http.request(url, {method, headers, agent: false}, async (answer) => {
    answered({status: answer.statusCode, headers: answer.headers, body: Buffer.concat(await answer.toArray())});
  }).on('error', failed).end(body));
}

test('the API of the dashboard', (t) => Rig.play(async (rig) => {
  await rig.start(3);
  const [{base}, second] = rig.nodes;
  const site = await rig.server(({url}) => [url === '/bad' ? 503 : 200]);
  const ids = [];
  for (let i = 10; i < 34; ++i) {
    ids.push((await rig.monitor(`m${i}`, `${site.url}/${i < 12 ? 'bad' : ''}`, {tags: [i < 12 ? 'bad' : 'good']})).id);
  }
  const refusal = async (...request) => (await rig.ask(...request)).json();
  const ctl = (...words) => promisify(execFile)(`${process.env.STATUSHIVE_BIN_DIR}/statushivectl`, words,
    {env: {...process.env, STATUSHIVE_SERVER: base, STATUSHIVE_TOKEN: rig.token, XDG_CONFIG_HOME: rig.folder}}).catch((failed) => failed);
  await eventually('three checks of each, from whichever node', async () =>
    (await rig.api('GET', `pulses?ids=${ids}`)).pulses.filter(({results}) => /^(000|222)/.test(results)).length === ids.length);
  const {incidents} = await eventually('two incidents', () => rig.api('GET', 'incidents?status=open').then((all) => all.total === 2 && all));

  await t.test('the overview has all monitors, and events go on exactly behind it', async () => {
    const {states, monitors, event_id: last} = await rig.api('GET', 'overview');
    assert.deepEqual([states, monitors.id], [{up: 22, down: 2}, ids]);
    assert.deepEqual(['reason', 'uptime_30d', 'day', 'tags'].map((column) => monitors[column].slice(1, 3)),
      [['http_status', null], ['0.00', '100.00'], ['2', '0'].map((digit) => digit.padStart(48, '4')), [['bad'], ['good']]]);
    assert.equal(monitors.response_ms.filter(Number.isInteger).length, 22);
    await rig.api('PUT', `monitors/${ids[5]}`, {retries: 1});
    const events = await (await rig.ask('GET', `events?follow=false&types=monitor_*&last_event_id=${last}`)).text();
    assert.deepEqual(events.match(/^event: .*/gm), ['event: monitor_updated']);
  });

  await t.test('series have percentiles, and monitors, stats and outages say why', async () => {
    for (const step of ['1m', '1d']) {
      for (const id of ids.slice(2)) {
        const [point] = (await rig.api('GET', `monitors/${id}/series?step=${step}&from=${new Date(Date.now() - 6e5).toISOString()}`)).series.points;
        const times = ['min', 'p50', 'p95', 'p99', 'max'].map((which) => point[`${which}_response_ms`]);
        assert.deepEqual(times.filter(Number.isInteger).sort((a, b) => a - b), times);
      }
    }
    const {monitor} = await rig.api('GET', `monitors/${ids[0]}`);
    assert.match(`${monitor.state_reason} ${monitor.state_message}`, /^http_status .*503/);
    assert.deepEqual((await rig.api('GET', `monitors/${ids[0]}/stats`)).stats.failures.map(({reason, outages}) => [reason, outages]), [['http_status', 1]]);
    assert.deepEqual((await rig.api('GET', 'outages')).outages.map((one) => one.incident_id).sort(), incidents.map(({id}) => id).sort());
  });

  await t.test('each node tries a check, within the rules for addresses', async () => {
    const {checks} = await rig.api('POST', 'checks', {url: site.url});
    assert.deepEqual(checks.map(({node, state, address}) => [node, state, address]), rig.nodes.map(({name}) => [name, 'up', '127.0.0.1']));
    assert.equal((await refusal('POST', 'checks', {url: site.url.replace('127.0.0.1', '[::1]')})).field, 'url');
  });

  await t.test('many are changed each by itself, and a wrong request changes none', async () => {
    const unknown = Array.from({length: 150}, () => randomUUID());
    const {changed, refused} = await rig.api('PATCH', 'monitors', {ids: [...unknown, ...ids], set: {timeout_ms: 9000}});
    assert.deepEqual([changed, refused.map(({id}) => id)], [24, unknown]);
    for (const [body, field] of [[{set: {retries: 1}}, 'ids'], [{filter: {tags: 'bad'}, set: {}}, 'tags'], [{ids, set: {retries: 11}}, 'retries']]) {
      assert.equal((await refusal('PATCH', 'monitors', body)).field, field);
    }
  });

  await t.test('another account sees and changes nothing of it', async () => {
    const own = rig.token;
    await rig.api('POST', 'users', {email: 'other@example.com', password});
    rig.token = (await rig.api('POST', '../auth/v1/token?grant_type=password', {email: 'other@example.com', password})).access_token;
    assert.deepEqual([(await rig.api('GET', 'overview')).total, (await rig.api('GET', 'outages')).total, (await rig.api('GET', `pulses?ids=${ids}`)).pulses,
      (await rig.api('GET', 'team')).colleagues.length, (await rig.api('PATCH', 'monitors', {ids, set: {active: false}})).changed], [0, 0, [], 1, 0]);
    const page = (await rig.api('POST', 'status-pages', {name: 'Other'})).status_page;
    const {incident} = await rig.api('POST', 'incidents', {title: 'Theirs'});
    for (const request of [['GET', `outages?monitor_id=${ids[0]}`], ['GET', `incidents/${incidents[0].id}/timeline`],
      ['POST', `incidents/${incident.id}/merge`, {incident_ids: [incidents[0].id]}], ['POST', `status-pages/${page.id}/preview`, {monitor_ids: ids}]]) {
      assert.equal((await refusal(...request)).code, 'not_owner');
    }
    const trials = await Promise.all(Array.from({length: 45}, () => refusal('POST', 'checks', {url: site.url})));
    assert(trials.some(({code}) => code === 'rate_limited'));
    rig.token = own;
  });

  await t.test('a draft of one node is shown by another, unless it was changed', async () => {
    const page = (await rig.api('POST', 'status-pages', {name: 'Acme', monitor_ids: ids, password, domains: ['status.example']})).status_page;
    const {draft} = await rig.api('POST', `status-pages/${page.id}/preview`, {name: 'A <draft>'});
    assert(!Buffer.from(draft, 'base64url').includes('argon2'));
    const {body, headers} = await raw(`${second.base}/status/preview`, {}, 'POST', `draft=${draft}`);
    assert.match(String(body), /A &lt;draft&gt;[^]*m33/);
    assert.match(headers['content-security-policy'], /frame-ancestors 'self'$/);
    assert.equal((await raw(`${second.base}/status/preview`, {}, 'POST', `draft=A${draft.slice(1)}`)).status, 404);
  });

  await t.test('the cookie works on each node, for the own pages only, until the session ends', async () => {
    const route = '/auth/v1/session';
    const login = JSON.stringify({email, password});
    for (const from of [{}, {Origin: 'http://other.example'}, {'Origin': base, 'Sec-Fetch-Site': 'same-site'}]) {
      assert.equal(JSON.parse((await raw(base + route, from, 'POST', login)).body).code, 'invalid_header');
    }
    const {headers, body} = await raw(base + route, {'Origin': base.replace('http', 'https'), 'X-Forwarded-Proto': 'https'}, 'POST', login);
    const [Cookie, ...attributes] = headers['set-cookie'][0].split('; ');
    assert.deepEqual(attributes, ['HttpOnly', 'SameSite=Strict', `Path=${route}`, 'Secure']);
    assert(!body.includes(Cookie.split('=')[1]));
    const own = {Cookie, 'Origin': second.base, 'X-Index': headers['x-index']};
    const statusOf = async (method, path, more) => (await raw(second.base + path, {...own, ...more}, method)).status;
    assert.deepEqual([await statusOf('POST', `${route}/token`), await statusOf('POST', `${route}/token`, {Cookie: `${Cookie.slice(0, -8)}AAAAAAAA`}),
      await statusOf('GET', '/api/me'), await statusOf('DELETE', route), await statusOf('POST', `${route}/token`)], [200, 400, 401, 204, 400]);
  });

  await t.test('files and larger JSON are packed for who asks, and a page’s domain has no dashboard', async () => {
    const document = await raw(base, {Accept: 'text/html'});
    assert.equal(document.headers['content-security-policy'], "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; " +
      "connect-src 'self'; manifest-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'");
    assert.equal((await raw(base, {'Accept': 'text/html', 'If-None-Match': document.headers.etag})).status, 304);
    const script = `/${/app\/main\.\w+\.js/.exec(document.body)}`;
    for (const [path, coding, unpack] of [[script, 'br', zlib.brotliDecompressSync], [script, 'gzip', zlib.gunzipSync], ['/api/status-pages', 'gzip', zlib.gunzipSync]]) {
      const [plain, packed] = await Promise.all(['gzip;q=0', coding].map((one) => raw(base + path, {'Accept-Encoding': one, 'Authorization': `Bearer ${rig.token}`})));
      assert.deepEqual([unpack(packed.body), packed.headers['content-encoding'], plain.headers.vary], [plain.body, coding, 'Accept-Encoding']);
    }
    assert.match((await raw(base + script)).headers['cache-control'], /immutable/);
    assert.equal((await raw(`${base}/app/main.OLDER.js`)).headers['cache-control'], 'no-store');
    for (const path of ['/', '/login']) assert(!(await raw(base + path, {Host: 'status.example', Accept: 'text/html'})).body.includes('start.js'));
  });

  await t.test('statushivectl has the same', async () => {
    assert.match((await ctl('monitor', 'create', 'New', site.url, '--dry-run')).stdout, /node-2 +up +200/);
    assert.match((await ctl('monitor', 'create', 'New', `${site.url}/bad`, '--dry-run')).stderr, /no node finds it up/);
    assert.match((await ctl('monitor', 'outages', '--monitor', 'm10')).stdout, /m10 +down +http_status\n$/);
    await ctl('incident', 'merge', ...incidents.map(({id}) => id));
    assert.equal((await ctl('incident', 'timeline', incidents[0].id)).stdout.match(/transition +m1[01] +down/g).length, 2);
    assert.equal((await ctl('monitor', 'update-tagged', 'bad', '--active', 'no')).stdout, 'monitors changed: 2\n');
    assert.equal(JSON.parse((await ctl('incident', 'list', '--status', 'open', '-o', 'json')).stdout).total, 0);
    assert.equal((await rig.api('GET', 'monitors')).total, 24);
  });
}));
