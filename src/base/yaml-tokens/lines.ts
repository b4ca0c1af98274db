/**
 * Scans one line of block YAML without its context: dashes, key, value and comment. For callers
 * that start in the middle of a large file, such as at a cursor.
 */
import {
  endOfLine,
  isDash,
  skipBlanks,
  startOfLine,
  startOfNextLine,
  startOfPreviousLine,
} from './characters.js';
import { keyEnd, skipProperties, unquoted } from './scalars.js';
import { lastToken } from './tokens.js';

/** Columns count from the start of the line. */
export interface Line {
  /** The offset of its first character, and of its end without the line break. */
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** Columns of the dashes of list items. */
  readonly dashes: readonly number[];
  /** `column` includes a tag or anchor of the key. */
  readonly key:
    | { readonly name: string; readonly column: number; readonly end: number }
    | undefined;
  /** The column after dashes and key; the length of the line if nothing follows. */
  readonly value: number;
  /** Whether a line contains only blanks and a comment. */
  readonly isBlank: boolean;
}

/** The line around `offset`. */
export function lineAt(text: string, offset: number): Line {
  return readLine(text, startOfLine(text, offset));
}

/** The line that begins at `start`. */
export function readLine(text: string, start: number): Line {
  const end = endOfLine(text, start);
  const line = text.slice(start, end);
  const dashes: number[] = [];
  let column = skipBlanks(line, 0);
  while (isDash(line, column)) {
    dashes.push(column);
    column = skipBlanks(line, column + 1);
  }
  const isBlank = dashes.length === 0 && (column === line.length || line[column] === '#');
  const nameStart = skipProperties(line, column);
  const nameEnd = keyEnd(line, nameStart);
  if (nameEnd < 0)
    return { start, end, text: line, dashes, key: undefined, value: column, isBlank };
  const key = { name: unquoted(line.slice(nameStart, nameEnd)), column, end: nameEnd };
  const value = skipBlanks(line, skipBlanks(line, nameEnd) + 1);
  return { start, end, text: line, dashes, key, value, isBlank };
}

/** The lines before the one that begins at `start`, nearest first. */
export function* linesBefore(text: string, start: number, maxLines = Infinity): Generator<Line> {
  for (let offset = start, count = 0; offset > 0 && count < maxLines; count++) {
    offset = startOfPreviousLine(text, offset);
    yield readLine(text, offset);
  }
}

/** The line that begins at `start`, and those after it. */
export function* linesFrom(text: string, start: number, maxLines = Infinity): Generator<Line> {
  for (let offset = start, count = 0; offset < text.length && count < maxLines; count++) {
    yield readLine(text, offset);
    offset = startOfNextLine(text, offset);
  }
}

/**
 * If a search goes back further than this, its result is cached. In a long list, the same search is
 * repeated on every keystroke.
 */
const maxUncachedDistance = 16_384;
let longSearch:
  | {
      readonly textAbove: string;
      readonly column: number;
      readonly isItem: boolean;
      readonly parent: Line;
    }
  | undefined;

/** Searches upwards from `child` for the line that is the parent of content at `column`. */
export function parentLine(text: string, child: Line, column: number): Line | undefined {
  const isItem = child.dashes.length > 0;
  const textAbove = text.slice(0, child.start);
  if (
    longSearch?.column === column &&
    longSearch.isItem === isItem &&
    longSearch.textAbove === textAbove
  )
    return longSearch.parent;
  const parent = searchParent(textAbove, column, isItem);
  if (parent !== undefined && child.start - parent.start > maxUncachedDistance)
    longSearch = { textAbove, column, isItem, parent };
  return parent;
}

function searchParent(text: string, column: number, isItem: boolean): Line | undefined {
  for (let start = text.length; start > 0 && (column > 0 || isItem);) {
    // This visits every line of a long list, so it only checks line feeds and first characters.
    start = start < 2 ? 0 : text.lastIndexOf('\n', start - 2) + 1;
    const content = skipBlanks(text, start);
    const indent = content - start;
    if (indent > column || (indent === column && (!isItem || isDash(text, content)))) continue;
    const line = readLine(text, start);
    if (indent < column ? !line.isBlank : line.key !== undefined) return line;
  }
  return undefined;
}

/** The column where a line's content begins. */
export function columnOf({ dashes, key, value }: Line): number {
  return dashes[0] ?? key?.column ?? value;
}

/** True for a line with nothing but a comment. */
export function isCommentLine({ isBlank, value, text }: Line): boolean {
  return isBlank && value < text.length;
}

/** True for a line with nothing but blanks. */
export function isEmptyLine({ isBlank, value, text }: Line): boolean {
  return isBlank && value === text.length;
}

/** Returns the column at which a line's comment starts, or the line's length if there is none. */
export function commentColumn({ text, value }: Line): number {
  if (!text.includes('#', value)) return text.length;
  const last = lastToken(text, { start: value });
  return last?.kind === 'comment' ? last.start : text.length;
}

/** The text after a key or dash, without comment and trailing blanks. */
export function valueOf(line: Line): string {
  return line.text.slice(line.value, commentColumn(line)).trimEnd();
}
