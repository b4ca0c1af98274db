/** Decides in which column a line starts: two spaces per level, with lists indented below their keys. */
import type { Token } from '../../../base/yaml-tokens/token.js';

export const indentWidth = 2;

/** Entries are aligned with their opening bracket, unless the bracket is beyond this column. */
const maxAlignedColumn = 60;

/** An open block map or list. */
export interface IndentLevel {
  readonly oldColumn: number;
  readonly column: number;
  readonly isList: boolean;
}

/** An open bracket, with the indentation for its entries and for its closing bracket. */
interface Bracket {
  readonly column: number;
  readonly closingColumn: number;
}

/** The collections that are open at a token, outermost first. */
export interface Nesting {
  readonly levels: IndentLevel[];
  readonly brackets: Bracket[];
  /** The column of the first token on the current line that is not a dash. */
  lineColumn: number;
}

/** The column of a token that starts a line and is not a comment. */
export function indentOf(nesting: Nesting, token: Token): number {
  if (token.kind === 'marker') return 0;
  if (token.kind === 'close') return nesting.brackets.at(-1)?.closingColumn ?? 0;
  if (!token.startsEntry) return valueIndent(nesting);
  const parent = nesting.levels.findLast((level) => isParent(level, token));
  return parent === undefined ? 0 : parent.column + indentWidth;
}

/** The column of lines that continue the current value. */
export function valueIndent({ levels, brackets }: Nesting): number {
  return brackets.at(-1)?.column ?? (levels.at(-1)?.column ?? -indentWidth) + indentWidth;
}

/**
 * Returns the column for a comment on its own line, between the tokens `previous` and `next`. The
 * comment is aligned with the next line, unless it is in column 0 or belongs to a more deeply
 * nested block above.
 */
export function commentIndent(
  nesting: Nesting,
  { column, depth }: Token,
  previous: Token | undefined,
  next: Token | undefined,
): number {
  const nextColumn = next?.column ?? 0;
  if (column === 0 && nextColumn > 0) return 0;
  if (depth > 0) return valueIndent(nesting);
  const nextIndent = next === undefined ? 0 : indentOf(nesting, next);
  const level = nesting.levels.findLast(({ oldColumn }) => oldColumn <= column);
  if (column <= nextColumn || level === undefined) return nextIndent;
  const replacesValue =
    previous?.kind === ':' && level === nesting.levels.at(-1) && column > level.oldColumn;
  return Math.max(nextIndent, level.column + (replacesValue ? indentWidth : 0));
}

/**
 * Updates the open collections for a token that has been moved to `column`. `next` is the following
 * token, ignoring comments.
 */
export function enterToken(
  nesting: Nesting,
  token: Token,
  column: number,
  next: Token | undefined,
): void {
  const { levels, brackets } = nesting;
  if (token.startsEntry) {
    levels.length = levels.findLastIndex((level) => isParent(level, token)) + 1;
    levels.push({ oldColumn: token.column, column, isList: token.kind === '-' });
  }
  if (token.startsLine || token.startsEntry)
    nesting.lineColumn = column + (token.kind === '-' ? indentWidth : 0);
  if (token.kind === 'close') brackets.pop();
  if (token.kind !== 'open') return;
  const isAligned = next?.startsLine === false && column < maxAlignedColumn;
  brackets.push({
    column: isAligned ? column + 1 : nesting.lineColumn + indentWidth,
    closingColumn: nesting.lineColumn,
  });
}

/** A list may be written in the column of its key. */
function isParent({ oldColumn, isList }: IndentLevel, { column, kind }: Token): boolean {
  return oldColumn < column || (oldColumn === column && kind === '-' && !isList);
}
