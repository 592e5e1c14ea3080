// Against smtp-server, read by postal-mime.
import assert from 'node:assert/strict';
import {once} from 'node:events';
import {buffer} from 'node:stream/consumers';
import test from 'node:test';
import PostalMime from 'postal-mime';
import {SMTPServer} from 'smtp-server';

import {certificate} from './certificate.mjs';
import {Rig, eventually} from '../rig.mjs';

async function mailServer(rig, options) {
  const got = [];
  const server = new SMTPServer({
    disableReverseLookup: true,
    authMethods: ['PLAIN', 'XOAUTH2'],
    onAuth: ({password, accessToken}, session, done) => {
      if (password === 'right' || accessToken === 'token 2') return done(null, {user: 1});
      return accessToken ? done(null, {data: {status: '401'}}) : done(new Error('5.7.8 no way'));
    },
    onRcptTo: ({address}, session, done) => done(address.startsWith('x') && new Error('who?')),
    onData: async (stream, {secure}, done) => {
      got.push({...await PostalMime.parse(await buffer(stream)), secure});
      done();
    },
    ...options,
  }).on('error', () => {});  // Clients that do not trust it hang up.
  await once(server.listen(0, '127.0.0.1'), 'listening');
  rig.endings.push(() => server.close());
  return {got, settings: {host: '127.0.0.1', port: server.server.address().port, password: 'right',
                          from: 'status@acme.example', to: 'ops@acme.example'}};
}

test('mail goes by STARTTLS or TLS, with a password or OAuth', () => Rig.play(async (rig) => {
  const tls = certificate(rig.folder, 80);
  await rig.start(1, [], tls.trust);
  const {got, settings} = await mailServer(rig, tls);
  const channel = await rig.channel('email', settings);
  const answer = async (other) => {
    const {outcome, words} = await rig.test(channel, other);
    return `${outcome}: ${words}`;
  };
  const at = async (options) => (await mailServer(rig, options)).settings;
  assert.match(await answer({}), /^delivered: 250/);
  assert(got[0].secure);
  assert.match(await answer({...await at({...tls, secure: true}), security: 'tls'}), /^delivered/);
  assert.match(await answer({password: 'wrong'}), /^gone: 535 .*no way/);
  assert.match(await answer({to: 'x@acme.example'}), /^refused: 550 .*who\?/);
  assert.match(await answer(await at({disabledCommands: ['STARTTLS']})), /^gone: STARTTLS/);
  assert.match(await answer(await at({})), /^later: SSL certificate/);

  const issuer = await rig.server(
      () => [200, JSON.stringify({access_token: `token ${issuer.got.length}`, expires_in: 3599})]);
  const oauth = {password: null, oauth_url: issuer.url, oauth_client: 'id', oauth_secret: 'a&b'};
  for (let i = 0; i < 2; ++i) assert.match(await answer(oauth), /^delivered/);
  assert.equal(issuer.got.length, 2, 'one that is refused, and one that is kept');
  assert.equal(new URLSearchParams(issuer.got[0].body).get('client_secret'), 'a&b');

  got.length = 0;
  const site = await rig.server(() => [got.length === 0 ? 503 : 200]);
  const name = 'Café <b>☕ '.repeat(8).trim();
  await rig.monitor(name, site.url);
  await eventually('two mails', () => got.length === 2);
  assert.deepEqual(got.map((one) => one.subject), [`[down] ${name}`, `[up] ${name}`]);
  assert.equal(got[1].inReplyTo, got[0].messageId);
  assert(got[0].text.includes(name) && got[0].html.includes('Café &lt;b&gt;☕'));
}));

test('a visitor subscribes, confirms, and leaves with one click', () => Rig.play(async (rig) => {
  const tls = certificate(rig.folder, 80);
  await rig.start(1, [], tls.trust);
  const {got, settings} = await mailServer(rig, tls);
  const {status_page: {id}} = await rig.api('POST', 'status-pages', {name: 'Acme'});
  const page = `${rig.nodes[0].base}/status/acme`;
  const offers = async () => (await (await fetch(page)).text()).includes('/subscribe"');
  const post = (url, form) => fetch(url, {method: 'POST', body: new URLSearchParams(form)});
  const mail = (n) => eventually('a mail', () => got.filter(({to}) => to[0].address[0] === 'a')[n]);
  const confirmed = async () =>
      (await rig.api('GET', `status-pages/${id}/subscribers`)).subscribers.map((one) => one.confirmed);
  assert(!await offers());
  await rig.test(await rig.channel('email', settings, {status_page_id: id}));
  await eventually('the offer', offers);

  const wrong = await post(`${page}/subscribe`, {email: '"><i>a@b.example\r\nRSET'});
  assert.equal(wrong.status, 400);
  assert.doesNotMatch(await wrong.text(), /<i>/);
  await post(`${page}/subscribe`, {email: ' ana@b.example '});
  const [link] = /http\S+/.exec((await mail(0)).text);
  await fetch(link);
  assert.deepEqual(await confirmed(), [false]);
  await post(link, {});
  await rig.api('POST', 'incidents', {title: 'Slow', message: 'We look.', status_page_id: id});
  const update = await mail(1);
  assert.equal(update.subject, '[investigating] Acme: Slow');
  const header = (name) => update.headers.find((one) => one.key === name).value;
  const leave = header('list-unsubscribe').slice(1, -1);
  await fetch(leave);
  assert.deepEqual(await confirmed(), [true]);
  assert.equal((await post(leave, header('list-unsubscribe-post'))).status, 200);
  assert.deepEqual(await confirmed(), []);
}));
