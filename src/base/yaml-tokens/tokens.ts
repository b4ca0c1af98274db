/**
 * An error-tolerant scanner that tokenizes any input in linear time. On valid YAML it agrees with
 * the parser. On invalid YAML the damage stays local: an unclosed quote ends with its line, and an
 * unclosed bracket ends with the block indented under its key or dash.
 */
import { memo } from '../data/memo.js';
import type { Source, Span } from '../source/source.js';
import {
  endOfLine,
  isDocumentMarker,
  isLineBreak,
  isSpace,
  skipBlanks,
  skipWhitespace,
  startOfLine,
  trimmedEnd,
} from './characters.js';
import { isColon, plainEnd, propertyEnd, quotedEnd, scanBlockScalar } from './scalars.js';
import { isLeaf, tokenIndexAt, type Token, type TokenKind } from './token.js';

interface ScanOptions {
  /** Where to start, outside brackets and scalars; 0 by default. */
  readonly start?: number;
  /** Tokens that start here or later are omitted. The last token may reach further. */
  readonly end?: number;
  /** True to let quotes and brackets stay open for the rest of the text, as a parser does. */
  readonly isStrict?: boolean;
}

type OpenToken = Omit<Token, 'startsEntry'> & { startsEntry: boolean };

interface Scanner {
  readonly text: string;
  readonly isStrict: boolean;
  /** The columns of the open block collections, outermost first. */
  readonly indents: number[];
  offset: number;
  lineStart: number;
  depth: number;
  /** The kind of the last token that is not a comment. */
  lastKind: TokenKind | undefined;
  /** The first token of a potential key, which a following colon would confirm. */
  key: OpenToken | undefined;
  /** True after the colon of a key, where no other entry can start on the same line. */
  isInValue: boolean;
  /** The offset of the outermost open bracket. */
  flowStart: number;
  /** The last lookahead. Brackets before its end share its result, which keeps the work linear. */
  lookahead: { readonly end: number; readonly isClosed: boolean };
}

const kindsByCharacter: ReadonlyMap<string, TokenKind> = new Map([
  ['#', 'comment'],
  ['[', 'open'],
  ['{', 'open'],
  [']', 'close'],
  ['}', 'close'],
  ['"', 'quoted'],
  ["'", 'quoted'],
  ['!', 'tag'],
  ['&', 'anchor'],
  ['*', 'alias'],
]);

/** Returns all tokens in order. Never fails. */
export function scanTokens(text: string, options: ScanOptions = {}): Token[] {
  return [...streamTokens(text, options)];
}

/** The last token, without keeping the others in memory. */
export function lastToken(text: string, options: ScanOptions): Token | undefined {
  let last: Token | undefined;
  for (const token of streamTokens(text, options)) last = token;
  return last;
}

/**
 * Yields tokens lazily, for input of any size. A key's `startsEntry` is set only once its colon has
 * been read.
 */
export function* streamTokens(text: string, options: ScanOptions): Generator<Token> {
  const { start = 0, end = text.length, isStrict = false } = options;
  const scanner = createScanner(text, start, startOfLine(text, start), isStrict);
  for (let token = readToken(scanner, end); token !== undefined; token = readToken(scanner, end))
    yield token;
}

const tokensBySource = new WeakMap<Source, readonly Token[]>();

/** The tokens that overlap a span. Its source is scanned once, as a whole. */
export function* tokensIn({ source, start, end }: Span): Generator<Token, undefined> {
  const tokens = memo(tokensBySource, source, () => scanTokens(source.text));
  for (let index = tokenIndexAt(tokens, start); ; index++) {
    const token = tokens[index];
    if (token === undefined || token.start >= end) return;
    yield token;
  }
}

function createScanner(
  text: string,
  offset: number,
  lineStart: number,
  isStrict: boolean,
): Scanner {
  return {
    text,
    isStrict,
    indents: [],
    offset,
    lineStart,
    depth: 0,
    lastKind: undefined,
    key: undefined,
    isInValue: false,
    flowStart: 0,
    lookahead: { end: 0, isClosed: false },
  };
}

function readToken(scanner: Scanner, limit: number): Token | undefined {
  const { text, offset: previousEnd } = scanner;
  const start = skipWhitespace(text, previousEnd);
  if (start >= limit || start >= text.length) return undefined;
  advance(scanner, start);
  const startsLine = scanner.lineStart >= previousEnd;
  const column = start - scanner.lineStart;
  if (startsLine && text[start] !== '#') enterLine(scanner, column);
  let kind = kindAt(scanner, start);
  let end = endOf(scanner, kind, start);
  if (end < 0) {
    kind = 'open-quote';
    end = scanner.isStrict ? text.length : endOfLine(text, start);
  }
  const token = { kind, start, end, column, startsLine, depth: scanner.depth, startsEntry: false };
  if (isLeaf(token)) advance(scanner, end);
  scanner.offset = end;
  if (kind !== 'comment') trackStructure(scanner, token);
  return token;
}

/** Moves to `end`, and notes the last line break on the way. */
function advance(scanner: Scanner, end: number): void {
  let offset = end;
  while (offset > scanner.offset && !isLineBreak(scanner.text, offset - 1)) offset--;
  if (offset > scanner.offset) scanner.lineStart = offset;
  scanner.offset = end;
}

function indentOf({ indents }: Scanner): number {
  return indents.at(-1) ?? -1;
}

/** Closes the collections that end before a line indented to `column`. */
function enterLine(scanner: Scanner, column: number): void {
  if (scanner.depth > 0) {
    const isClosing = ']}'.includes(scanner.text.charAt(scanner.offset));
    if (column > indentOf(scanner) || isClosing || isFlowClosed(scanner)) return;
    scanner.depth = 0;
  }
  while (indentOf(scanner) > column) scanner.indents.pop();
  scanner.key = undefined;
  scanner.isInValue = false;
}

/** Whether the colon needs no blank after it, as in `{"a":1}`. */
function followsJsonKey({ depth, lastKind }: Scanner): boolean {
  return depth > 0 && (lastKind === 'quoted' || lastKind === 'close');
}

function kindAt(scanner: Scanner, start: number): TokenKind {
  const { text, depth } = scanner;
  const character = text.charAt(start);
  if (character >= 'a' && character <= 'z') return 'plain';
  if (isDocumentMarker(text, start)) return 'marker';
  switch (character) {
    case '-':
    case '?':
      return isSpace(text, start + 1) ? character : 'plain';
    case ':':
      return followsJsonKey(scanner) || isColon(text, start, depth > 0) ? ':' : 'plain';
    case ',':
      return depth > 0 ? ',' : 'plain';
    case '|':
    case '>':
      return depth > 0 ? 'plain' : 'block';
    case '%':
      return depth === 0 && isLineBreak(text, start - 1) ? 'marker' : 'plain';
    default:
      return kindsByCharacter.get(character) ?? 'plain';
  }
}

/** The end of a token; -1 for a quote that is not closed. */
function endOf(scanner: Scanner, kind: TokenKind, start: number): number {
  const { text } = scanner;
  if (kind === 'plain') return endOfPlain(scanner, start);
  if (kind === 'quoted') return endOfQuoted(scanner, start);
  if (kind === 'tag' || kind === 'anchor' || kind === 'alias') return propertyEnd(text, start);
  if (kind === 'comment' || text[start] === '%')
    return trimmedEnd(text, start, endOfLine(text, start));
  if (kind !== 'block') return start + (kind === 'marker' ? 3 : 1);
  const { header, end } = scanBlockScalar(text, start, indentOf(scanner));
  const textEnd = trimmedEnd(text, start, end);
  return textEnd > endOfLine(text, start) ? textEnd : start + header.length;
}

function endOfPlain(scanner: Scanner, start: number): number {
  const { text } = scanner;
  const inFlow = scanner.depth > 0;
  let end = Math.max(plainEnd(text, start, inFlow), start + 1);
  while (isLineBreak(text, skipBlanks(text, end))) {
    const content = skipWhitespace(text, end);
    if (!inFlow && content - startOfLine(text, content) <= indentOf(scanner)) break;
    const contentEnd = plainEnd(text, content, inFlow);
    if (contentEnd === content || isDocumentMarker(text, content)) break;
    // Never treat a key as the continuation of a scalar; assume that the line above is unfinished.
    if (inFlow ? !isFlowClosed(scanner) : isColon(text, skipBlanks(text, contentEnd), false)) break;
    end = contentEnd;
  }
  return end;
}

function endOfQuoted(scanner: Scanner, start: number): number {
  const { text } = scanner;
  const end = quotedEnd(text, start);
  if (scanner.isStrict) return end;
  for (let offset = start; offset < end; offset++) {
    if (!isLineBreak(text, offset)) continue;
    offset = skipWhitespace(text, offset);
    const isClosing = offset === end - 1;
    if (offset - startOfLine(text, offset) <= indentOf(scanner) && !isClosing) return -1;
    // If text follows directly, this quote opens another scalar instead of closing this one.
    if (!isSpace(text, end) && !',:]}#'.includes(text.charAt(end))) return -1;
  }
  return end;
}

/** Updates the open brackets and block collections, and marks the tokens that start entries. */
function trackStructure(scanner: Scanner, token: OpenToken): void {
  const { kind, depth } = token;
  scanner.lastKind = kind;
  if (kind === 'open' && scanner.depth++ === 0) scanner.flowStart = token.start;
  if (kind === 'close' && depth > 0) scanner.depth--;
  if (depth > 0 || scanner.isInValue) return;
  if (kind === 'marker') {
    scanner.indents.length = 0;
    return;
  }
  const first = (scanner.key ??= token);
  const isIndicator = first === token && (kind === '-' || kind === '?');
  if (kind !== ':' && !isIndicator) return;
  first.startsEntry = true;
  if (first.column > indentOf(scanner)) scanner.indents.push(first.column);
  scanner.key = undefined;
  scanner.isInValue = first !== token;
}

/** Whether the outermost open bracket is closed before any token that is invalid in brackets. */
function isFlowClosed(scanner: Scanner): boolean {
  if (scanner.isStrict) return true;
  const { text, flowStart } = scanner;
  if (flowStart >= scanner.lookahead.end) {
    const probe = createScanner(text, flowStart, flowStart, true);
    const end = endOfFlow(probe);
    scanner.lookahead = { end, isClosed: probe.depth === 0 };
  }
  return scanner.lookahead.isClosed;
}

/** Reads up to the closing bracket or the first misplaced token, and returns where that starts. */
function endOfFlow(probe: Scanner): number {
  const hasColon: boolean[] = [];
  let followsValue = false;
  for (;;) {
    const token = readToken(probe, probe.text.length);
    if (token === undefined) return probe.text.length;
    const { kind, depth, start } = token;
    if (kind === 'comment') continue;
    const isMisplaced =
      kind === ':' ? hasColon[depth] === true : followsValue && kind !== ',' && kind !== 'close';
    if (probe.depth === 0 || isMisplaced || kind === '-' || kind === 'marker') return start;
    if (kind === ':' || kind === ',' || kind === 'open') hasColon[probe.depth] = kind === ':';
    followsValue = isLeaf(token) || kind === 'close';
  }
}
