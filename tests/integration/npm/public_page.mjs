// A large status page of a running node, as its readers see it: node public_page.mjs OUTPUT_FOLDER
// STATUSHIVE_PAGE says where it is, what must be on it, and which file its first monitor needs.
import fs from 'node:fs';
import path from 'node:path';
import {Statuspage} from 'statuspage.io';

import {findOverflow, judge, keepPicture, launch, watch} from './browser.mjs';
import {readFeed} from './feed.mjs';

const output = path.resolve(process.argv[2] ?? 'output');
const expected = JSON.parse(process.env.STATUSHIVE_PAGE);
const address = expected.server + expected.path;
const patience = 60000;
const complaints = [];

function expect(what, actual, wanted) {
  if (JSON.stringify(actual) === JSON.stringify(wanted)) return;
  complaints.push(`${what}: ${JSON.stringify(actual)} instead of ${JSON.stringify(wanted)}`);
}

const shoot = (page, name) => keepPicture(page, path.join(output, `${name}.png`));

/// The page's texts and bars, read as a visitor reads them.
const readMonitors = (page) => page.evaluate(() => [...document.querySelectorAll('.monitor')].map((one) => {
  const bars = [...one.querySelectorAll('.bars i')];
  return {
    name: one.querySelector('.head > :first-child').textContent,
    state: one.querySelector('.state').lastChild.textContent,
    summary: one.querySelector('.bars').getAttribute('aria-label'),
    days: bars.length,
    unknown: bars.filter((bar) => bar.className === 'none').length,
    troubled: bars.filter((bar) => bar.title).length,
    uptime: Number.parseFloat(one.querySelector('.ends b.wide').textContent),
  };
}));

async function checkHistory(page) {
  const monitors = await readMonitors(page);
  expect('names', monitors.map((one) => one.name), expected.monitors.map((one) => one.name));
  for (const [i, one] of monitors.entries()) {
    const {troubled_days: troubled, uptime} = expected.monitors[i];
    expect(`${one.name} has`, [one.state, one.days, one.unknown, one.troubled],
           ['Operational', expected.days, 0, troubled]);
    // Checks since the start count too.
    if (!(Math.abs(one.uptime - uptime) < 0.05)) expect(`${one.name}'s uptime`, one.uptime, uptime);
    const words = `Last ${expected.days} days: ${one.uptime === 100 ? '100' : one.uptime.toFixed(2)}% ` +
                  `uptime, ${troubled} days with trouble`;
    expect(`${one.name}'s bars are called`, one.summary, words);
  }
}

/// How light the page's background is, from 0 to 255.
const lightness = (page) => page.evaluate(
    () => Math.max(...getComputedStyle(document.body).backgroundColor.match(/\d+/g).slice(0, 3)));

async function look(browser, scheme, width) {
  const name = `${scheme}-${width}`;
  const page = await browser.newPage(
      {viewport: {width, height: 900}, colorScheme: scheme, reducedMotion: 'reduce'});
  const seen = watch(page, expected.server);
  await page.goto(address);
  await shoot(page, name);
  expect(`${name} is light`, await lightness(page) > 127, scheme === 'light');
  expect(`${name} says`, await page.locator('#overall').textContent(), 'All systems operational');
  expect(`${name} has groups`, await page.locator('.group').count(), expected.groups);
  await checkHistory(page);
  // All groups, and the history of one monitor.
  await page.evaluate(() => document.querySelectorAll('.group, .monitor:first-child details')
                                .forEach((one) => { one.open = true; }));
  await shoot(page, `${name}-open`);
  seen.push(...await findOverflow(page), ...await judge(page));
  await page.close();
  complaints.push(...seen.map((one) => `${name}: ${one}`));
}

/// What a client of Statuspage's API learns.
async function readSummary(status, unresolved) {
  const client = new Statuspage('fifty');
  client.setApiUrl(address);
  const {page, status: overall, components, incidents} = await client.api.getSummary();
  const services = components.filter((one) => !one.group);
  const groups = components.filter((one) => one.group);
  expect('summary: services', services.map((one) => one.name), expected.monitors.map((one) => one.name));
  expect('summary: groups', groups.length, expected.groups);
  const members = groups.flatMap((one) => one.components);
  expect('summary: members', members, services.map((one) => one.id));
  expect('summary: pages', [...new Set(components.map((one) => one.page_id))], [page.id]);
  expect('summary: first service', services[0].status, status);
  expect('summary: others', services.slice(1).filter((one) => one.status !== 'operational'), []);
  expect('summary: indicator', overall.indicator === 'none', status === 'operational');
  expect('summary: incidents', incidents.length, unresolved);
  expect('status', (await client.api.getStatus()).status, overall);
  expect('unresolved', (await client.api.incidents.getUnresolved()).incidents, incidents);
  return client.api.incidents.getAll();
}

/// The feed has the incidents that the API has.
async function compareFeed(page, {incidents}) {
  const {feed, complaints: wrong} = await readFeed(page, `${address}/feed.atom`);
  complaints.push(...wrong);
  expect('feed', (feed.entries ?? []).map((one) => [one.id, one.title.value, Date.parse(one.updated)]),
         incidents.map((one) => [`urn:uuid:${one.id}`, one.name, Date.parse(one.updated_at)]));
}

/// An outage and its end come onto a page that is open, without a reload.
async function follow(browser) {
  const page = await browser.newPage({viewport: {width: 1000, height: 900}});
  const seen = watch(page, expected.server);
  await Promise.all([
    page.waitForResponse((answer) => answer.url().endsWith('/events'), {timeout: patience}),
    page.goto(address),
  ]);
  await page.evaluate(() => { globalThis.isSamePage = true; });
  const state = async (words) => {
    const begin = Date.now();
    await page.waitForFunction(
        (start) => document.querySelector('.monitor .state').lastChild.textContent.startsWith(start) &&
                   document.querySelectorAll('#current .incident').length === (start === 'Down' ? 1 : 0),
        words, {timeout: patience});
    console.log(`${words} after ${Date.now() - begin} ms`);
  };

  const content = fs.readFileSync(expected.target_file);
  fs.rmSync(expected.target_file);
  await state('Down');
  await shoot(page, 'outage');
  expect('the group of what is down is open', await page.locator('.group[open]').count(), 1);
  await compareFeed(page, await readSummary('major_outage', 1));

  fs.writeFileSync(expected.target_file, content);
  await state('Operational');
  await shoot(page, 'recovered');
  expect('at the end', await page.locator('#overall').textContent(), 'All systems operational');
  await compareFeed(page, await readSummary('operational', 0));
  expect('it is the same page', await page.evaluate(() => globalThis.isSamePage), true);
  await page.close();
  complaints.push(...seen.map((one) => `while it changes: ${one}`));
}

const browser = await launch();
try {
  await look(browser, 'light', 320);
  await look(browser, 'dark', 1400);
  await follow(browser);
} catch (error) {
  complaints.push(error.stack);
} finally {
  await browser.close();
}
console.log(complaints.join('\n') || `${expected.monitors.length} monitors are well`);
process.exitCode = complaints.length ? 1 : 0;
