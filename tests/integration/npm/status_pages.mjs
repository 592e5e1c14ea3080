// Status pages in a real browser, from samples that were rendered into files:
// node status_pages.mjs OUTPUT_FOLDER
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';

import {findOverflow, judge, keepPicture, launch, wantsRepeats, watch} from './browser.mjs';

const output = path.resolve(process.argv[2] ?? 'output');
const samples = path.join(output, 'samples');
execFileSync(process.env.STATUSHIVE_SAMPLE_PAGES, [samples]);
const names = fs.readdirSync(samples).filter((one) => one.endsWith('.html')).map((one) => one.slice(0, -5));

/// Serves the samples at /NAME, each with its policy, and what pages ask for below /status/.
class SampleServer {
  streams = new Set();
  shown = 'one-down';  // What /changing shows.
  hasEvents = true;

  async start() {
    this.server = http.createServer((request, response) => this.answer(request.url.slice(1), response));
    await new Promise((resolve) => this.server.listen(0, '127.0.0.1', resolve));
    this.base = `http://127.0.0.1:${this.server.address().port}`;
    return this;
  }

  answer(name, response) {
    if (name.endsWith('/events')) {
      if (!this.hasEvents) return response.writeHead(503).end();
      response.writeHead(200, {'Content-Type': 'text/event-stream'}).write(': hello\n\n');
      this.streams.add(response);
      return response.on('close', () => this.streams.delete(response));
    }
    if (name.endsWith('/logo')) {
      response.writeHead(200, {'Content-Type': 'image/svg+xml'});
      return response.end(fs.readFileSync(path.join(samples, 'one-down.logo')));
    }
    const sample = name === 'changing' ? this.shown : name;
    if (!names.includes(sample)) return response.writeHead(404).end();
    response.writeHead(200, {
      'Content-Type': 'text/html; charset=utf-8',
      'Content-Security-Policy': fs.readFileSync(path.join(samples, `${sample}.policy`), 'utf8'),
    });
    return response.end(fs.readFileSync(path.join(samples, `${sample}.html`)));
  }

  change(sample) {
    this.shown = sample;
    for (const one of this.streams) one.write('event: page\ndata: 1\n\n');
  }

  /// The streams break off, and new ones are refused.
  fail() {
    this.hasEvents = false;
    for (const one of this.streams) one.destroy();
  }

  stop() {
    this.server.closeAllConnections();
    this.server.close();
  }
}

async function look(browser, {base}, name, scheme, width, isJudged) {
  const page = await browser.newPage(
      {viewport: {width, height: 900}, colorScheme: scheme, reducedMotion: 'reduce'});
  const complaints = watch(page, base);
  await page.goto(`${base}/${name}`);
  await keepPicture(page, path.join(output, `${name}-${scheme}-${width}.png`));
  if (name !== 'fifty') {
    await page.evaluate(
        () => document.querySelectorAll('details').forEach((one) => { one.open = true; }));
  }
  complaints.push(...await findOverflow(page), ...isJudged ? await judge(page) : []);
  await page.close();
  return complaints.map((one) => `${name}-${scheme}-${width}: ${one}`);
}

/// A change arrives without taking away what the visitor was at; a lost connection is told.
async function follow(browser, server) {
  const page = await browser.newPage({viewport: {width: 1000, height: 900}});
  const complaints = watch(page, server.base);
  await page.goto(`${server.base}/changing`);
  await page.locator('.monitor summary').nth(2).click();
  while (server.streams.size === 0) await new Promise((resolve) => setTimeout(resolve, 20));
  server.change('recovered');
  await page.waitForFunction(
      () => document.getElementById('overall').textContent === 'All systems operational');
  const kept = await page.evaluate(() => ({
    isOpen: document.querySelectorAll('.monitor details')[2].open,
    open: document.querySelectorAll('.monitor details[open]').length,
    focus: document.activeElement === document.querySelectorAll('.monitor summary')[2],
    incidents: document.querySelectorAll('#current .incident').length,
    note: document.getElementById('note').textContent,
    title: document.title,
  }));
  const isRight = kept.isOpen && kept.open === 1 && kept.focus && kept.incidents === 0 &&
                  kept.note.includes('All systems operational') && kept.title.includes('operational');
  if (!isRight) complaints.push(`after a change: ${JSON.stringify(kept)}`);
  const told = complaints.length;
  server.fail();
  await page.getByText('Connection lost.').waitFor({timeout: 20000});
  complaints.length = told;  // The browser prints that the stream broke off.
  await page.close();
  return complaints.map((one) => `changing: ${one}`);
}

async function readWithoutScript(browser, {base}) {
  const context = await browser.newContext({javaScriptEnabled: false});
  const page = await context.newPage();
  await page.goto(`${base}/one-down`);
  const bars = await page.locator('.bars i').count();
  const title = await page.locator('.bars i[title]').first().getAttribute('title');
  await context.close();
  return bars === 7 * 90 && title.includes('uptime') ? [] : [`without script: ${bars} bars, ${title}`];
}

const server = await new SampleServer().start();
const browser = await launch();
const complaints = [];
try {
  for (const [number, name] of names.entries()) {
    for (const [view, [scheme, width]] of [['light', 320], ['dark', 1400]].entries()) {
      // Judging takes seconds, so the samples take turns with the views.
      const isJudged = wantsRepeats || name === 'one-down' || number % 2 === view;
      complaints.push(...await look(browser, server, name, scheme, width, isJudged));
    }
  }
  complaints.push(...await readWithoutScript(browser, server), ...await follow(browser, server));
} finally {
  await browser.close();
  server.stop();
}
console.log(complaints.join('\n') || `${names.length} pages are well`);
process.exitCode = complaints.length ? 1 : 0;
