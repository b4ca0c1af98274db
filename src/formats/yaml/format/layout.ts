/**
 * Computes the edits that format valid YAML. They only change whitespace and remove quotes, so no
 * edit contains a value. Lines are never joined or split.
 */
import { lineBreakOf, skipBlanks } from '../../../base/yaml-tokens/characters.js';
import { isProperty, type Token } from '../../../base/yaml-tokens/token.js';
import {
  hasNeedlessQuotes,
  indentBlock,
  indentContinuation,
  type Replace,
} from './format-scalars.js';
import { commentIndent, enterToken, indentOf, valueIndent, type Nesting } from './indentation.js';

/** A half-open range of UTF-16 offsets, and its new text. */
interface LayoutEdit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** A comment after a value, or on a line that continues such a comment. */
interface SideComment {
  readonly token: Token;
  /** The start of the blanks before the comment: an offset in the old text, a column in the new. */
  readonly gapStart: number;
  readonly gapColumn: number;
}

interface Layout extends Nesting {
  readonly text: string;
  readonly lineBreak: string;
  readonly replace: Replace;
  /** True for a document in braces, which other programs may read as JSON. */
  readonly keepsQuotes: boolean;
  /** The current run of trailing comments that share a column. */
  readonly sideComments: SideComment[];
  /** The number of line breaks since the last of them. */
  linesSinceComment: number;
  /** The end of the last token in the old text, and its column in the new one. */
  offset: number;
  column: number;
  /** The last token that is not a comment. */
  previous: Token | undefined;
  /** The header of the block scalar that ends on the current line. */
  blockHeader: string | undefined;
}

/** Returns the formatting edits, in order and without overlaps. */
export function layOut(text: string, tokens: readonly Token[]): LayoutEdit[] {
  const edits: LayoutEdit[] = [];
  const content = tokens.filter(({ kind }) => kind !== 'comment');
  const layout: Layout = {
    text,
    lineBreak: lineBreakOf(text),
    replace(start, end, replacement) {
      if (text.slice(start, end) !== replacement) edits.push({ start, end, text: replacement });
    },
    keepsQuotes: content[0]?.kind === 'open',
    levels: [],
    brackets: [],
    lineColumn: 0,
    sideComments: [],
    linesSinceComment: 0,
    offset: 0,
    column: 0,
    previous: undefined,
    blockHeader: undefined,
  };
  let nextIndex = 0;
  for (const token of tokens) {
    if (token.startsLine) endLine(layout, token.start - token.column);
    if (token.kind === 'comment') placeComment(layout, token, content[nextIndex]);
    else placeToken(layout, token, content[++nextIndex]);
  }
  endLine(layout, text.length);
  alignComments(layout);
  return edits.sort((a, b) => a.start - b.start || a.end - b.end);
}

/** Removes trailing blanks and extra empty lines before the line at `nextStart`. */
function endLine(layout: Layout, nextStart: number): void {
  const { text, offset, lineBreak, blockHeader } = layout;
  const lineBreaks = text.slice(offset, nextStart).match(/\r\n|\r|\n/g) ?? [];
  let count = nextStart === text.length ? 1 : Math.min(lineBreaks.length, 2);
  if (offset === 0) count = 0;
  // The line breaks after a block scalar can be a part of its value.
  if (blockHeader?.includes('+') === true) count = lineBreaks.length;
  else if (blockHeader?.includes('-') === false) count = Math.min(count, lineBreaks.length);
  if (lineBreaks.length === 0) layout.replace(offset, nextStart, lineBreak.repeat(count));
  else {
    // One edit per line, so that a range of lines can be formatted on its own.
    let start = offset;
    for (const [index, { length }] of [...lineBreaks, ''].entries()) {
      const end = Math.min(nextStart, skipBlanks(text, start));
      layout.replace(start, index < count ? end : end + length, '');
      start = end + length;
    }
  }
  layout.linesSinceComment += count;
  layout.offset = nextStart;
  layout.column = 0;
  layout.blockHeader = undefined;
}

function placeToken(layout: Layout, token: Token, next: Token | undefined): void {
  const { text, previous, replace } = layout;
  const blanks = token.startsLine ? indentOf(layout, token) : blanksBetween(previous, token);
  replace(layout.offset, token.start, ' '.repeat(blanks));
  enterToken(layout, token, layout.column + blanks, next);
  layout.column += blanks + token.end - token.start;
  layout.offset = token.end;
  layout.previous = token;
  const mayUnquote = !layout.keepsQuotes && (previous === undefined || !isProperty(previous));
  if (token.kind === 'block') {
    const { header, end } = indentBlock(text, token, layout.levels.at(-1), replace);
    layout.blockHeader = header;
    layout.offset = end;
  } else if (token.kind === 'quoted' && mayUnquote && hasNeedlessQuotes(text, token)) {
    replace(token.start, token.start + 1, '');
    replace(token.end - 1, token.end, '');
    layout.column -= 2;
  } else
    layout.column = indentContinuation(text, token, valueIndent(layout), replace) ?? layout.column;
}

/** The number of blanks between two tokens on a line. */
function blanksBetween(previous: Token | undefined, { kind, start }: Token): number {
  if (previous === undefined || previous.kind === 'open') return 0;
  if (kind !== ':' && kind !== ',' && kind !== 'close') return 1;
  // Without the blank, the punctuation could become a part of the token before it.
  if (isProperty(previous)) return Math.min(1, start - previous.end);
  if (previous.kind === ':' || previous.kind === '?' || previous.kind === '-') return 1;
  return previous.kind === 'alias' && kind === ':' ? 1 : 0;
}

function placeComment(layout: Layout, token: Token, next: Token | undefined): void {
  const { sideComments, previous, offset } = layout;
  const isAligned =
    layout.linesSinceComment === 1 && sideComments.at(-1)?.token.column === token.column;
  if (!isAligned) alignComments(layout);
  if (
    !token.startsLine ||
    (isAligned && token.column !== next?.column && previous?.kind !== 'block')
  ) {
    sideComments.push({ token, gapStart: offset, gapColumn: layout.column });
    layout.linesSinceComment = 0;
  } else
    layout.replace(offset, token.start, ' '.repeat(commentIndent(layout, token, previous, next)));
  layout.offset = token.end;
}

/** Comments that were lined up stay in their column if they fit. Others keep their one or two blanks. */
function alignComments({ sideComments, replace }: Layout): void {
  const comments = sideComments.splice(0);
  const gaps = new Set(comments.map(({ token, gapStart }) => token.start - gapStart));
  const [gap = 1] = gaps;
  const sharedColumn = comments.reduce(
    (column, { token, gapColumn }) => Math.max(column, token.column, gapColumn + 1),
    0,
  );
  for (const { token, gapStart, gapColumn } of comments) {
    const blanks = gaps.size > 1 || gap > 2 ? sharedColumn - gapColumn : Math.max(gap, 1);
    replace(gapStart, token.start, ' '.repeat(blanks));
  }
}
