/** Filters on URLs. */
import type { BoundArguments, Definitions } from '../bind.js';
import { fail } from '../error.js';
import { str } from '../repr.js';
import { force, items, isIterable, requireDefined, type Run } from '../run.js';
import { dictOf, isDict, typeName, type Value } from '../values.js';
import { expectedType } from '../problems.js';

/**
 * Implements Python's `quote`: percent-encodes each UTF-8 byte except letters, digits, `_.-~` and
 * the characters in `safe`.
 */
export function percentEncode(text: string, safe: string): string {
  let result = '';
  for (const byte of Buffer.from(text, 'utf8')) {
    const char = String.fromCharCode(byte);
    result +=
      byte < 128 && (/[A-Za-z0-9_.~-]/.test(char) || safe.includes(char))
        ? char
        : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }
  return result;
}

function urlEncode(run: Run, value: Value): Value {
  if (typeof value === 'string' || !isIterable(value)) return percentEncode(str(run, value), '/');
  const pairs = isDict(value)
    ? [...value.entries.values()].map((entry) => [
        entry.key,
        requireDefined(force(run, entry.value)),
      ])
    : items(run, value).map((item) => items(run, item));
  const quote = (component: Value): string =>
    percentEncode(str(run, component), ' ').replaceAll(' ', '+');
  return pairs
    .map((pair) => {
      const [key, inner] = pair;
      if (key === undefined || inner === undefined || pair.length !== 2)
        return fail('value', 'urlencode expects pairs');
      return `${quote(key)}=${quote(inner)}`;
    })
    .join('&');
}

function urlDecode(_run: Run, value: Value): Value {
  if (typeof value !== 'string')
    return fail('type', `urldecode expects a str, not ${typeName(value)}`, {
      problem: expectedType('a string', value),
    });
  return value
    .replaceAll('+', ' ')
    .replace(/(?:%[0-9a-fA-F]{2})+/g, (bytes) =>
      Buffer.from(bytes.replaceAll('%', ''), 'hex').toString('utf8'),
    );
}

export interface UrlParts {
  readonly scheme: string;
  readonly netloc: string;
  readonly path: string;
  readonly query: string;
  readonly fragment: string;
}

function trimControls(text: string): string {
  let start = 0;
  while (start < text.length && text.charCodeAt(start) <= 0x20) start += 1;
  return text.slice(start);
}

/** Python's `urlsplit`; undefined if Python raises an exception. */
export function splitUrl(url: string): UrlParts | undefined {
  let rest = trimControls(url).replace(/[\t\r\n]/g, '');
  const cut = (mark: string): string => {
    const index = rest.indexOf(mark);
    const tail = index < 0 ? '' : rest.slice(index + 1);
    if (index >= 0) rest = rest.slice(0, index);
    return tail;
  };
  const [fullMatch, scheme = ''] = /^([a-zA-Z][a-zA-Z0-9+.-]*):/.exec(rest) ?? [''];
  rest = rest.slice(fullMatch.length);
  let netloc = '';
  if (rest.startsWith('//')) {
    netloc = /^\/\/([^/?#]*)/.exec(rest)?.[1] ?? '';
    rest = rest.slice(2 + netloc.length);
    if (netloc.includes('[') !== netloc.includes(']')) return undefined;
  }
  const fragment = cut('#');
  const query = cut('?');
  return { scheme: scheme.toLowerCase(), netloc, path: rest, query, fragment };
}

function port(netloc: string): bigint | null {
  const text = /:([^:\]]*)$/.exec(netloc.slice(netloc.lastIndexOf('@') + 1))?.[1] ?? '';
  if (text === '') return null;
  if (!/^\d+$/.test(text))
    return fail('value', `Port could not be cast to integer value as '${text}'`);
  return Number(text) <= 65535 ? BigInt(text) : fail('value', 'Port out of range 0-65535');
}

function urlSplit(_run: Run, value: Value, args: BoundArguments): Value {
  if (typeof value !== 'string')
    return fail('type', `urlsplit expects a str, not ${typeName(value)}`, {
      problem: expectedType('a string', value),
    });
  const parts = splitUrl(value) ?? fail('value', 'Invalid IPv6 URL');
  const { username, password } = credentials(parts.netloc);
  const address = parts.netloc.slice(parts.netloc.lastIndexOf('@') + 1);
  const host = /^(?:\[([^\]]*)\]|([^:]*))/.exec(address);
  const hostname = (host?.[1] ?? host?.[2] ?? '').toLowerCase();
  const fields = new Map<string, Value>([
    ['fragment', parts.fragment],
    ['hostname', hostname === '' ? null : hostname],
    ['netloc', parts.netloc],
    ['password', password],
    ['path', parts.path],
    ['port', port(parts.netloc)],
    ['query', parts.query],
    ['scheme', parts.scheme],
    ['username', username],
  ]);
  const componentName = args.text('query', '');
  if (componentName === '') return dictOf(fields);
  const component = fields.get(componentName);
  return component === undefined
    ? fail('value', `urlsplit: unknown URL component: ${componentName}`)
    : component;
}

/** The part of a network location before its last `@`: `user`, or `user:password`. */
function credentials(netloc: string): { username: string | null; password: string | null } {
  const mark = netloc.lastIndexOf('@');
  if (mark < 0) return { username: null, password: null };
  const user = netloc.slice(0, mark);
  const colon = user.indexOf(':');
  if (colon < 0) return { username: user, password: null };
  return { username: user.slice(0, colon), password: user.slice(colon + 1) };
}

export const urlFilters: Definitions = {
  urlencode: { signature: '', description: 'quoted for a URL', run: urlEncode },
  urldecode: { signature: '', description: 'the text decoded from a URL', run: urlDecode },
  urlsplit: { signature: 'query? alias?', description: 'the parts of a URL', run: urlSplit },
};
