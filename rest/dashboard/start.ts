// Its name never changes. While nodes are upgraded one by one, a proxy may take the document from one
// and ask another for its files: then the document is loaded again.
const triesMax = 5;
const tries = Number(sessionStorage.getItem('tries'));
try {
  const hasStyle = getComputedStyle(document.documentElement).getPropertyValue('--page') !== '';
  if (!hasStyle) throw new Error('the style sheet is missing');
  const main = new URL(document.documentElement.dataset.main ?? '', import.meta.url).href;
  await ((await import(main)) as {run: () => Promise<void>}).run();
  sessionStorage.removeItem('tries');
} catch (failure) {
  sessionStorage.setItem('tries', String((tries + 1) % triesMax));
  if (tries + 1 < triesMax) setTimeout(() => location.reload(), 500 * tries);
  else document.body.textContent = `StatusHive does not load: ${String(failure)}`;
}

export {};
