import assert from 'node:assert/strict';
import test from 'node:test';

import {Visit} from '../dashboard/visit.mjs';
import {ctl, email, password} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {codeOf, logIn, turnOn} from './codes.mjs';

test('a code is needed, is good once in the whole cluster, and cannot be guessed at leisure', () => Rig.play(async (rig) => {
  await rig.start(2);
  const offer = await rig.api('GET', 'me/second-factor');
  const refusalOf = async (body) => (await (await rig.ask('POST', 'me/second-factor', {secret: offer.secret, ...body})).json()).field;
  assert.equal(await refusalOf({current_password: password, otp: codeOf(offer.secret, 5)}), 'otp');
  assert.equal(await refusalOf({current_password: 'something else', otp: codeOf(offer.secret)}), 'current_password');

  const {secret, used, recovery} = await turnOn(rig, password);
  const [one, other] = rig.nodes;
  await eventually('the other node knows', async () => await logIn(other, {email, password}) === 'otp_required');
  assert.equal(await logIn(one, {email, password: 'something else'}), 'invalid_grant');
  assert.equal(await logIn(one, {email, password, otp: used}), 'invalid_grant');
  for (const otp of [codeOf(secret, 1), recovery[0]]) {
    const outcomes = await Promise.all(rig.nodes.map((node) => logIn(node, {email, password, otp})));
    assert.deepEqual(outcomes.sort(), ['in', 'invalid_grant']);
  }

  const login = ['--server', one.base, 'login', '--email', email];
  assert.match((await ctl(one, login, password)).errors, /--otp CODE/);
  assert.equal((await ctl(one, [...login, '--otp', recovery[1].toUpperCase()], password)).code, 0);
  const [{after}] = (await rig.api('GET', 'audit?action=set_second_factor')).audit;
  assert.equal(after.has_second_factor, true);

  for (let i = 0; i < 12; ++i) await logIn(other, {email, password, otp: i % 2 ? '000000' : undefined});
  for (let i = 0; i < 6; ++i) await logIn(other, {email, password, otp: '000000'});
  assert.equal(await logIn(other, {email, password, otp: recovery[2]}), 'too_many_attempts');
}));

test('a person turns it on in the dashboard, signs in with it, and turns it off', () => Rig.play(async (rig) => {
  await rig.start(1);
  const v = await Visit.begin(rig);
  const {w} = v;
  await v.signIn('/settings');
  await v.press(w.turnOn);
  const secret = await v.page.locator('dialog code').textContent();
  await v.look('second-factor');
  await v.fill({otp: codeOf(secret), current_password: password});
  await v.press(w.turnOn);
  await v.see(w.keepRecoveryCodes);
  await v.look('recovery-codes');
  await v.press(w.close);
  await v.press(w.signOut);
  await v.see(w.stay);
  await v.fill({email, password});
  await v.press(w.signIn);
  await v.page.locator('[autocomplete=one-time-code]:focus').waitFor();
  await v.look('login-code');
  await v.page.keyboard.type(`${codeOf(secret, 1)}\n`);
  await v.page.locator('#main h1').waitFor();
  await v.open('/settings');
  await v.press(w.turnOff);
  await v.fill({current_password: password});
  await v.press(w.turnOff);
  await v.see(w.factorIsOff);
  assert.equal(await logIn(rig.nodes[0], {email, password}), 'in');
  await v.end();
}));
