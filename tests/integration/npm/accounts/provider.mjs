// OpenID Connect, against the provider of npm's oidc-provider and against one that lies.
import assert from 'node:assert/strict';
import {once} from 'node:events';
import http from 'node:http';
import test from 'node:test';
import Provider from 'oidc-provider';

import {startProxy} from '../dashboard/proxy.mjs';
import {Visit} from '../dashboard/visit.mjs';
import {email} from '../nodes.mjs';
import {Rig} from '../rig.mjs';

const clientSecret = 'a secret: with + and %';
const optionsFor = (issuer) => ['--oidc-issuer', issuer, '--oidc-client-id', 'hive'];

/// Signs in whoever `provider.person` is, without a question.
async function startProvider(rig, callback) {
  const listener = http.createServer();
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  rig.endings.push(() => listener.close().closeAllConnections());
  // By name: to the browser it is another site.
  const provider = {issuer: `http://localhost:${listener.address().port}`};
  const oidc = new Provider(provider.issuer, {
    clients: [{client_id: 'hive', client_secret: clientSecret, redirect_uris: [callback]}],
    claims: {email: ['email', 'email_verified'], profile: ['access']},
    features: {devInteractions: {enabled: false}},
    cookies: {keys: ['for tests']},
    pkce: {required: () => true},
    findAccount: (_, sub) => ({accountId: sub, claims: () => ({sub, ...provider.person})}),
  });
  listener.on('request', async (request, response) => {
    if (!request.url.startsWith('/interaction/')) return oidc.callback()(request, response);
    const grant = new oidc.Grant({accountId: provider.person.email, clientId: 'hive'});
    grant.addOIDCScope('openid email profile');
    await oidc.interactionFinished(request, response, {login: {accountId: grant.accountId}, consent: {grantId: await grant.save()}});
  });
  return provider;
}

test('the provider says who gets in and as what, also behind a proxy with a path', () => Rig.play(async (rig) => {
  const proxy = await startProxy(rig);
  const provider = await startProvider(rig, `${proxy.base}/auth/v1/session/callback`);
  await rig.start(1, [...optionsFor(provider.issuer), '--public-url', proxy.base, '--oidc-roles-claim', 'access.teams',
                      '--oidc-role', 'ops=editor,staff=viewer'], {STATUSHIVE_OIDC_CLIENT_SECRET: clientSecret});
  const roleOf = async (address) => (await rig.api('GET', 'users')).users.find((one) => one.email === address)?.role;
  const arrive = async (person, expected) => {
    provider.person = person;
    const v = await Visit.begin(rig, proxy);
    await v.open('/incidents');
    await v.follow(v.w.signInWith('localhost'));
    if (expected) {
      await v.see(v.w.providerRefusals[expected]);
      await v.look('login-provider');
    } else {
      await v.page.locator('#main h1').waitFor();
      assert.equal(v.page.url(), `${proxy.base}/incidents`);
    }
    v.complaints = v.complaints.filter((one) => !one.startsWith(`loads ${provider.issuer}`));
    await v.end();
  };
  await arrive({email: 'Ada@example.com', email_verified: true, access: {teams: ['staff', 'ops']}});
  assert.equal(await roleOf('ada@example.com'), 'editor');
  assert.equal((await rig.api('GET', 'team')).colleagues.length, 2);
  await arrive({email: 'ada@example.com', email_verified: true, access: {teams: ['staff']}});
  assert.equal(await roleOf('ada@example.com'), 'viewer');
  await arrive({email: 'eve@example.com', email_verified: true, access: {teams: ['guests']}}, '#not_admitted');
  assert.equal(await roleOf('eve@example.com'), undefined);
}));

test('what is not for this sign-in lets nobody in, and the log says why', () => Rig.play(async (rig) => {
  let claims;
  const liar = await rig.server(({url}) => [200, JSON.stringify(url === '/token' ?
    {id_token: `e30.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.x`} :
    {issuer: liar.url, authorization_endpoint: `${liar.url}/ask`, token_endpoint: `${liar.url}/token`})]);
  await rig.start(1, optionsFor(liar.url));
  const routes = `${rig.nodes[0].base}/auth/v1/session`;
  const outcome = async (changes, {next = '/alerts', ...brought} = {}) => {
    const away = await fetch(`${routes}/provider?${new URLSearchParams({next})}`, {redirect: 'manual'});
    const asked = Object.fromEntries(new URL(away.headers.get('location')).searchParams);
    claims = {iss: liar.url, sub: '1', aud: 'hive', exp: Math.round(Date.now() / 1000) + 60, nonce: asked.nonce, email, ...changes};
    const {cookie, state} = {cookie: away.headers.get('set-cookie').split(';')[0], state: asked.state, ...brought};
    const back = await fetch(`${routes}/callback?code=c&state=${state}`, {redirect: 'manual', headers: {cookie}});
    const place = back.headers.get('location').slice('../../..'.length);
    assert.equal(back.headers.get('set-cookie').includes('statushive_session='), !place.includes('#'));
    return place;
  };
  assert.equal(await outcome({}), '/alerts');
  assert.equal(await outcome({aud: ['other', 'hive'], azp: 'hive'}, {next: '//elsewhere.example'}), '/');
  for (const lie of [{iss: 'https://other.example'}, {aud: 'other'}, {azp: 'other'}, {exp: 1e9}, {nonce: 'old'}]) {
    assert.equal(await outcome(lie), '/login#provider_failed');
  }
  assert.match(rig.nodes[0].log(), /the ID token's aud is "other"/);
  for (const brought of [{state: 'of-another-browser'}, {cookie: 'none=none'}]) assert.equal(await outcome({}, brought), '/login#provider_failed');
  for (const person of [{email_verified: false}, {email: 'stranger@example.com'}]) assert.equal(await outcome(person), '/login#not_admitted');
  liar.answer = () => [500, 'out of order'];
  assert.equal(await outcome({}), '/login#provider_failed');
}));
