/**
 * Divides a file into its top-level keys, and their lists into items, by indentation alone. This
 * takes a few milliseconds for a megabyte. A line inside brackets can look like a key or an item;
 * use `isBoundary` to check.
 */
import { memo } from '../data/memo.js';
import { lineIndex } from '../source/position.js';
import { isDash, skipBlanks, startOfNextLine } from './characters.js';
import { linesFrom, readLine, valueOf } from './lines.js';
import { keyEnd, unquoted } from './scalars.js';
import { isProperty, tokenIndexAt, type Token } from './token.js';
import { lastToken, scanTokens, streamTokens } from './tokens.js';

/** The lines from a key in the first column up to the next one. */
export interface Section {
  readonly key: string;
  readonly start: number;
  readonly end: number;
}

/** Returns the top-level sections in order. Lines before the first key are not included. */
export function scanSections(text: string): Section[] {
  // A line break is much faster to search for than the start of a line.
  const lineStarts = Array.from(text.matchAll(/\n(?!- )[^\s#]/g), ({ index }) => index + 1);
  const starts = [0, ...lineStarts].filter(
    (start) =>
      skipBlanks(text, start) === start && !isDash(text, start) && keyEnd(text, start) >= 0,
  );
  return starts.map((start, index) => ({
    key: unquoted(text.slice(start, keyEnd(text, start))),
    start,
    end: starts[index + 1] ?? text.length,
  }));
}

/**
 * Returns the offset of each item's first line. Empty unless the section is a block list with no
 * tag or anchor.
 */
export function itemStarts(text: string, { start, end }: Section): number[] {
  if (valueOf(readLine(text, start)) !== '') return [];
  const lines = text.slice(0, end);
  for (const line of linesFrom(lines, startOfNextLine(text, start))) {
    if (line.isBlank) continue;
    const [column] = line.dashes;
    if (column === undefined) return [];
    const dash = `\n${' '.repeat(column)}-`;
    const starts: number[] = [];
    for (
      let offset = lines.indexOf(dash, start);
      offset >= 0;
      offset = lines.indexOf(dash, offset + 1)
    )
      if (isDash(text, offset + 1 + column)) starts.push(offset + 1);
    return starts;
  }
  return [];
}

/** Whether a bracket, tag or anchor before the first section may apply to all sections. */
export function isEnclosed(text: string, first: Section): boolean {
  for (const token of streamTokens(text, { end: first.start }))
    if (token.kind === 'open' || token.end > first.start || isProperty(token)) return true;
  return false;
}

/** Whether an entry starts on the line at `end`, given that one starts on the line at `start`. */
export function isBoundary(text: string, start: number, end: number): boolean {
  if (end >= text.length) return true;
  const content = skipBlanks(text, end);
  const last = lastToken(text, { start, end: content + 1 });
  return last?.start === content && last.depth === 0;
}

/** Finds the token at or after an offset. Only the section or item around it is scanned, and only once. */
export function tokenFinder(text: string): (offset: number) => Token | undefined {
  const starts = [
    0,
    ...scanSections(text).flatMap((section) => [section.start, ...itemStarts(text, section)]),
  ];
  const tokensByPart = new Map<number, readonly Token[]>();
  return (offset) => {
    const tokens = memo(tokensByPart, lineIndex(starts, offset), (part) =>
      scanTokens(text, { start: starts[part] ?? 0, end: starts[part + 1] ?? text.length }),
    );
    return tokens[tokenIndexAt(tokens, offset)];
  };
}
