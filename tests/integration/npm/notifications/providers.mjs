// The types without a real counterpart here, against a server that holds them to schemas.mjs.
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import {promisify} from 'node:util';
import Ajv from 'ajv';

import {Rig, eventually} from '../rig.mjs';
import {providers} from './schemas.mjs';

const ajv = new Ajv();

function judge(type, line, {headers, body}) {
  const wanted = providers[type];
  assert.match(line, wanted.line);
  if (wanted.login) assert.match(headers[wanted.login[0]], wanted.login[1]);
  assert.match(headers['content-type'], wanted.isForm ? /x-www-form-urlencoded/ : /json/);
  assert(Buffer.byteLength(body) <= (wanted.bytes ?? Infinity), 'too many bytes');
  const parsed = wanted.isForm ? Object.fromEntries(new URLSearchParams(body)) : JSON.parse(body);
  assert(ajv.validate(wanted.body, parsed), ajv.errorsText());
}

test('every type sends what its provider takes, and heeds its answers', () => Rig.play(async (rig) => {
  const complaints = [];
  let instead;
  const sink = await rig.server((request) => {
    const [, type, url] = /^\/(\w+)\/https:\/\/(.*)/.exec(request.url);
    try {
      judge(type, `${request.method} ${url}`, request);
    } catch (error) {
      complaints.push(`${type}: ${error.message}`);
    }
    return instead ?? providers[type].yes ?? [200, '{}'];
  });
  // The built-in declarations, but each address is a path of the sink, and no rate slows the test.
  const declared = fs.readFileSync(process.env.STATUSHIVE_BUILT_IN_TYPES, 'utf8')
      .replace(/^(\[(\w+)\.[^[]*?^url = ")(?:(\{[^}]*)\})?/gm,
               (all, head, type, hole) => `${head}${sink.url}/${type}/${hole ? `${hole}|raw}` : ''}`)
      .replace(/every = "\w+"/g, 'every = "0s"');
  assert.doesNotMatch(declared, /^url = "(?!http:\/\/127\.0\.0\.1:)/m);
  fs.writeFileSync(path.join(rig.folder, 'local.toml'), declared);
  await rig.start(1, ['--channel-types', rig.folder]);

  const {channel_types: types} = await rig.api('GET', 'channel-types');
  assert.deepEqual(types.map((one) => one.name).filter((name) => !providers[name]),
                   ['alertmanager', 'email', 'webhook']);
  for (const {name, settings} of types.filter((one) => providers[one.name])) {
    const needed = settings.filter((one) => one.required).map((one) => [one.name, one.example]);
    const channel = await rig.channel(name, Object.fromEntries(needed));
    for (const [answer, outcome] of [[[429, '', {'Retry-After': 1}], 'later'], [[500], 'later'],
                                     [[302, '', {Location: sink.url}], 'refused'], [[410], 'gone'],
                                     [undefined, 'delivered']]) {
      instead = answer;
      assert.equal((await rig.test(channel)).outcome, outcome, name);
    }
  }

  let rounds = 1;
  const allTold = () => {
    const wanted = ++rounds * Object.keys(providers).length;
    return eventually(`${wanted} messages`, async () =>
        (await rig.api('GET', 'notifications?state=accepted&limit=1')).total === wanted);
  };
  const hostile = (length) => [...'<!channel> *x* <b> & "😀" '.repeat(400)].slice(0, length).join('');
  const site = await rig.server(() => [503]);
  await rig.monitor(hostile(200), site.url);
  await allTold();
  site.answer = () => [200];
  await allTold();
  const {incident} = await rig.api('POST', 'incidents',
                                   {title: hostile(300), message: hostile(10000), severity: 'critical'});
  await allTold();
  await rig.api('PUT', `incidents/${incident.id}`, {acknowledged: true});
  await allTold();
  assert.deepEqual([...new Set(complaints)], []);
}));

test('warnings, an alias, templates and a hidden target work from end to end', () => Rig.play(async (rig) => {
  const home = await rig.server(({method}) => [200, method === 'GET' ? '{"room_id":"!r:x"}' : '{"event_id":"$e"}']);
  const site = await rig.server(() => [503]);
  await rig.start(1);
  const ctl = (...words) => promisify(execFile)(path.join(process.env.STATUSHIVE_BIN_DIR, 'statushivectl'), words,
      {env: {...process.env, STATUSHIVE_SERVER: rig.nodes[0].base, STATUSHIVE_TOKEN: rig.token}});
  assert.match((await ctl('channel', 'types', 'whatsapp')).stdout, /^template: .*two parameters/m);
  const {stderr} = await ctl('channel', 'create', 'Odd', 'slack', '--set', `url=${home.url}/s3cret`, '--active', 'false');
  assert.match(stderr, /^warning: The setting url does not have the form/m);
  assert.doesNotMatch(stderr, /s3cret/);

  const channel = await rig.channel('matrix', {server: home.url, token: 'syt_abc', room: '#ops:x', hide_target: true,
                                               title_template: '{monitor.tags}: {title}', text_template: '{monitor.description}'});
  assert.match(channel.warnings.join(), /^Links in messages lead to http:\/\/127\.0\.0\.1/);
  assert.deepEqual((await rig.api('GET', `channels/${channel.id}`)).channel.warnings, channel.warnings);
  const wrong = await rig.ask('PUT', `channels/${channel.id}`, {settings: {text_template: 'a {b}'}});
  assert.equal(wrong.status, 400);
  assert.match(await wrong.text(), /\{b\} at character 3/);

  const {id} = await rig.monitor('Shop', site.url, {tags: ['eu'], description: 'Call <Ana>'});
  const sent = await eventually('the alert', () => home.got.find(({body}) => body.includes('Shop')));
  assert.match(sent.url, /\/rooms\/%21r%3Ax\/send\//);
  const {body, formatted_body: html} = JSON.parse(sent.body);
  assert.match(html, /^<b>eu: Shop is down<\/b><br><pre>Call &lt;Ana&gt;<\/pre>/);
  const link = body.split('\n').at(-1);
  const page = await (await fetch(link)).text();
  assert(page.includes('Reason') && !page.includes(site.url));
  const [, href] = /<a href="([^"]*)">View the monitor/.exec(page);
  assert.equal(new URL(href, link).href, `${rig.nodes[0].base}/monitors/${id}`);
}));
