/** Maps a range in a string value to a span in its source, as precisely as the source allows. */
import type { StringNode } from '../../formats/yaml/node.js';
import { spanWithin } from '../../base/source/span-within.js';
import { spanOf, textAt, type Span } from '../../base/source/source.js';

/**
 * Returns the span of the range `start`–`end`, which is inside a reference that begins at `from`.
 * If the scalar contains escapes or line breaks, the reference is found by counting `${`. If the
 * reference itself contains escapes, the span covers the whole reference.
 */
export function spanInScalar(node: StringNode, from: number, start: number, end: number): Span {
  const scalarSpan: Span = spanOf(node);
  const simple = spanWithin({ value: node.value, span: scalarSpan }, { start, end });
  if (simple.start !== scalarSpan.start || simple.end !== scalarSpan.end) return simple;
  const sourceText = textAt(node);
  const marks = offsetsOf(sourceText);
  if (marks.length !== offsetsOf(node.value).length) return scalarSpan;
  const mark = marks[offsetsOf(node.value).indexOf(from)];
  const part = node.value.slice(from, end);
  if (mark === undefined) return scalarSpan;
  if (sourceText.startsWith(part, mark))
    return {
      source: node.source,
      start: node.start + mark + start - from,
      end: node.start + mark + end - from,
    };
  const close = sourceText.indexOf('}', mark);
  return close < 0
    ? scalarSpan
    : { source: node.source, start: node.start + mark, end: node.start + close + 1 };
}

function offsetsOf(text: string): number[] {
  const offsets: number[] = [];
  for (let offset = text.indexOf('${'); offset >= 0; offset = text.indexOf('${', offset + 2))
    offsets.push(offset);
  return offsets;
}
