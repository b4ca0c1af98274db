/** What the text around a name says: whether its author expects that it may be undefined. */
import type { Span } from '../../base/source/source.js';

const keys = String.raw`^(?:\.\w+|\[[^\]]*\])*[\s)]*`;
const test = new RegExp(
  String.raw`${keys}(?:is +(?:not +)?(?:un)?defined|\| *(?:[\w.]+\.)?mandatory)\b`,
);
const fallback = new RegExp(String.raw`${keys}(?:\| *\w+ *)*\| *(?:[\w.]+\.)?d(?:efault)?\b`);
const maxContext = 200;

export function textBefore({ source, start }: Span): string {
  return source.text.slice(Math.max(0, start - maxContext), start);
}

export function textAfter({ source, end }: Span): string {
  return source.text.slice(end, end + maxContext);
}

/** Whether `is defined`, its opposite or `mandatory` follows the name or one of its keys. */
export function isTested(name: Span): boolean {
  return test.test(textAfter(name));
}

/** Whether the filter `default` follows the name or one of its keys. */
export function hasDefault(name: Span): boolean {
  return fallback.test(textAfter(name));
}
