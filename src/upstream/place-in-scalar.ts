/** Finds the position of a part of a string value in its source text; exact wherever the source text allows it. */
import type { StringNode } from '../syntax/node.js';
import { spanWithin } from '../text/span-within.js';
import { spanOf, textAt, type Span } from '../text/source.js';

/**
 * The position of `start`–`end` of the value, which are inside a reference that begins at `from`. If the text contains
 * escapes or line breaks, the reference is found by counting `${`; a part of it is found only if it is written without
 * escapes.
 */
export function placeInScalar(node: StringNode, from: number, start: number, end: number): Span {
  const scalarSpan: Span = spanOf(node);
  const simple = spanWithin({ value: node.value, span: scalarSpan }, { start, end });
  if (simple.start !== scalarSpan.start || simple.end !== scalarSpan.end) return simple;
  const written = textAt(node);
  const marks = offsetsOf(written);
  if (marks.length !== offsetsOf(node.value).length) return scalarSpan;
  const mark = marks[offsetsOf(node.value).indexOf(from)];
  const part = node.value.slice(from, end);
  if (mark === undefined) return scalarSpan;
  if (written.startsWith(part, mark))
    return {
      source: node.source,
      start: node.start + mark + start - from,
      end: node.start + mark + end - from,
    };
  const close = written.indexOf('}', mark);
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
