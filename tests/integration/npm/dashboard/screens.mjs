// The main task of each screen, against real nodes.
import assert from 'node:assert/strict';
import test from 'node:test';

import {email, password} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {about, Visit, visitors} from './visit.mjs';

const oddNames = ['<img src=x onerror=alert(1)> & "q"', 'متجر (2) חנות', '👩‍👩‍👧 Café', 'W'.repeat(200)];

async function fleet(rig) {
  const site = await rig.server(({url}) => [site.broken.has(url) ? 503 : 200]);
  site.broken = new Set(['/pay', '/odd']);
  for (const name of ['Card payments', 'Invoices']) await rig.monitor(name, `${site.url}/pay`, {tags: ['Payments'], confirm: 0});
  for (const name of ['Cart', 'Search']) await rig.monitor(name, site.url, {tags: ['Shop'], interval_seconds: 10});
  for (const name of oddNames) {
    await rig.monitor(name, `${site.url}/odd`, {tags: [name.slice(0, 50)], confirm: 0, opens_incidents: false, interval_seconds: 60});
  }
  return site;
}

const named = async (rig, name) => (await rig.api('GET', `monitors?name=${encodeURIComponent(name)}`)).monitors[0];

const tasks = {
  async login(v, w) {
    await v.open('/');
    await v.fill({email, password: 'not the password'});
    await v.press(w.signIn);
    await v.see(w.errors.invalid_grant);
    await v.look('login');
    await v.signIn();
  },

  async now(v, w, rig) {
    await v.see(w.someDown(6, 8));
    await v.see(w.stormHint(2));
    await v.see(w.answered(503));
    assert.match(await v.page.title(), /^\(6\) /);
    for (const inSight of [v.role('button', w.acknowledge), v.page.locator('.storm .troubles')]) {
      const {y, height} = await inSight.boundingBox();
      assert(y + height < 780, 'what, why and who need no scrolling');
    }
    await v.look('now');
    await v.press(w.merge);
    await v.see(w.writeUpdate);
    await v.press(w.acknowledge);
    await v.see(w.youHaveIt);
    const {incidents: [one], total} = await rig.api('GET', 'incidents?status=open');
    assert.deepEqual([total, one.affected_monitor_ids.length, Boolean(one.acknowledged_at)], [1, 2, true]);
  },

  async monitors(v, w, rig) {
    await v.follow(new RegExp(`^${w.monitors}`));
    for (const name of oddNames) assert.equal(await v.page.locator('.monitors').getByRole('link', {name}).textContent(), name);
    await v.look('monitors');
    await v.field(w.findMonitors).fill('nothing like it');
    await v.press(w.without.q);
    await v.field(w.findMonitors).fill(' SHOP ');
    await v.page.waitForURL(/q=/);
    await v.field(w.chooseAll).check();
    await v.press(w.pause);
    await v.see(w.paused(2));
    assert.equal((await rig.api('GET', 'monitors?active=false')).total, 2);
    await v.press(w.undo);
    await v.see(w.undone);
    await v.field(w.chooseAll).check();
    await v.press(w.edit);
    await v.fill({interval_seconds: '1 200'});
    await v.press(w.replaceInAll);
    await v.see(w.changed(2));
    const {active, interval_seconds: interval} = await named(rig, 'Cart');
    assert.deepEqual([active, interval], [true, 1200]);
  },

  async monitor(v, w) {
    await v.page.keyboard.press('Control+k');
    await v.role('combobox', w.findOrDo).fill('www');
    await v.look('finder');
    await v.page.keyboard.press('Enter');
    await v.role('heading', oddNames[3]).waitFor();
    await v.see(w.whyItFailed);
    await v.see({en: 'Status 503, expected 200-299', fr: 'Statut 503, au lieu de 200-299'}[v.language]);
    await v.role('slider', w.last90Days).press('End');
    assert.match(await v.role('slider', w.last90Days).getAttribute('aria-valuetext'), /\b0[.,]00/);
    await v.look('monitor');
    await v.page.keyboard.press('Enter');
    await v.page.waitForURL(/from=/);
    await v.role('radio', w.byHour).check();
    await v.see(/UTC/);
    await v.press(w.checkNow);
    await v.role('heading', about(w.reasons.http_status)).waitFor();
  },

  async types(v, w, rig, site) {
    await v.open('/monitors/new');
    await v.field(w.whatToWatch).fill(site.url);
    await v.see(w.phases[3]);
    await v.top.getByText(w.requestMore).click();
    await v.fill({keyword: 'Welcome', bearer_token: 'sesame'});
    await v.press(w.tryIt);
    await v.see(w.reasons.keyword_missing);
    await v.look('conditions');
    await v.field(w.whatToWatch).fill('backup');
    await v.field(w.kindOfCheck).selectOption('push');
    await v.fill({cron: '@daily'});
    await v.press(w.startWatching);
    await fetch(await v.page.getByText('/api/push/').textContent());
    await v.see(w.asExpected);
    await v.look('push');
    await v.open('/');
    await rig.api('DELETE', `monitors/${(await named(rig, 'backup')).id}`);
  },

  async editor(v, w, rig, site) {
    await v.open('/monitors/new');
    await v.field(w.whatToWatch).fill(`${site.url}/new`);
    await v.see(w.answeredIn(200, ''));
    assert.equal(await v.page.locator('.seen li').count(), rig.nodes.length);
    await v.fill({name: 'Blog', tags: 'Shop, eu'});
    await v.top.getByText(w.monitorMore).click();
    await v.see(w.range(0, 10));
    await v.fill({retries: '11'});
    await v.press(w.startWatching);
    await v.see('retries is 11');
    await v.look('new-monitor');
    await v.fill({retries: '2'});
    await v.page.keyboard.press('Control+Enter');
    await v.see(w.asExpected);
    const {id, tags, retries} = await named(rig, 'Blog');
    assert.deepEqual([tags, retries], [['Shop', 'eu'], 2]);

    await v.follow(w.edit);
    await v.fill({name: 'My name'});
    await rig.api('PUT', `monitors/${id}`, {name: 'Their name', retries: 3});
    await v.press(w.save);
    await v.role('row', /Their name.*My name/).waitFor();
    assert.equal(await v.top.getByRole('rowheader').count(), 2, 'only name and retries differ');
    await v.look('conflict');
    await v.press(w.saveMine);
    await v.follow(w.edit);
    assert.equal((await named(rig, 'My name')).retries, 3);
    await v.press(about(w.delete));
    await v.confirm(w.delete, 'my name');
    assert.equal(await named(rig, 'My name'), undefined);
  },

  async pages(v, w) {
    await v.open('/pages');
    await v.press(w.newPage);
    await v.fill({name: 'Acme'});
    await v.field(w.addMonitors).fill('payments');
    await v.press(w.addAll(2));
    await v.press(w.create);
    await v.press(w.addGroup);
    await v.field(about(w.nameOnPage, w.group)).fill('Money');
    await v.press(about(w.moveDown, 'Invoices'));
    await v.field(w.fields.logo).setInputFiles({name: 'logo.svg', mimeType: 'image/svg+xml',
      buffer: Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><rect width="9" height="9"/></svg>')});
    const preview = v.page.frameLocator('iframe:not([hidden])');
    await preview.locator('img.logo').waitFor();
    await preview.getByText('Money').waitFor();
    const isPublic = async () => (await (await fetch(`${v.base}/status/acme`)).text()).includes('Money');
    assert(!await isPublic());
    await v.look('page-editor');
    await v.press(w.publish);
    await eventually('the page has the group', isPublic);
    await v.follow(w.pages);
    await v.see(w.monitorCount(2));
    await v.look('pages');
  },

  async alerts(v, w, rig) {
    const hook = await rig.server();
    await v.open('/alerts');
    await v.press(w.newChannel);
    await v.role('combobox', w.fields.type).selectOption('webhook');
    await v.fill({name: 'Desk', url: hook.url});
    await v.look('channel');
    await v.press(w.create);
    await v.see('whsec_');
    await v.press(w.sendTest);
    await v.see(w.testArrived('').slice(0, -1));
    await v.press(w.done);
    await v.press(w.newRule);
    await v.fill({name: 'Money', tags: 'Payments', wait_seconds: '120'});
    await v.field('Desk').check();
    await v.press(w.create);
    await v.see(w.ruleWaits('2 min'));
    assert(hook.got.some(({body}) => JSON.parse(body).type.includes('test')));
    await v.look('alerts');
  },

  async incidents(v, w, rig, site) {
    await v.open('/incidents');
    await v.page.locator('.items a').click();
    await v.role('radio', w.choices.identified).check();
    await v.fill({message: 'The <b>cause</b> is found.'});
    await v.page.locator('.paper').getByText('The <b>cause</b> is found.').waitFor();
    await v.see(/Acme/);
    await v.see(about(w.messageTo(''), 'Desk'));
    await v.look('incident');
    await v.press(w.publish);
    await v.page.locator('.timeline').getByText('The <b>cause</b> is found.').waitFor();
    site.broken.delete('/pay');
    await v.page.locator('.timeline').getByText(w.choices.resolved).waitFor();
    await v.follow(w.incidents);
    await v.see(w.newIncident);
    await v.look('incidents');
    await v.press(w.newIncident);
    await v.fill({title: 'Mail is late'});
    await v.press(w.create);
    await v.see(w.sources.manual);
    assert.equal((await rig.api('GET', 'incidents?status=open')).incidents[0].title, 'Mail is late');
  },

  async cluster(v, w, rig) {
    await v.open('/cluster');
    await v.see(w.nodesUp(2, 2));
    await v.page.locator('.disk').nth(1).waitFor();
    await v.look('cluster');
    await v.page.getByRole('button', {name: w.drain}).last().click();
    await v.confirm(w.drain, 'node-1');
    await v.see(w.roles.draining);
    assert((await rig.api('GET', 'cluster/members')).members[1].is_draining);
    await v.press(w.addNode);
    await v.see(`--join ${rig.nodes[0].cluster} --join-token`);
  },

  async settings(v, w, rig) {
    await v.open('/settings');
    await v.fill({current_password: password, new_password: 'short'});
    await v.press(w.changePassword);
    await v.see(w.errors.invalid_field);
    await v.look('profile');
    await v.follow(w.apiKeys);
    await v.press(w.newKey);
    await v.fill({name: 'Script'});
    await v.press(w.create);
    const key = await v.page.getByText(/^shk_/).textContent();
    assert((await fetch(`${v.base}/api/me`, {headers: {Authorization: `Bearer ${key}`}})).ok);
    await v.press(w.close);
    await v.look('keys');
    await v.follow(w.templates);
    await v.press(w.newTemplate);
    await v.fill({name: 'Third party', title: 'A provider fails'});
    await v.press(w.create);
    await v.see('A provider fails');
    await v.look('templates');
    await v.follow(w.users);
    await v.press(w.newUser);
    await v.fill({email: 'ben@example.com', password});
    await v.field(w.fields.role).selectOption('viewer');
    await v.press(w.create);
    await v.see('ben@example.com');
    await v.look('users');
    await v.page.locator('main').getByRole('link', {name: w.cluster}).click();
    await v.field(w.fields.require_apikey).check();
    await v.look('cluster-settings');
    await v.press(w.save);
    await v.see(w.saved);
    assert.equal((await rig.ask('GET', 'me')).status, 401);
    await v.follow(w.audit);
    await v.page.getByText(w.actions.update_settings).first().click();
    await v.role('row', about(w.fields.require_apikey, w.no, w.yes)).waitFor();
    await v.look('audit');
  },

  async wall(v, w) {
    await v.open('/wall');
    await v.see(w.someDown(4, 8));
    await v.look('wall');
  },

  async viewer(v, w) {
    await v.open('/settings');
    await v.press(w.signOut);
    await v.see(w.stay);
    await v.signIn('/', 'ben@example.com');
    const deeds = new RegExp(['newMonitor', 'acknowledge', 'edit', 'delete', 'pause', 'publish', 'newIncident', 'newPage',
      'newChannel', 'newRule', 'sendTest', 'checkNow', 'users', 'cluster', 'writeUpdate'].map((key) => `^${w[key]}(?!\\w)`).join('|'));
    const offersNothing = async () => {
      await v.page.locator('#main h1').waitFor();
      await v.page.locator('.loading').first().waitFor({state: 'detached'});
      for (const role of ['button', 'link']) assert.equal(await v.page.getByRole(role, {name: deeds}).count(), 0, v.page.url());
    };
    for (const [route, one] of [['/'], ['/alerts'], ['/settings'], ['/monitors', 'Cart'], ['/incidents', 'Mail is late'], ['/pages', 'Acme']]) {
      await v.open(route);
      await offersNothing();
      if (!one) continue;
      await v.follow(one);
      await v.role('heading', one).waitFor();
      await offersNothing();
    }
  },
};

const who = visitors[process.argv[4]];

test(`each screen does its main task: ${Object.values(who).join(', ')}`, () => Rig.play(async (rig) => {
  await rig.start(2);
  const site = await fleet(rig);
  const visit = await Visit.begin(rig, who);
  for (const task of Object.values(tasks)) await task(visit, visit.w, rig, site);
  await visit.end(/400|404|409/);
}));
