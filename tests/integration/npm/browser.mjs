// What all tests with a real browser share.
import fs from 'node:fs';
import {createRequire} from 'node:module';
import {chromium} from 'playwright-core';

const flags = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run',
               '--disable-background-networking', '--disable-component-update', '--disable-sync'];
const axe = fs.readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/// Whether each page is judged in every theme and at every width (`scripts/soak.sh repeats`).
export const wantsRepeats = Boolean(process.env.STATUSHIVE_REPEATS);

/// Keeps a picture of the page if STATUSHIVE_PICTURES is set.
export async function keepPicture(page, file) {
  if (process.env.STATUSHIVE_PICTURES) await page.screenshot({path: file});
}

export const launch = () => chromium.launch({executablePath: '/usr/bin/chromium', args: flags});

/// Collects what the page prints, throws, or loads from elsewhere.
export function watch(page, base) {
  const complaints = [];
  page.on('console', (message) => complaints.push(`console: ${message.text()}`));
  page.on('pageerror', (error) => complaints.push(`error: ${error.message}`));
  page.on('request', (request) => {
    const url = request.url();
    if (!url.startsWith(`${base}/`) && !url.startsWith('data:')) complaints.push(`loads ${url}`);
  });
  return complaints;
}

/// What is wider than the window and cannot be scrolled by itself.
export async function findOverflow(page) {
  const wide = await page.evaluate(() => {
    const room = document.documentElement.clientWidth;
    const scrolls = (node) => node && (/auto|scroll|hidden/.test(getComputedStyle(node).overflowX) ||
                                       scrolls(node.parentElement));
    return {
      room,
      page: document.documentElement.scrollWidth,
      out: [...document.body.querySelectorAll('*')]
               .filter((node) => node.getBoundingClientRect().right > room + 1 && !scrolls(node))
               .map((node) => `${node.tagName}.${node.className}`)
               .slice(0, 5),
    };
  });
  return wide.page > wide.room || wide.out.length ? [`overflows: ${JSON.stringify(wide)}`] : [];
}

/// What axe-core finds, best practices included.
export async function judge(page, options = {}) {
  if (await page.evaluate(() => !globalThis.axe)) await page.evaluate(axe);
  // The same rules, without a selector for each element that passes.
  const violations = await page.evaluate(
      async (given) => (await globalThis.axe.run({resultTypes: ['violations'], ...given})).violations,
      options);
  return violations.map(
      (one) => `axe ${one.id}: ${one.help}: ${one.nodes.slice(0, 3).map((each) => each.html)}`);
}
