/**
 * Recognises unencrypted secrets by the names of their keys, in values and in text that may not
 * parse. `lint` reports them, and whatever may be published hides them: diagnostics, reports and
 * the text of `diff`. Commands that print values on request do not.
 */
import { memo } from '../data/memo.js';
import type { OffsetRange } from '../source/ranges.js';
import { asSensitive, isSensitive, type InspectedValue } from './secrecy.js';

const secretName =
  /(?:^|[_-])(?:password|passwd|passphrase|pass|secret|token|api[_-]?key)$|^ansible_(?:\w+_)?(?:secret_access|session)_key$/i;

/**
 * Whether the key suggests a secret, and the value is a number or a string. Empty strings and
 * templates do not count. Nor do paths and URLs, except in Ansible's own variables, which never
 * take one for a password.
 */
export function isPlainSecret(key: string, node: InspectedValue): boolean {
  if (!secretName.test(key) || isSensitive(node)) return false;
  const { kind, value } = node;
  if (kind === 'int' || kind === 'float') return true;
  if ((kind !== 'string' && kind !== 'unsafe') || typeof value !== 'string') return false;
  if (value === '' || (kind === 'string' && /\{[{%]/.test(value))) return false;
  return key.startsWith('ansible_') || !/^(?:[~/]|\.\.?\/|https?:)/.test(value);
}

interface KeyedValue extends InspectedValue {
  readonly items?: readonly KeyedValue[];
  readonly entries?: readonly { readonly key: string; readonly value: KeyedValue }[];
}

const hiddenValues = new WeakMap<KeyedValue, KeyedValue>();

/**
 * Marks the unencrypted secrets in a value as sensitive, so that they are displayed as redacted.
 * `key` is the value's own key. Returns the same object if there are none.
 */
export function hidePlainSecrets<T extends KeyedValue>(node: T, key = ''): T {
  const { items, entries, words } = node;
  if (isPlainSecret(key, node)) return asSensitive(node);
  if (words !== undefined || (items ?? entries) === undefined) return node;
  return memo(hiddenValues, node, () => {
    const parts = entries ?? items?.map((value) => ({ key: '', value })) ?? [];
    const hidden = parts.map((part) => ({
      ...part,
      value: hidePlainSecrets(part.value, part.key),
    }));
    if (hidden.every(({ value }, index) => value === parts[index]?.value)) return node;
    return entries
      ? { ...node, entries: hidden }
      : { ...node, items: hidden.map(({ value }) => value) };
  }) as T;
}

/** The value of a secret in a text, without its quotes. */
export interface WrittenSecret extends OffsetRange {
  readonly key: string;
}

/** A name with its `:` or `=`, and the anchor and tag of the value. */
const assignment =
  /(?<![\w-])([\w-]+)["']?[ \t]*([:=])[ \t]*((?:(?:&[\w-]+|!(?:unsafe|vault|!\w+))(?:[ \t]+|$)){0,2})/gm;
const quoted = /"(?:[^"\\\r\n]|\\.)*"(?![^\s,}\]])|'(?:[^'\r\n]|'')*'(?![^\s,}\]])/y;
/** A bracket that is not just the first character of a word. */
const collection = /^[[{](?![^\s,:\]}]+(?:[\r\n]|$))/;
/** Such as `${network.token}`, which names an export. */
const reference = /^\$\{[\w-]+\.[^{}]*\}$/;
const notSecret = /^(?:true|false|yes|no|on|off|null|none|~|[[{]|\$(?:\{|ANSIBLE_VAULT).*)$/is;

/**
 * Finds the secrets in YAML, JSON, INI or a message, from `NAME: VALUE` and `NAME=VALUE` alone. In
 * case of doubt, a value extends to the end of its line.
 */
export function findWrittenSecrets(text: string): readonly WrittenSecret[] {
  const secrets: WrittenSecret[] = [];
  const anchors = new Set(text.match(/&[\w-]+/g)?.map((anchor) => `*${anchor.slice(1)}`));
  const pattern = new RegExp(assignment);
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const [, key = '', sign = '', properties = ''] = match;
    if (!secretName.test(key) || properties.includes('!vault')) continue;
    const { start, end, isQuoted } = findValue(text, match.index, pattern.lastIndex, sign);
    const value = text.slice(start, end);
    const kind = properties.includes('!unsafe') ? 'unsafe' : 'string';
    const isLiteral = isQuoted
      ? !reference.test(value)
      : !(notSecret.test(value) || anchors.has(value));
    if (isLiteral && isPlainSecret(key, { kind, value })) secrets.push({ key, start, end });
    pattern.lastIndex = Math.max(end, pattern.lastIndex);
  }
  return secrets;
}

/** How far the start of a line is searched for. Only flow style makes lines this long. */
const maxKeyColumn = 200;

function findValue(
  text: string,
  keyStart: number,
  start: number,
  sign: string,
): OffsetRange & { readonly isQuoted: boolean } {
  quoted.lastIndex = start;
  if (quoted.test(text)) return { start: start + 1, end: quoted.lastIndex - 1, isQuoted: true };
  if (sign === ':' && collection.test(text.slice(start, start + maxKeyColumn)))
    return { start, end: start + 1, isQuoted: false };
  const before = text.slice(Math.max(0, keyStart - maxKeyColumn), keyStart);
  const prefix = before.slice(before.lastIndexOf('\n') + 1);
  const startsLine = /^[\s"'-]*$/.test(prefix);
  const inLine = sign === '=' ? /(?<!\s)\s+[\w-]+=|\s#|$/gm : /[,}]|\s#|$/gm;
  const ending = startsLine ? /\s#|$/gm : inLine;
  ending.lastIndex = start;
  const end = ending.exec(text)?.index ?? text.length;
  if (sign === '=' || !startsLine) return { start, end, isQuoted: false };
  // A scalar of YAML continues on the lines that are indented further than its key.
  const continuation = new RegExp(String.raw`(?:[ \t\r]*\n)+ {${prefix.length + 1},}[^\r\n]*`, 'y');
  let last = end;
  for (continuation.lastIndex = end; continuation.test(text);) last = continuation.lastIndex;
  const value = text.slice(start, last);
  const isCollection = start === end && /^\s*(?:[-#[{!]|\S+:(?:\s|$))/.test(value);
  const [header = ''] = /^(?:[|>][-+\d]*(?=\s))?\s*/.exec(value) ?? [];
  return isCollection
    ? { start, end, isQuoted: false }
    : { start: start + header.length, end: last, isQuoted: false };
}
