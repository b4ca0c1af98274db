/**
 * Splits a string into host patterns as Ansible does: at commas or, if there are none, at colons,
 * unless the whole string is a name, address or range. Whitespace around patterns is ignored.
 */
import type { Spanned } from '../../base/source/source.js';

/** The patterns with their positions, in written order. */
export function splitPattern({ value, span }: Spanned<string>): Spanned<string>[] {
  return [...matchParts(value)].flatMap((match) => {
    const pattern = match[0].trim();
    if (pattern === '') return [];
    const start = span.start + match.index + match[0].indexOf(pattern);
    return [{ value: pattern, span: { source: span.source, start, end: start + pattern.length } }];
  });
}

function matchParts(text: string): Iterable<RegExpExecArray> {
  if (text.includes(',')) return text.matchAll(/[^,]+/g);
  if (isOneAddress(text)) return text.matchAll(/.+/gs);
  // A bracket that is never closed separates. Searching for the end of each takes quadratic time.
  const end = text.lastIndexOf(']') + 1;
  const closed = text.slice(0, end) + text.slice(end).replaceAll('[', ' ');
  return closed.matchAll(/(?:[^\s:[\]]|\[[^\]]*\])+/gu);
}

const step = '(?::[0-9]+)?';
const numericRange = `\\[[0-9]+:[0-9]+${step}\\]`;
const hexRange = `\\[[0-9a-f]+:[0-9a-f]+${step}\\]`;
const labelRange = `\\[(?:[a-z]:[a-z]|[0-9]+:[0-9]+)${step}\\]`;
const ipv4Part = `(?:[01]?[0-9]{1,2}|2[0-4][0-9]|25[0-5]|${numericRange})`;
const ipv6Part = `(?:[0-9a-f]{1,4}|${hexRange})`;
const label = `(?:[\\p{L}\\p{N}_]|${labelRange})(?:[\\p{L}\\p{N}_\\-]|${labelRange})*(?<![_\\-])`;
const ipv6Forms = [
  `(?:${ipv6Part}:){7}${ipv6Part}`,
  `(?:${ipv6Part}:){1,6}:`,
  ...[1, 2, 3, 4, 5, 6].map(
    (before) => `(?:${ipv6Part}:){${before}}(?::${ipv6Part}){1,${7 - before}}`,
  ),
  `:(?::${ipv6Part}){1,6}`,
  `${ipv6Part}?::`,
  `(?:0:){6}(?:${ipv4Part}\\.){3}${ipv4Part}`,
  `::(?:ffff:)?(?:${ipv4Part}\\.){3}${ipv4Part}`,
  `(?:0:){5}ffff:(?:${ipv4Part}\\.){3}${ipv4Part}`,
];
const addresses = [
  `(?:${ipv4Part}\\.){3}${ipv4Part}`,
  `(?:${ipv6Forms.join('|')})`,
  `${label}(?:\\.${label})*`,
].map((form) => new RegExp(`^${form}$`, 'iu'));

/** A name, an IPv4 or an IPv6 address, optionally with ranges and a port. */
function isOneAddress(text: string): boolean {
  const bracketed = /^\[(.+)\]:[0-9]+$/.exec(text)?.[1] ?? text;
  const bare = /^((?:[^:[\]]|\[[^\]]*\])*):[0-9]+$/.exec(bracketed)?.[1] ?? bracketed;
  return addresses.some((form) => form.test(bare));
}
