/**
 * Divides a file into its top-level keys, and their lists into items, by indentation alone. This
 * takes a few milliseconds for a megabyte. A line inside brackets can look like a key or an item.
 */
import { memo } from '../data/memo.js';
import { lineIndex } from '../source/position.js';
import { isDash, skipBlanks, startOfNextLine } from './characters.js';
import { linesFrom, readLine, valueOf } from './lines.js';
import { keyEnd, unquoted } from './scalars.js';
import { tokenIndexAt, type Token } from './token.js';
import { scanTokens } from './tokens.js';

/** The lines from a key in the first column up to the next one. */
interface Section {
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
function itemStarts(text: string, { start, end }: Section): number[] {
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
