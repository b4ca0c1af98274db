/**
 * Converts between offsets and LSP positions: zero-based lines and UTF-16 columns, with any kind of
 * line break.
 */
import { lineIndex } from '../../base/source/position.js';
import type { Source, Span } from '../../base/source/source.js';

interface UnitPosition {
  readonly line: number;
  readonly character: number;
}

export interface UnitRange {
  readonly start: UnitPosition;
  readonly end: UnitPosition;
}

/**
 * A document in the editor. Its line table is updated on each edit, which is faster than building
 * one for a new `Source`.
 */
export interface OpenDocument {
  getText(): string;
  offsetAt(position: UnitPosition): number;
  positionAt(offset: number): UnitPosition;
}

const starts = new WeakMap<Source, readonly number[]>();

export function rangeOf({ source, start, end }: Span): UnitRange {
  return { start: unitPosition(source, start), end: unitPosition(source, end) };
}

function unitPosition(source: Source, offset: number): UnitPosition {
  const lines = linesOf(source);
  const line = lineIndex(lines, offset);
  return { line, character: offset - (lines[line] ?? 0) };
}

/** Converts a position to an offset, clamping it to the end of its line. */
export function unitOffset(source: Source, { line, character }: UnitPosition): number {
  const lines = linesOf(source);
  const start = lines[line] ?? source.text.length;
  const nextStart = lines[line + 1] ?? source.text.length + 1;
  return Math.min(start + character, Math.max(start, nextStart - 1));
}

function linesOf(source: Source): readonly number[] {
  let cached = starts.get(source);
  if (cached === undefined) {
    const lines = [0];
    const breaks = source.text.includes('\r') ? /\r\n|\r|\n/g : /\n/g;
    while (breaks.exec(source.text) !== null) lines.push(breaks.lastIndex);
    starts.set(source, (cached = lines));
  }
  return cached;
}
