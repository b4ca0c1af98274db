/**
 * Prepares the source lines of a span for printing, and computes the columns to underline. Long
 * lines are cropped around the span. Tabs are expanded, unsafe characters are escaped and secrets
 * are redacted. The running time does not depend on line length.
 */
import { redacted } from '../secrecy/secrecy.js';
import { lineRange, positionAt } from '../source/position.js';
import type { Source, Span } from '../source/source.js';
import { cellsOf, type Cell } from '../text/terminal.js';
import { secretRanges, type RedactedRange } from './redact.js';

export interface ExcerptLine {
  /** Line number, from 1. */
  readonly number: number;
  readonly text: string;
  /** The number of columns before the mark. The mark itself is at least one column wide. */
  readonly markStart: number;
  readonly markWidth: number;
}

/** If a span has more lines than this, only its first line is shown. */
const maxLines = 3;
const ellipsis: Cell = { start: 0, end: 0, printable: '…', width: 1 };

/** The lines of `span`, each at most `width` columns; none if its source has no text. */
export function excerptOf(span: Span, width: number): ExcerptLine[] {
  const { text } = span.source;
  if (text === '') return [];
  const start = Math.min(span.start, text.length);
  const end = Math.max(start, trimmedEnd(text, start, span.end));
  const { line } = positionAt(span.source, start);
  const lines = linesOf(span.source, line, end);
  const chosen = lines.length > maxLines ? lines.slice(0, 1) : lines;
  return chosen.map((lineRange, index) => {
    const from = index === 0 ? start : lineRange.start + indentOf(text, lineRange);
    return {
      number: line + index,
      ...truncateLine(
        span.source,
        lineRange,
        { start: from, end: Math.min(end, lineRange.end) },
        width,
      ),
    };
  });
}

/** The end of the span, excluding trailing whitespace. */
function trimmedEnd(text: string, start: number, end: number): number {
  let offset = Math.min(end, text.length);
  while (offset > start && /\s/.test(text.charAt(offset - 1))) offset--;
  return offset;
}

/** The lines from `first` to the one that contains `end`, but at most `maxLines + 1`. */
function linesOf(source: Source, first: number, end: number): RedactedRange[] {
  const lines = [lineRange(source, first)];
  for (let line = first + 1; lines.length <= maxLines; line++) {
    const range = lineRange(source, line);
    if (range.start >= end) break;
    lines.push(range);
  }
  return lines;
}

function indentOf(text: string, line: RedactedRange): number {
  let offset = line.start;
  while (offset < line.end && (text[offset] === ' ' || text[offset] === '\t')) offset++;
  return offset - line.start;
}

function truncateLine(
  source: Source,
  line: RedactedRange,
  mark: RedactedRange,
  width: number,
): Omit<ExcerptLine, 'number'> {
  const near = nearby(source.text, line, mark.start, width);
  const cells = cellsIn(source, line, near);
  const first = firstAt(cells, mark.start);
  const [from, to] =
    near.start === line.start && near.end === line.end && sum(cells) <= width
      ? [0, cells.length]
      : window(cells, first, width);
  const before = from > 0 || near.start > line.start ? [ellipsis] : [];
  const after = to < cells.length || near.end < line.end ? [ellipsis] : [];
  const marked = cells.slice(first, to).filter((cell) => cell.start < mark.end);
  return {
    text: [...before, ...cells.slice(from, to), ...after]
      .map((cell) => cell.printable)
      .join('')
      .trimEnd(),
    markStart: sum(before) + sum(cells.slice(from, first)),
    markWidth: Math.max(1, sum(marked)),
  };
}

/** A range around `offset` that is wide enough to fill the excerpt and splits no surrogate pair. */
function nearby(text: string, line: RedactedRange, offset: number, width: number): RedactedRange {
  let start = Math.max(line.start, offset - 4 * width);
  let end = Math.min(line.end, offset + 4 * width);
  if (start > line.start && /[\udc00-\udfff]/.test(text.charAt(start))) start--;
  if (end < line.end && /[\udc00-\udfff]/.test(text.charAt(end))) end++;
  return { start, end };
}

/**
 * Splits part of a line into cells, with offsets into the whole text. A secret becomes one cell.
 */
function cellsIn(source: Source, line: RedactedRange, part: RedactedRange): Cell[] {
  const cells: Cell[] = [];
  const add = (start: number, end: number): void => {
    for (const cell of cellsOf(source.text.slice(start, end), sum(cells)))
      cells.push({ ...cell, start: cell.start + start, end: cell.end + start });
  };
  let offset = part.start;
  for (const { start, end } of secretRanges(source, line.start, line.end)) {
    if (end <= part.start) continue;
    if (start >= part.end) break;
    add(offset, Math.max(offset, start));
    cells.push({
      start: Math.max(offset, start),
      end: Math.min(end, part.end),
      printable: redacted,
      width: redacted.length,
    });
    offset = Math.min(end, part.end);
  }
  add(offset, part.end);
  return cells;
}

/** The index of the first cell that ends after `offset`. */
function firstAt(cells: readonly Cell[], offset: number): number {
  const index = cells.findIndex((cell) => cell.end > offset);
  return index < 0 ? cells.length : index;
}

/**
 * The range of cells around `first` that fits the width, with about a third of it before `first`.
 */
function window(cells: readonly Cell[], first: number, width: number): readonly [number, number] {
  const room = width - 2;
  let used = 0;
  let from = first;
  let to = first;
  const widthAt = (index: number): number => cells[index]?.width ?? Infinity;
  while (used + widthAt(from - 1) <= room / 3) used += widthAt(--from);
  while (used + widthAt(to) <= room) used += widthAt(to++);
  while (used + widthAt(from - 1) <= room) used += widthAt(--from);
  return [from, to];
}

function sum(cells: readonly Cell[]): number {
  return cells.reduce((total, cell) => total + cell.width, 0);
}
