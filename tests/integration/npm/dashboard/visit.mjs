// A person before a real browser.
import assert from 'node:assert/strict';
import path from 'node:path';

import {findOverflow, judge, launch, wantsRepeats, watch} from '../browser.mjs';
import {email, password} from '../nodes.mjs';
import {load} from './sources.mjs';

const heights = {390: 844, 1440: 900};

/// `Delete: Shop`, whatever marks of direction stand around the name.
export const about = (...parts) => new RegExp(parts.map((one) => one.replace(/[^\p{L}\d ]/gu, '.')).join('.*'));

/// Two visitors who between them have each language, theme and width.
export const visitors = {en: {language: 'en', scheme: 'light', width: 1440}, fr: {language: 'fr', scheme: 'dark', width: 390}};

export class Visit {
  static async begin(rig, {base = rig.nodes[0].base, language = 'en', scheme = 'light', width = 1440} = {}) {
    if (!rig.browser) {
      rig.browser = await launch();
      rig.endings.push(() => rig.browser.close());
    }
    const context = await rig.browser.newContext({
      locale: {en: 'en-GB', fr: 'fr-FR'}[language], timezoneId: 'Europe/Paris', colorScheme: scheme,
      reducedMotion: 'reduce', viewport: {width, height: heights[width]},
    });
    context.setDefaultTimeout(Number(process.env.STATUSHIVE_PATIENCE_MS ?? 60000));
    const page = await context.newPage();
    page.on('dialog', (question) => question.accept());
    const visit = Object.assign(new Visit(), {base, language, scheme, width, page});
    visit.w = (await load(`words/${language}.ts`, language)).words;
    // Breaches of the Content-Security-Policy are on the console.
    visit.complaints = watch(page, base);
    rig.endings.unshift(() => page.isClosed() || visit.picture(`failed-${language}`).then(() => console.error(visit.complaints)));
    return visit;
  }

  /// The topmost dialog, or the page.
  get top() { return this.page.locator('body, dialog[open]').last(); }

  open(route) { return this.page.goto(this.base + route); }
  role(role, name) { return this.top.getByRole(role, {name, exact: true}).first(); }
  field(label) { return this.top.getByLabel(label, {exact: true}).first(); }
  press(name) { return this.role('button', name).click(); }
  follow(name) { return this.role('link', name).click(); }
  see(text) { return this.page.getByText(text).filter({visible: true}).first().waitFor(); }
  seeNo(text) { return this.page.getByText(text).first().waitFor({state: 'detached'}); }
  picture(name) { return this.page.screenshot({path: path.join(process.argv[2], `${name}.png`), caret: 'initial'}); }

  async fill(values) {
    for (const [name, value] of Object.entries(values)) await this.field(this.w.fields[name]).fill(value);
  }

  async signIn(route = '/', who = email) {
    await this.open(route);
    await this.fill({email: who, password});
    await this.press(this.w.signIn);
    await this.page.locator('#main h1').waitFor();
  }

  /// Answers the question that a grave button asks.
  async confirm(verb, name) {
    await this.field(this.w.typeName).fill(name);
    await this.press(verb);
    await this.seeNo(this.w.typeName);
  }

  /// Checks that the screen fits both widths, and judges it in the visitor's own width and theme, or with
  /// STATUSHIVE_REPEATS in all four. With STATUSHIVE_PICTURES it keeps a picture of each view that it judges.
  async look(name) {
    const {page} = this;
    await page.locator('.loading').first().waitFor({state: 'detached'});
    for (const width of [390 + 1440 - this.width, this.width]) {
      await page.setViewportSize({width, height: heights[width]});
      for (const scheme of wantsRepeats ? [this.scheme === 'dark' ? 'light' : 'dark', this.scheme] : [this.scheme]) {
        await page.emulateMedia({colorScheme: scheme});
        const which = `${name}-${this.language}-${scheme}-${width}`;
        // A theme changes nothing but colours. The preview's frame runs no script; page_samples judges its content.
        const rules = scheme === this.scheme ? {} : {runOnly: ['cat.color'], rules: {'color-contrast-enhanced': {enabled: false}}};
        const isJudged = wantsRepeats || width === this.width;
        const found = [...await findOverflow(page), ...isJudged ? await judge(page, {iframes: false, ...rules}) : []];
        this.complaints.push(...found.map((one) => `${which}: ${one}`));
        if (isJudged && process.env.STATUSHIVE_PICTURES) await this.picture(which);
      }
    }
  }

  /// The console also has each answer that is no success; `statuses` says which were to be expected.
  async end(statuses = /400/) {
    await this.page.context().close();
    assert.deepEqual(this.complaints.filter((one) => !(/^console: Failed to load resource/.test(one) && statuses.test(one))), []);
  }
}
