// The pages in a real browser: both languages, light and dark, narrow and wide.
import path from 'node:path';

import {findOverflow, judge, keepPicture, launch, wantsRepeats, watch} from './browser.mjs';

async function look(browser, {base, output}, {language, scheme, width, isJudged}) {
  const name = `${language}-${scheme}-${width}`;
  const page = await browser.newPage(
      {viewport: {width, height: 900}, colorScheme: scheme, reducedMotion: 'reduce'});
  const complaints = watch(page, base);
  await page.goto(`${base}/${language}/docs`);
  await keepPicture(page, path.join(output, `${name}.png`));
  await page.evaluate(
      () => document.querySelectorAll('details').forEach((one) => { one.open = true; }));
  complaints.push(...await findOverflow(page));
  if (isJudged) complaints.push(...await judge(page));
  await page.evaluate(() => document.getElementById('create-monitor').scrollIntoView());
  await keepPicture(page, path.join(output, `${name}-route.png`));
  await page.close();
  return complaints.map((one) => `${name}: ${one}`);
}

/// The keyboard gets past the navigation, and sees where it is.
async function useKeyboard(browser, {base}) {
  const page = await browser.newPage({viewport: {width: 1400, height: 900}});
  await page.goto(`${base}/en/docs`);
  await page.keyboard.press('Tab');
  const skip = await page.evaluate(() => {
    const box = document.activeElement.getBoundingClientRect();
    return {text: document.activeElement.textContent, top: box.top,
            outline: getComputedStyle(document.activeElement).outlineStyle};
  });
  await page.keyboard.press('Enter');
  const target = await page.evaluate(() => document.activeElement.id);
  await page.close();
  const isRight = skip.top >= 0 && skip.outline !== 'none' && target === 'content';
  return isRight ? [] : [`the skip link does not work: ${JSON.stringify(skip)}, ${target}`];
}

async function followDocs(browser, {base}) {
  const complaints = [];
  for (const [locale, wanted] of [['fr-CA', '/fr/docs'], ['de-DE', '/en/docs']]) {
    const page = await browser.newPage({locale});
    await page.goto(`${base}/docs`);
    const {pathname} = new URL(page.url());
    if (pathname !== wanted) complaints.push(`/docs leads ${locale} to ${pathname}`);
    await page.close();
  }
  return complaints;
}

/// Each language, theme and width at least once. Judging a view takes seconds.
const views = [
  {language: 'en', scheme: 'light', width: 400, isJudged: true},
  {language: 'fr', scheme: 'dark', width: 1400, isJudged: true},
  {language: 'en', scheme: 'light', width: 320},
  {language: 'fr', scheme: 'light', width: 320},
];
/// How narrow the page gets does not depend on its colours.
const allViews = ['en', 'fr'].flatMap((language) => [
  {language, scheme: 'light', width: 320},
  ...['light', 'dark'].flatMap((scheme) => [400, 1400].map((width) => ({language, scheme, width, isJudged: true}))),
]);

export async function pages(context) {
  const browser = await launch();
  const complaints = [];
  const chosen = wantsRepeats ? allViews : views;
  try {
    for (const view of chosen) complaints.push(...await look(browser, context, view));
    complaints.push(...await useKeyboard(browser, context), ...await followDocs(browser, context));
  } finally {
    await browser.close();
  }
  if (complaints.length) throw new Error(complaints.join('\n'));
  return `${chosen.length} views`;
}
