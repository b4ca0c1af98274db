/**
 * Finds the secrets that stand as the fallback of a variable, as in `${DB_PASSWORD:-hunter2}` of the shell and of
 * Compose, or `${db.password:hunter2}` of Spring. Without a fallback, such a reference is no secret.
 */
import type { OffsetRange } from '../source/ranges.js';
import { mayBePlainSecret } from './plain-secrets.js';

const opening = String.raw`\$\{(?:(\w{1,99}):[-=]|([A-Z_][A-Z\d_]{0,99})[-=]|([A-Z_][A-Z\d_]{0,99}|[\w-]{1,50}\.[\w.-]{1,99}):(?![-=?+\s]|\d{1,2}[:}]))`;
/** Neither empty, nor another variable, nor a template. */
const literal = String.raw`(?!["']{0,2}(?:[$}]|\{[{%]))`;

const anyFallback = new RegExp(opening + literal);
const fallbacks = new RegExp(String.raw`${opening}${literal}([^}\r\n]{1,200})`, 'dg');

/** Whether a reference to a variable has a value of its own, which is a secret wherever the variable would be one. */
export function hasFallback(text: string): boolean {
  return anyFallback.test(text);
}

/** The fallbacks of the variables that are named like secrets. */
export function findFallbackSecrets(text: string): readonly OffsetRange[] {
  if (!text.includes('${')) return [];
  return [...text.matchAll(fallbacks)].flatMap((match) => {
    const [start = 0, end = 0] = match.indices?.[4] ?? [];
    const name = match.slice(1, 4).join('');
    return mayBePlainSecret(name, { kind: 'string', value: match[4] }) ? { start, end } : [];
  });
}
