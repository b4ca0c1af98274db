/**
 * Finds the lines to delete when `--fix` removes one key of a YAML block map: the key, its value and the comments that
 * belong to it. It uses only the text. To remove `port`, all three of these lines go:
 *
 *     # The old port.
 *     port: 80
 *       # Until May.
 */
import {
  isLineBreak,
  skipBlanks,
  skipWhitespace,
  startOfNextLine,
} from '../base/yaml-tokens/characters.js';
import {
  columnOf,
  isCommentLine,
  isEmptyLine,
  lineAt,
  linesBefore,
  linesFrom,
  readLine,
  type Line,
} from '../base/yaml-tokens/lines.js';
import type { Span } from '../base/source/source.js';

export interface RangeEdit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** A key of a block map, with the end of its value and the next key in the same map. */
interface BlockKey {
  readonly key: Span;
  readonly valueEnd: number;
  readonly nextKey: Span | undefined;
  /** True if the next key and all keys that directly follow it are also removed. */
  readonly isNextRemoved: boolean;
}

/** The lines to remove. `isFollowed` is true if a line of the same map stands directly below them, and is kept. */
export type BlockRange = RangeEdit & { readonly isFollowed: boolean };

/** The lines to remove with a key; undefined if they contain anything else. */
export function blockRange(
  text: string,
  { key, valueEnd, nextKey, isNextRemoved }: BlockKey,
): BlockRange | undefined {
  const line = lineAt(text, key.start);
  const column = key.start - line.start;
  // The key must be the first on its line.
  if (line.key?.column !== column) return undefined;
  if (line.dashes.length > 0) {
    // The key starts a list item, as in `- name: x`. The next key moves up to the dash, provided that only white space precedes it.
    return skipWhitespace(text, valueEnd) === nextKey?.start
      ? { start: key.start, end: nextKey.start, text: '', isFollowed: true }
      : undefined;
  }
  const afterValue = skipBlanks(text, valueEnd);
  if (!isLineBreak(text, afterValue) && text[afterValue] !== '#') return undefined;
  // Comments that are indented more than the key belong to its value.
  const end = skipDown(
    text,
    startOfNextLine(text, valueEnd),
    (below) => isCommentLine(below) && columnOf(below) > column,
  );
  const nextLine = readLine(text, end);
  const isFollowed = !isNextRemoved && !nextLine.isBlank && columnOf(nextLine) === column;
  const headingStart = skipUp(
    text,
    line.start,
    (above) => isCommentLine(above) && columnOf(above) === column,
  );
  // The comments above the key stay if they may be the heading of the next key too, or if they start the file.
  return {
    start: isFollowed || headingStart === 0 ? line.start : headingStart,
    end,
    text: '',
    isFollowed,
  };
}

/**
 * Extends a removal so that it leaves no stray blank lines: two in a row, at the end of the file,
 * or at the start of a map. `isFirst` is true if the removed lines are the first of their map.
 */
export function withoutDoubleBlanks(
  text: string,
  { start, end }: RangeEdit,
  isFirst: boolean,
): RangeEdit {
  const blankStart = skipUp(text, start, isEmptyLine);
  // A line of the map stands directly above, so the blank lines below still separate it from what follows.
  if (!isFirst && start > 0 && blankStart === start) return { start, end, text: '' };
  const blankEnd = skipDown(text, end, isEmptyLine);
  // The blank lines below go. At the end of the file, those above go too.
  return { start: blankEnd < text.length ? start : blankStart, end: blankEnd, text: '' };
}

/** Skips matching lines downwards from `start`, and returns the offset where they end. */
function skipDown(text: string, start: number, matches: (line: Line) => boolean): number {
  for (const line of linesFrom(text, start)) if (!matches(line)) return line.start;
  return text.length;
}

/** Skips matching lines upwards from `end`, and returns the offset where they begin. */
function skipUp(text: string, end: number, matches: (line: Line) => boolean): number {
  for (const line of linesBefore(text, end))
    if (!matches(line)) return startOfNextLine(text, line.end);
  return 0;
}
