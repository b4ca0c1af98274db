/**
 * Locates a word in a scalar's source text, even if the scalar is folded, a block or contains
 * escapes.
 */
import { memo } from '../data/memo.js';
import { textAt, type Span, type Spanned } from './source.js';

/** An anchor or tag, then an opening quote or the first line of a block scalar. */
const header = /^(?:[!&]\S*\s+)*(?:(["'])|[|>].*)?/;
/**
 * Matches one source character for each quote style. The first group captures whitespace escapes.
 */
const units: Readonly<Record<string, RegExp>> = {
  '"': /(\\[\snrtvf_LP])|\\(?:x..|u....|U.{8}|.)|\S/gu,
  "'": /''|\S/gu,
};

const offsetsBySpan = new WeakMap<Span, Uint32Array>();

/**
 * Returns the span of a substring, or of the whole scalar if the substring is not written
 * literally.
 */
export function wordSpan(
  scalar: Spanned<string>,
  { start, end }: { readonly start: number; readonly end: number },
): Span {
  const { value, span } = scalar;
  const isVerbatim = span.end - span.start === value.length;
  const offset = isVerbatim ? start : memo(offsetsBySpan, span, () => align(scalar))[start];
  const first = span.start + (offset ?? 0);
  const word = { source: span.source, start: first, end: first + end - start };
  return textAt(word) === value.slice(start, end) ? word : span;
}

/** YAML only changes white space and escapes, so the other characters of value and source correspond one to one. */
function align({ value, span }: Spanned<string>): Uint32Array {
  const rawText = textAt(span);
  const [lead = '', quote = ''] = header.exec(rawText) ?? [];
  const offsets = new Uint32Array(value.length);
  const character = /\S/gu;
  for (const unit of rawText.slice(lead.length).matchAll(units[quote] ?? /\S/gu)) {
    if (unit[1] !== undefined) continue;
    const match = character.exec(value);
    if (match === null) break;
    offsets[match.index] = lead.length + unit.index;
  }
  return offsets;
}
