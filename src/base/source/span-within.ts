/** Maps a range in a string value to its span in the source. */
import type { Span, Spanned } from './source.js';

/**
 * Returns the span of a substring. It is exact for one-line scalars without escapes; otherwise it
 * covers the whole scalar.
 */
export function spanWithin(
  { value, span }: Spanned<string>,
  { start, end }: { readonly start: number; readonly end: number },
): Span {
  const { source } = span;
  const rawText = source.text.slice(span.start, span.end);
  const isQuoted = /^(["']).*\1$/.test(rawText) && rawText.slice(1, -1) === value;
  if (rawText !== value && !isQuoted) return span;
  const first = span.start + (rawText === value ? 0 : 1);
  return { source, start: first + start, end: first + end };
}
