import {language} from '../frame/preferences';

const locale =
  navigator.languages.find((one) => /^\w+(-\w+)*$/.test(one) && one.startsWith(language.value)) ?? language.value;
const numbers = new Intl.NumberFormat(locale, {maximumFractionDigits: 2});
const shares = new Intl.NumberFormat(locale, {minimumFractionDigits: 2});
const plurals = new Intl.PluralRules(locale);

export const minute = 60_000;
export const hour = 60 * minute;
export const day = 24 * hour;

export const count = (number: number): string => numbers.format(number);
const unit = (number: number, symbol: string): string => `${count(number)}\u00a0${symbol}`;

export const plural = (number: number, one: string, other: string): string =>
  plurals.select(number) === 'one' ? one : other;
export const percent = (share?: string | null): string => (share ? `${shares.format(Number(share))}\u00a0%` : '–');
export const listed = (all: readonly string[]): string => new Intl.ListFormat(locale).format(all);

export function took(ms?: number | null): string {
  if (ms === null || ms === undefined) return '–';
  return ms < 1000 ? unit(ms, 'ms') : unit(ms / 1000, 's');
}

/** `14 min`, `1 h 5 min` */
export function lasting(ms: number): string {
  if (ms < minute) return unit(Math.max(0, Math.floor(ms / 1000)), 's');
  if (ms < hour) return unit(Math.floor(ms / minute), 'min');
  if (ms >= 2 * day)
    return Math.floor(ms / day).toLocaleString(locale, {style: 'unit', unit: 'day', unitDisplay: 'long'});
  return unit(Math.floor(ms / hour), 'h') + (ms % hour < minute ? '' : ` ${lasting(ms % hour)}`);
}

/** Of a setting, where no second may be lost. */
export const exactly = (seconds: number): string =>
  seconds % 60 === 0 && seconds < 2 * 86_400 ? lasting(seconds * 1000) : unit(seconds, 's');

export function bytes(number: number): string {
  const power = Math.min(4, Math.max(1, Math.floor(Math.log10(number) / 3)));
  const name = ['kilobyte', 'megabyte', 'gigabyte', 'terabyte'][power - 1];
  return (number / 1000 ** power).toLocaleString(locale, {style: 'unit', unit: name, maximumSignificantDigits: 3});
}

function dates(options: Intl.DateTimeFormatOptions): (at: string | number) => string {
  let format: Intl.DateTimeFormat | undefined;
  return (at) => (format ??= new Intl.DateTimeFormat(locale, options)).format(new Date(at));
}

export const clock = dates({timeStyle: 'short'});
export const exactClock = dates({timeStyle: 'medium'});
export const date = dates({day: 'numeric', month: 'short'});
export const longDate = dates({dateStyle: 'medium'});
/** Of a day as the node counts them. */
export const utcDate = dates({day: 'numeric', month: 'short', timeZone: 'UTC'});
export const withZone = dates({dateStyle: 'medium', timeStyle: 'long'});

/** The time alone, if it is of today. */
export function moment(at: string | number, timeOf = clock): string {
  if (longDate(at) === longDate(Date.now())) return timeOf(at);
  return new Date(at).getFullYear() === new Date().getFullYear() ? `${date(at)}, ${timeOf(at)}` : longDate(at);
}

/** What would turn the text around it, or hide in it, is shown by its number. */
export const visible = (text: string): string =>
  text.replace(
    /(?![\t\n\r])[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu,
    (one) => `⟨U+${one.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}⟩`,
  );

/** For a stranger's text within a sentence: its direction stays its own. */
export const isolated = (text: string): string => `\u2068${visible(text)}\u2069`;
