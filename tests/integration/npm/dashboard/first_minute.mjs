import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';

import {startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {Visit, visitors} from './visit.mjs';

/// 40 words a minute.
const keyMs = 300;

async function freshNode(rig) {
  const node = await startNode(rig.folder, 'first', [], {STATUSHIVE_ADMIN_PASSWORD: undefined});
  rig.nodes.push(node);
  return eventually('the link', () => /http\S+\/welcome#\S+/.exec(node.log())?.[0]);
}

/// Three fields, each of which has the focus when its turn comes.
async function firstSteps(visit, link, site, delay, look) {
  const {page, w} = visit;
  await page.goto(link);
  await page.locator('input:focus').waitFor();
  await look('welcome');
  await page.keyboard.type('ada@example.com', {delay});
  await page.keyboard.press('Tab');
  await page.keyboard.type('correct horse\n', {delay});
  await page.locator('#target:focus').waitFor();
  await page.keyboard.type(`${site.url.slice('http://'.length)}/ok`, {delay});
  await visit.press(w.allowTarget('127.0.0.1'));
  await visit.see(w.answeredIn(200, ''));
  await look('welcome-monitor');
  await visit.press(w.startWatching);
  await visit.see(w.stepTitles[2]);
  await look('welcome-channel');
  await visit.follow(w.later);
  await visit.see(w.allUp(1));
}

test('from the printed link to a checked monitor a person needs less than a minute', () => Rig.play(async (rig) => {
  const link = await freshNode(rig);
  const visit = await Visit.begin(rig);
  const begin = performance.now();
  await firstSteps(visit, link, await rig.server(), keyMs, () => {});
  const seconds = (performance.now() - begin) / 1000;
  console.log(`from the link to a checked monitor: ${seconds.toFixed(1)} s`);
  assert(seconds < 60);
  assert(!visit.page.url().includes('#'));
  await eventually('the first password is gone', () => !fs.existsSync(`${rig.folder}/first/admin-password`));
  await visit.end();

  const other = await Visit.begin(rig);
  await other.page.goto(link);
  await other.fill({email: 'ben@example.com'});
  await other.page.locator('[type=password]').fill('another password');
  await other.press(other.w.goOn);
  await other.see('the link was used');
  await other.end();
}));

for (const [language, visitor] of Object.entries(visitors)) {
  test(`the first steps can be read by everybody: ${language}`, () => Rig.play(async (rig) => {
    const link = await freshNode(rig);
    const visit = await Visit.begin(rig, visitor);
    await firstSteps(visit, link, await rig.server(), 0, (name) => visit.look(name));
    await visit.end();
  }));
}
