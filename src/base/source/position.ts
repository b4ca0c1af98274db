/** Converts offsets to lines and columns for display. Line starts are cached per source. */
import { memo } from '../data/memo.js';
import type { Source, Span } from './source.js';
import { countBefore } from '../data/arrays.js';

/** Line and column count from 1; a column is a count of characters (code points), as editors show it. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

const lineStarts = new WeakMap<Source, readonly number[]>();

/** The position of `offset` in `source`; the offset is clamped to the end of the text. */
export function positionAt(source: Source, offset: number): Position {
  const starts = startsOf(source);
  const end = Math.min(offset, source.text.length);
  const low = lineIndex(starts, end);
  const start = starts[low] ?? 0;
  return { line: low + 1, column: codePoints(source, start, end) + 1 };
}

/**
 * Returns the index of the line that contains `offset`. `starts` must be ascending and begin with
 * 0.
 */
export function lineIndex(starts: readonly number[], offset: number): number {
  return Math.max(countBefore(starts, (start) => start <= offset) - 1, 0);
}

/**
 * Converts a 1-based line and column to an offset. The column defaults to the line's first key or
 * item, and is clamped to the end of the line. Returns undefined if the line does not exist.
 */
export function offsetAt(source: Source, line: number, column?: number): number | undefined {
  if (line > startsOf(source).length) return undefined;
  const { start, end } = lineRange(source, line);
  const lineText = source.text.slice(start, end);
  if (column === undefined)
    return start + (/^(?:[ \t]|-(?=[ \t]))*/.exec(lineText)?.[0].length ?? 0);
  return (
    start +
    Array.from(lineText)
      .slice(0, column - 1)
      .join('').length
  );
}

/** The offsets of line `line` (from 1) without its line break; a line past the end is empty. */
export function lineRange(
  source: Source,
  line: number,
): { readonly start: number; readonly end: number } {
  const starts = startsOf(source);
  const { text } = source;
  const start = starts[line - 1] ?? text.length;
  let end = starts[line] ?? text.length;
  if (end > start && text[end - 1] === '\n') end--;
  if (end > start && text[end - 1] === '\r') end--;
  return { start, end };
}

/** `name:line:column` of the start of a span. */
export function formatLocation(span: Span): string {
  const { line, column } = positionAt(span.source, span.start);
  // A whole command-line argument has no line or column.
  if (span.start === 0 && span.source.path.startsWith('--')) return span.source.name;
  return `${span.source.name}:${line}:${column}`;
}

function startsOf(source: Source): readonly number[] {
  return memo(lineStarts, source, () => {
    const offsets = [0];
    for (
      let lineBreak = source.text.indexOf('\n');
      lineBreak >= 0;
      lineBreak = source.text.indexOf('\n', lineBreak + 1)
    )
      offsets.push(lineBreak + 1);
    return offsets;
  });
}

/**
 * Code point counts are cached every `blockLength` units, so that huge lines are scanned only once.
 */
const blockLength = 65_536;
const blockCounts = new WeakMap<Source, readonly number[]>();

function codePoints(source: Source, start: number, end: number): number {
  if (end - start <= blockLength) return count(source.text, start, end);
  const counts = memo(blockCounts, source, () => {
    const offsets = [0];
    for (
      let blockStart = 0;
      blockStart + blockLength <= source.text.length;
      blockStart += blockLength
    ) {
      offsets.push(
        (offsets.at(-1) ?? 0) + count(source.text, blockStart, blockStart + blockLength),
      );
    }
    return offsets;
  });
  const first = Math.ceil(start / blockLength);
  const last = Math.floor(end / blockLength);
  const between = (counts[last] ?? 0) - (counts[first] ?? 0);
  return (
    count(source.text, start, first * blockLength) +
    between +
    count(source.text, last * blockLength, end)
  );
}

/** Counts the code points in a range by skipping low surrogates. */
function count(text: string, start: number, end: number): number {
  let total = 0;
  for (let index = start; index < end; index++) {
    const unit = text.charCodeAt(index);
    if (unit < 0xdc00 || unit > 0xdfff) total++;
  }
  return total;
}
