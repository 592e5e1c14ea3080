// Between what people type and the values of the API. What is no value goes as typed: the node says what is allowed.
import type {Described} from './description';

const escapes = new Map([
  ['\r', '\\r'],
  ['\n', '\\n'],
  ['\t', '\\t'],
  ['\\', '\\\\'],
]);
const unescapes = new Map([...escapes].map(([plain, escaped]) => [escaped, plain]));

/** Of a list, one with a separator in it stands in quotes. */
const element = (text: string): string => (/[,;"]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

export function typed(about: Described, value: unknown): string {
  if (value === null || value === undefined) return '';
  if (Array.isArray(value) && !about.lines) return value.map((one) => element(String(one))).join(', ');
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  return about.exact ? text.replace(/[\r\n\t\\]/g, (one) => escapes.get(one) ?? one) : text;
}

export function meant(about: Described, text: string): unknown {
  if (about.list) {
    const parts = [...text.matchAll(/\s*"((?:[^"]|"")*)"|[^,;\n]+/g)];
    return parts.map(([whole, quoted]) => quoted?.replaceAll('""', '"') ?? whole.trim()).filter(Boolean);
  }
  if (text === '') return about.required ? '' : null;
  if (about.exact) return text.replace(/\\[rnt\\]/g, (one) => unescapes.get(one) ?? one);
  const digits = text.normalize('NFKC').trim();
  const isNumber = about.type === 'integer' && /^(\d+|[1-9]\d{0,2}([ ,'’]\d{3})+)$/.test(digits);
  return isNumber ? Number(digits.replace(/\D/g, '')) : text;
}

/** `shop.example.com` is a page, and so is a host with a path or a port of the web. With another port it is that port. */
export function meantTarget(text: string): string {
  const given = text.trim();
  if (given === '' || /^\W*\w+:\/\//.test(given)) return given;
  const [, port, path] = /^(?:\[.*\]|[^/:]+):(\d+)(.*)$/.exec(given) ?? [];
  if (port === undefined || port.endsWith('443')) return `https://${given}`;
  return `${path || ['80', '3000', '8000', '8080'].includes(port) ? 'http' : 'tcp'}://${given}`;
}

export const isSame = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one ?? null) === JSON.stringify(other ?? null);
