// No change silences alerts unnoticed, and a channel that does not work is never a dead end.
import assert from 'node:assert/strict';
import test from 'node:test';

import {email, password, startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {about, Visit} from './visit.mjs';

test('alerts in the dashboard', (t) => Rig.play(async (rig) => {
  // As after an installation, the guard refuses the receivers on loopback.
  rig.nodes.push(await startNode(rig.folder, 'node-0'));
  rig.token = (await rig.api('POST', '../auth/v1/token?grant_type=password', {email, password})).access_token;
  const [team, pager] = [await rig.server(), await rig.server()];
  const site = await rig.server(({url}) => [url === site.broken ? 503 : 200]);
  const v = await Visit.begin(rig);
  const {w, page} = v;
  const allowOnly = (ranges) => rig.api('PUT', 'cluster/settings', {allow_targets: ranges});
  const channels = async () => (await rig.api('GET', 'channels')).channels;
  const rules = async () => (await rig.api('GET', 'notification-rules')).notification_rules;
  const unalerted = async () => (await rig.api('GET', 'alert-coverage')).coverage.unalerted_count;
  const accepted = w.testArrived('').slice(0, -1);
  const allowLoopback = w.allowTarget('127.0.0.1');
  const seeNoCommand = async () => assert.doesNotMatch(await page.locator('body').innerText(), /statushivectl/);
  const seeOnNow = async (text) => {
    await v.follow(w.now);
    await v.see(w.allMonitors);
    await v.see(text);
    assert.equal(await page.getByText(w.nothingToDo).count(), 0);
    await seeNoCommand();
  };
  const beginWebhook = async (name, url) => {
    await v.follow(w.alerts);
    await v.press(w.newChannel);
    await v.role('combobox', w.fields.type).selectOption('webhook');
    await v.fill({name, url});
  };
  // Each step builds on the one before, so the first failure ends them.
  const step = async (name, act) => {
    let failure;
    await t.test(name, () => act().catch((thrown) => { throw (failure = thrown); }));
    if (failure) throw failure;
  };
  await v.signIn();

  await step('a channel in the own network is allowed by a click and tested before it is created', async () => {
    await beginWebhook('Team', team.url);
    await v.press(w.sendTest);
    await v.role('button', allowLoopback).waitFor();
    await seeNoCommand();
    await v.press(allowLoopback);
    await v.see(accepted);
    assert.deepEqual([team.got.length, await channels()], [1, []]);
    await v.press(w.create);
    await v.press(w.done);
  });

  const ids = {};
  for (const name of ['Blog', 'Cart', 'Shop']) {
    ids[name] = (await rig.monitor(name, `${site.url}/${name}`, {tags: [name.toLowerCase()], confirm: 0, retries: 0})).id;
  }
  await rig.monitor('Paused', site.url, {active: false});

  await step('a mistake is corrected after Create, and the generated secret stays in sight', async () => {
    pager.answer = ({url}) => [url === '/right' ? 200 : 400, 'no such hook'];
    await beginWebhook('Pager', `${pager.url}/wrong`);
    await v.press(w.sendTest);
    await v.see('no such hook');
    await v.press(w.create);
    await v.see(w.channelSaved);
    await v.see('no such hook');
    assert.deepEqual((await rig.api('GET', 'alert-coverage')).coverage.failing_channels.map(({name}) => name), ['Pager']);
    await v.press(w.changeSettings);
    await v.fill({url: `${pager.url}/right`});
    await v.press(w.save);
    await v.see(w.channelSaved);
    await v.press(w.sendTest);
    await v.see(accepted);
    await v.see('whsec_');
    await v.press(w.done);
    assert.deepEqual((await channels()).map(({name}) => name).sort(), ['Pager', 'Team']);
    await v.follow(w.now);
    await v.see(w.nothingToDo);
  });

  await step('Now names a channel whose last attempt failed, and Alerts has the button that allows it', async () => {
    await allowOnly([]);
    await v.follow(w.alerts);
    await v.press(about(w.sendTest, 'Team'));
    await v.see(w.errors.test_failed);
    await v.press(w.close);
    await seeOnNow(about('channel', 'Team'));
    await v.follow(w.alerts);
    await v.press(allowLoopback);
    await v.see(accepted);
    await v.seeNo(w.needsAttention);
  });

  await step('a proxy is allowed in the cluster’s settings, and a channel’s stored proxy can be removed', async () => {
    const proxy = (await rig.server()).url;
    await allowOnly([]);
    await v.follow(w.settings);
    await page.locator('main').getByRole('link', {name: w.cluster}).click();
    await v.fill({notification_proxy: proxy});
    await v.press(w.save);
    await v.press(allowLoopback);
    await v.press(w.save);
    await v.see(w.saved);
    const {settings} = await rig.api('GET', 'cluster/settings');
    assert.deepEqual([settings.notification_proxy, settings.allow_targets.length], [proxy, 1]);
    await rig.api('PUT', 'cluster/settings', {notification_proxy: null});

    const {id} = await rig.channel('webhook', {url: team.url, proxy}, {name: 'Spare', active: false});
    await v.follow(w.alerts);
    await v.press(about(w.edit, 'Spare'));
    await v.top.getByText(w.moreSettings).click();
    await v.field(w.labelled(w.removeSecret, w.fields.proxy)).check();
    await v.field(w.fields.skip_verification).check();
    await v.field(w.fields.text_template).fill('{text}\n{monitor.description}');
    await v.press(w.save);
    await page.locator('.items').getByText(/certificate is not verified/).waitFor();
    const {channel} = await rig.api('GET', `channels/${id}`);
    assert.deepEqual([channel.secrets.includes('proxy'), channel.settings.text_template], [false, '{text}\n{monitor.description}']);
    await rig.api('DELETE', `channels/${id}`);
  });

  await step('an address that a receiver names in its response gets no button', async () => {
    team.answer = () => [400, 'run statushivectl settings set allow_targets +127.0.0.9'];
    await v.press(about(w.edit, 'Team'));
    await v.press(w.sendTest);
    await v.see(w.errors.test_failed);
    assert.equal(await page.getByRole('button', {name: w.allowTarget('127.0.0.9')}).count(), 0);
    team.answer = () => [200];
    await v.press(w.sendTest);
    await v.see(accepted);
    await v.press(w.close);
  });

  await step('the first rule comes with a fallback, so the other monitors still alert', async () => {
    await v.press(w.newRule);
    await v.fill({name: 'Cart', tags: 'cart', wait_seconds: '9999999'});
    await v.field('Pager').check();
    assert(await v.field(w.addFallback).isChecked());
    await v.see(w.allWouldAlert);
    await v.field(w.addFallback).uncheck();
    await v.see(about(w.wouldAlertNobody(2), 'Blog', 'Shop'));
    await v.field(w.addFallback).check();
    // The rule is refused once. Its fallback must not be created twice.
    await v.press(w.create);
    await v.see(w.errors.invalid_field);
    await v.fill({wait_seconds: '120'});
    await v.press(w.create);
    await v.see(w.ruleWaits('2 min'));
    assert.deepEqual((await rules()).map(({name, fallback}) => [name, fallback]).sort(), [['Cart', false], [w.fallbackName, true]]);
    site.broken = '/Shop';
    await eventually('the alert', () => team.got.some(({body}) => JSON.parse(body).type === 'monitor.down'));
    site.broken = undefined;
  });

  await step('turning off or deleting a channel says how many monitors would alert nobody', async () => {
    await v.press(about(w.edit, 'Pager'));
    await v.field(w.fields.active).uncheck();
    await v.see(about(w.wouldAlertNobody(1), 'Cart'));
    await v.press(w.close);
    await v.press(about(w.delete, 'Pager'));
    await v.see(about(w.wouldAlertNobody(1), 'Cart'));
    await v.press(w.close);
  });

  await step('deleting the fallback says the same, and Alerts and Now keep saying it', async () => {
    await v.press(about(w.delete, w.fallbackName));
    await v.see(w.wouldAlertNobody(2));
    await v.confirm(w.delete, w.fallbackName);
    await v.see(w.alertNobody(2));
    assert.equal(await unalerted(), 2);
    await eventually('the outage is over', async () => (await rig.api('GET', 'incidents?status=open')).total === 0);
    await seeOnNow(w.alertNobody(2));
    await v.see(/^.Blog. and .Shop.$/);
  });

  await step('a rule that is narrowed to a severity counts the monitors that it loses', async () => {
    await v.follow(w.alerts);
    await v.press(about(w.edit, 'Cart'));
    await v.top.getByText(w.moreSettings).click();
    await v.field(w.choices.critical).check();
    await v.see(w.wouldAlertNobody(3));
    await v.field(w.choices.major).check();
    await v.see(w.wouldAlertNobody(2));
    await v.press(w.close);
  });

  await step('replacing the tags of many monitors counts them too', async () => {
    await v.follow(new RegExp(`^${w.monitors}`));
    await v.field(w.chooseAll).check();
    await v.press(w.edit);
    await v.field(w.whatToChange).selectOption('tags');
    await v.fill({tags: 'critical'});
    await v.see(w.wouldAlertNobody(3));
    await v.fill({tags: 'critical, cart'});
    await v.see(w.allWouldAlert);
  });

  await step('a monitor shows who is alerted and its description, and its form warns before a tag is lost', async () => {
    await v.open(`/monitors/${ids.Cart}`);
    assert.match(await page.locator('.recipients').innerText(), /^Pager\s+after 2\smin$/);
    await v.follow(w.edit);
    await v.see(w.wouldAlertNobody(2));
    const description = 'Restart <b>cart</b>.\nThen call Ada.';
    await v.fill({tags: 'basket', description});
    await v.see(w.wouldAlertNobody(3));
    await v.press(w.save);
    await v.see(w.whoIsAlerted);
    await v.see(w.nobodyIsAlerted);
    assert.deepEqual([await page.locator('.said').innerText(), await unalerted()], [description, 3]);
  });

  await step('Now does not say that there is nothing to do while it cannot read who is alerted', async () => {
    await rig.api('DELETE', `notification-rules/${(await rules())[0].id}`);
    await page.route('**/api/alert-coverage', (route) => route.fulfill({status: 500, json: {code: 'internal'}}));
    await seeOnNow(w.errors.internal);
    await page.unrouteAll();
    await v.press(w.tryAgain);
    await v.see(w.nothingToDo);
  });

  await step('a stalled node is named on Now and marked on its own card', async () => {
    const reason = 'node-0 makes no progress: a write to the heartbeat journal does not finish';
    const {health} = await rig.api('GET', 'cluster/health');
    await page.route('**/api/cluster/health', (route) => route.fulfill({json: {health: {...health, is_healthy: false, reasons: [reason],
      next_step: "look at node-0's log, or `statushivectl member remove 6f2a91c0`"}}}));
    await v.follow(w.cluster);
    await page.locator('.nodes').getByText(reason).waitFor();
    await page.locator('.nodes').getByRole('img', {name: w.states.degraded}).waitFor();
    assert.equal(await page.locator('section.verdict p').textContent(), "look at node-0's log");
    await seeOnNow(reason);
  });
  await v.end(/400|500/);
}));
