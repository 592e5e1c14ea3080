// What goes wrong under an open page.
import assert from 'node:assert/strict';
import test from 'node:test';

import {password} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {startProxy} from './proxy.mjs';
import {Visit} from './visit.mjs';

const anyStatus = /./;

test('nodes die one by one: the page goes on, then says how old it is, and loses nothing', () => Rig.play(async (rig) => {
  await rig.start(3);
  const site = await rig.server();
  await rig.monitor('Shop', site.url);
  const v = await Visit.begin(rig, await startProxy(rig));
  const {w} = v;
  await v.signIn();
  await v.see(w.allUp(1));

  const revivals = [await rig.kill('node-0')];
  site.answer = () => [503];
  await v.follow(w.writeUpdate);
  await v.fill({message: 'We are on it.'});
  await v.page.locator('.old-banner').waitFor({state: 'detached'});

  revivals.push(await rig.kill('node-1'));
  await v.press(w.publish);
  await v.see(w.nodeIsBehind);
  revivals.push(await rig.kill('node-2'));
  await v.see(w.cutSince('').slice(0, -1));
  assert.match(await v.page.title(), /^\(\?\)/);
  const durations = await v.page.locator('.below').textContent();
  await v.page.locator('form .failed').waitFor();
  await v.look('not-connected');
  await v.page.waitForTimeout(1100);
  assert.equal(await v.page.locator('.below').textContent(), durations);

  await Promise.all(revivals.map((revive) => revive()));
  await eventually('the page is live again', async () => {
    await v.page.evaluate(() => globalThis.dispatchEvent(new Event('online')));
    await v.page.waitForTimeout(500);
    return await v.page.locator('.old-banner').count() === 0;
  });
  await v.press(w.publish);
  await v.see(w.published);
  await v.page.locator('.timeline').getByText('We are on it.').waitFor();
  await v.end(anyStatus);
}));

test('one node behind a proxy', (t) => Rig.play(async (rig) => {
  await rig.start(1);
  const site = await rig.server();
  const proxy = await startProxy(rig);
  const v = await Visit.begin(rig, proxy);
  const {w, page} = v;
  const once = (pattern, answer) => {
    proxy.intercept = ({url}, response) => pattern.test(url) && (proxy.intercept = () => false, answer(response));
  };

  await t.test('a script that another version of the node lacks is asked for again', async () => {
    once(/\/app\/main\./, (response) => response.writeHead(404, {'Cache-Control': 'no-store'}).end());
    await v.signIn('/monitors/new');
  });

  await t.test('no script sees the cookie, and no other route gets it', async () => {
    const [{httpOnly, sameSite, path}] = await page.context().cookies();
    assert.deepEqual([httpOnly, sameSite, path], [true, 'Strict', '/uptime/auth/v1/session']);
    assert.equal(await page.evaluate(() => globalThis.localStorage.length + globalThis.sessionStorage.length), 0);
  });

  await t.test('what was typed outlasts an ended session, a look elsewhere and a lost answer, and is saved once', async () => {
    await v.field(w.whatToWatch).fill(site.url);
    await v.fill({name: 'Shop'});
    await rig.ask('POST', '../auth/v1/logout?scope=others');
    await v.follow(w.incidents);
    await v.see(w.sessionEnded);
    await v.fill({password});
    await v.press(w.signIn);
    await v.see(w.noIncidents);
    await page.keyboard.press('n');
    proxy.losesAnswer = ({url}) => url.endsWith('/api/monitors');
    await v.press(w.startWatching);
    await v.see(w.errors.unreachable);
    proxy.losesAnswer = () => false;
    await v.press(w.startWatching);
    await v.role('heading', 'Shop').waitFor();
    assert.equal((await rig.api('GET', 'monitors')).total, 1);
  });

  await t.test('a held screen stays, says so, and reads anew when its events are gone', async () => {
    await page.keyboard.type('gn');
    await v.see(w.allUp(1));
    await page.keyboard.press('h');
    await v.see(w.heldByYou);
    await rig.monitor('Blog', site.url, {confirm: 0, opens_incidents: false});
    await eventually('both are up', async () => (await rig.api('GET', 'overview')).states.up === 2);
    await v.see(w.allUp(1));
    once(/\/api\/events/, (response) => response.writeHead(410).end('{"code":"events_expired"}'));
    await Promise.all([page.waitForResponse(/overview/), v.press(w.goOn)]);
    await v.see(w.allUp(2));
  });

  await t.test('rows do not jump under the pointer', async () => {
    await rig.monitor('Wiki', `${site.url}/wiki`, {confirm: 0});
    await v.see(w.allUp(3));
    await page.keyboard.type('gm');
    const names = page.locator('.monitors [data-row] a');
    await names.first().hover();
    site.answer = ({url}) => [url === '/wiki' ? 500 : 200];
    await v.see(w.sortAnew(1));
    assert.deepEqual(await names.allTextContents(), ['Blog', 'Shop', 'Wiki']);
    await page.locator('h1').hover();
    await v.seeNo(w.sortAnew(1));
    assert.deepEqual(await names.allTextContents(), ['Wiki', 'Blog', 'Shop']);
  });

  await t.test('a field that the API gains is in the form', async () => {
    const forms = await (await fetch(`${proxy.base}/app/forms/en`)).json();
    forms['POST /api/monitors'].push({name: 'packet_count', type: 'integer', help: 'How many.', low: 1, high: 7, default: 3});
    once(/\/app\/forms/, (response) => response.end(JSON.stringify(forms)));
    await v.open('/monitors/new');
    assert.equal(await v.field('Packet count').inputValue(), '3');
  });
  await v.end(anyStatus);
}));
