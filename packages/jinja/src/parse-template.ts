/**
 * Parses a template into statements: text, `{{ }}` and `{% if/for/set %}`. Other statements are errors.
 * Throws `JinjaError`.
 */
import { describe, expectName, is, peek, skip, take, type Cursor } from './cursor.js';
import { JinjaError, type Span } from './error.js';
import { limits } from './limits.js';
import type { Branch, Node, Statement, Target } from './nodes.js';
import { cursor, parseBlockFilters, parseExpressionAt } from './parser.js';
import { splitTemplate, type Layout, type Piece } from './split-template.js';
import type { Token } from './tokens.js';

export function parseTemplateText(text: string): readonly Statement[] {
  if (text.startsWith('#jinja2:')) {
    throw new JinjaError('unsupported', '`#jinja2:` headers are not supported', {
      start: 0,
      end: 8,
    });
  }
  return parseInDialect(text, ofVariables);
}

/** How the text of a template is read. */
export interface Dialect extends Layout {
  /** Gives undefined, and leaves the cursor alone, for a statement that it does not know. */
  readonly parseOwn?: (source: Source, cursor: Cursor, word: Token) => Statement | undefined;
  /** True if the statements are only searched for names, so that they may come from Jinja that cannot be rendered. */
  readonly isForReading?: boolean;
}

const ofVariables: Dialect = { backslashes: 'literal', trimsBlocks: true, stripsBlocks: false };

export function parseInDialect(text: string, dialect: Dialect): readonly Statement[] {
  const source: Source = {
    dialect,
    pieces: splitTemplate(text.replace(/\r?\n$|\r$/, ''), dialect),
    index: 0,
    depth: 0,
    fullSpan: { start: 0, end: text.length },
  };
  const body = parseBody(source, []);
  return body.statements;
}

export interface Source {
  readonly dialect: Dialect;
  readonly pieces: readonly Piece[];
  index: number;
  depth: number;
  readonly fullSpan: Span;
}

/** Refuses valid Jinja that this package parses but does not render, unless the template is only read. */
export function refuseToRender({ dialect }: Source, message: string, span: Span): void {
  if (dialect.isForReading !== true) throw new JinjaError('unsupported', message, span);
}

/**
 * Parses statements up to a block whose first word is one of `ends`. Returns the cursor of that block, after the word.
 */
export function parseBody(
  source: Source,
  ends: readonly string[],
  opener: Span = source.fullSpan,
): { statements: Statement[]; end: string; cursor: Cursor } {
  source.depth += 1;
  if (source.depth > limits.depth)
    throw new JinjaError('limit', 'the template is nested too deeply', opener);
  const statements: Statement[] = [];
  for (;;) {
    const piece = source.pieces[source.index];
    source.index += 1;
    if (piece === undefined) {
      if (ends.length > 0)
        throw new JinjaError(
          'syntax',
          `the block is not closed with \`{% ${ends.at(-1) ?? ''} %}\``,
          opener,
        );
      return { statements, end: '', cursor: cursor([]) };
    }
    if (piece.kind === 'text') {
      statements.push({ type: 'text', text: piece.text });
      continue;
    }
    const tokenCursor = cursor(piece.kind === 'block' ? withoutColon(piece.tokens) : piece.tokens);
    if (piece.kind === 'output') {
      statements.push({
        type: 'output',
        value: completeNode(tokenCursor, parseTuple(tokenCursor)),
      });
      continue;
    }
    const word = expectName(tokenCursor);
    if (ends.includes(word.text)) {
      source.depth -= 1;
      return { statements, end: word.text, cursor: tokenCursor };
    }
    for (const statement of parseStatement(source, tokenCursor, word)) statements.push(statement);
  }
}

/** As in Python, a colon may end the line that opens a block. */
function withoutColon(tokens: readonly Token[]): readonly Token[] {
  const last = tokens.at(-2);
  const isOpening = /^(?:if|elif|else|for|macro|block|set|filter|call|with|autoescape)$/.test(
    tokens[0]?.text ?? '',
  );
  return isOpening && last?.kind === 'operator' && last.text === ':'
    ? tokens.toSpliced(-2, 1)
    : tokens;
}

const unsupportedStatements: ReadonlySet<string> = new Set([
  'block',
  'extends',
  'print',
  'macro',
  'include',
  'from',
  'import',
  'autoescape',
  'with',
  'call',
  'filter',
  'do',
  'break',
  'continue',
  'trans',
  'debug',
]);

function parseStatement(source: Source, cursor: Cursor, word: Token): readonly Statement[] {
  const own = source.dialect.parseOwn?.(source, cursor, word);
  if (own !== undefined) return [own];
  switch (word.text) {
    case 'if':
      return [parseIf(source, cursor, word)];
    case 'for':
      return [parseFor(source, cursor, word)];
    case 'set':
      return parseSet(source, cursor, word);
    default: {
      if (unsupportedStatements.has(word.text))
        throw new JinjaError(
          'unsupported',
          `the statement \`${word.text}\` is not supported`,
          word,
        );
      const error = new JinjaError('syntax', `unexpected \`${word.text}\``, word);
      error.isUnknownStatement = !/^(?:end|el)/.test(word.text);
      throw error;
    }
  }
}

function parseIf(source: Source, start: Cursor, word: Token): Statement {
  const branches: Branch[] = [];
  let cursor = start;
  let test: Node | undefined = completeNode(cursor, parseTuple(cursor));
  for (;;) {
    const body = parseBody(
      source,
      test === undefined ? ['endif'] : ['elif', 'else', 'endif'],
      word,
    );
    branches.push({ test, body: body.statements });
    cursor = body.cursor;
    if (body.end === 'elif') {
      test = completeNode(cursor, parseTuple(cursor));
      continue;
    }
    expectEnd(cursor);
    if (body.end === 'endif') return { type: 'if', branches };
    test = undefined;
  }
}

function parseFor(source: Source, cursor: Cursor, word: Token): Statement {
  const targets = parseTarget(source, cursor);
  if (!skip(cursor, 'name', 'in'))
    throw new JinjaError('syntax', `expected \`in\`, got ${describe(peek(cursor))}`, peek(cursor));
  const iterable = parseIterable(cursor);
  const condition = skip(cursor, 'name', 'if') ? parseExpressionAt(cursor) : undefined;
  if (is(cursor, 'name', 'recursive'))
    refuseToRender(source, 'recursive loops are not supported', take(cursor));
  expectEnd(cursor);
  const body = parseBody(source, ['else', 'endfor'], word);
  expectEnd(body.cursor);
  const otherwise = body.end === 'endfor' ? undefined : parseBody(source, ['endfor'], word);
  if (otherwise !== undefined) expectEnd(otherwise.cursor);
  return {
    type: 'for',
    targets,
    iterable,
    condition,
    body: body.statements,
    otherwise: otherwise?.statements,
  };
}

/** The `if` of a loop belongs to the loop, so the iterable is parsed without conditional expressions. */
function parseIterable(tokenCursor: Cursor): Node {
  const start = tokenCursor.index;
  let depth = 0;
  let end = start;
  for (; end < tokenCursor.tokens.length - 1; end += 1) {
    const token = tokenCursor.tokens[end];
    if (token === undefined) break;
    if (token.kind === 'operator' && '([{'.includes(token.text)) depth += 1;
    if (token.kind === 'operator' && ')]}'.includes(token.text)) depth -= 1;
    // In `for a in recursive` and `for a in b.recursive`, the word is a name.
    const isModifier =
      token.text === 'recursive' && end > start && tokenCursor.tokens[end - 1]?.text !== '.';
    if (depth === 0 && token.kind === 'name' && (token.text === 'if' || isModifier)) break;
  }
  const stop = tokenCursor.tokens[end];
  if (stop === undefined) throw new Error('the token list has no end token');
  const inner = cursor([
    ...tokenCursor.tokens.slice(start, end),
    { kind: 'end', text: stop.text, start: stop.start, end: stop.end },
  ]);
  const node = completeNode(inner, parseTuple(inner));
  tokenCursor.index = end;
  return node;
}

/** A block with filters becomes a plain block, followed by an assignment of the filtered value. */
function parseSet(source: Source, cursor: Cursor, word: Token): readonly Statement[] {
  const targets = parseTarget(source, cursor);
  if (skip(cursor, 'operator', '='))
    return [{ type: 'set', targets, value: completeNode(cursor, parseTuple(cursor)) }];
  const name = targets.names.at(-1) ?? '';
  const { start, end } = targets;
  const output: Node = { type: 'name', name, start, end };
  const value = completeNode(cursor, parseBlockFilters(cursor, output));
  const body = parseBody(source, ['endset'], word);
  expectEnd(body.cursor);
  const block: Statement = { type: 'set block', name, body: body.statements };
  return value === output && !targets.unpack ? [block] : [block, { type: 'set', targets, value }];
}

/** A nested target, such as `name, (low, high)`, gives all its names in one list. */
function parseTarget(source: Source, cursor: Cursor): Target {
  const first = peek(cursor, is(cursor, 'operator', '(') ? 1 : 0);
  const names: string[] = [];
  let depth = 0;
  let unpack = false;
  for (;;) {
    for (; is(cursor, 'operator', '('); depth++) {
      const opener = take(cursor);
      if (depth > 0 || unpack) refuseToRender(source, nestedTargets, opener);
    }
    names.push(expectName(cursor).text);
    if (is(cursor, 'operator', '.'))
      throw new JinjaError('unsupported', 'setting an attribute is not supported', peek(cursor));
    let hasComma = skip(cursor, 'operator', ',');
    unpack ||= hasComma;
    for (; depth > 0 && skip(cursor, 'operator', ')'); depth--) {
      hasComma = is(cursor, 'operator', ',');
      if (hasComma) refuseToRender(source, nestedTargets, take(cursor));
      unpack ||= hasComma;
    }
    const isName = peek(cursor).kind === 'name' && !is(cursor, 'name', 'in');
    if (!hasComma || !(isName || is(cursor, 'operator', '('))) break;
  }
  if (depth > 0)
    throw new JinjaError('syntax', `unexpected ${describe(peek(cursor))}`, peek(cursor));
  return { names, unpack, start: first.start, end: peek(cursor, -1).end };
}

const nestedTargets = 'nested targets are not supported';

/** Parses one expression, or a tuple of comma-separated expressions. */
export function parseTuple(cursor: Cursor): Node {
  const first = parseExpressionAt(cursor);
  if (!is(cursor, 'operator', ',')) return first;
  const items = [first];
  while (skip(cursor, 'operator', ',')) {
    if (peek(cursor).kind === 'end') break;
    items.push(parseExpressionAt(cursor));
  }
  return { type: 'tuple', items, start: first.start, end: peek(cursor, -1).end };
}

/** Returns the node if nothing follows it. */
export function completeNode(cursor: Cursor, node: Node): Node {
  expectEnd(cursor);
  return node;
}

export function expectEnd(cursor: Cursor): void {
  if (peek(cursor).kind !== 'end')
    throw new JinjaError('syntax', `unexpected ${describe(peek(cursor))}`, peek(cursor));
}
