/**
 * Parses a template into statements: text, `{{ }}`, `{# #}` and `{% if/for/set/raw %}` with whitespace control. As in
 * Ansible, a newline after a block is removed. Other statements are errors. Throws `JinjaError`.
 */
import { describe, expectName, is, peek, skip, take, type Cursor } from './cursor.js';
import { JinjaError, type Span } from './error.js';
import { limits } from './limits.js';
import type { Branch, Node, Statement, Target } from './nodes.js';
import { cursor, parseExpressionAt } from './parser.js';
import { tokenize, type Token } from './tokens.js';

type Piece =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'output' | 'block'; readonly tokens: readonly Token[] };

/** The whitespace to remove after a tag: all of it (`-`), one newline, or none. */
type Trim = '' | '-' | '\n';

/** Interprets the `-` or `+` that ends a block or comment. By default, one newline is removed. */
function trimOf(sign: string | undefined): Trim {
  if (sign === '-') return '-';
  return sign === '+' ? '' : '\n';
}

export function parseTemplateText(text: string): readonly Statement[] {
  if (text.startsWith('#jinja2:')) {
    throw new JinjaError('unsupported', '`#jinja2:` headers are not supported', {
      start: 0,
      end: 8,
    });
  }
  const source: Source = {
    pieces: pieces(text.replace(/\r?\n$|\r$/, '')),
    index: 0,
    depth: 0,
    fullSpan: { start: 0, end: text.length },
  };
  const body = parseBody(source, []);
  return body.statements;
}

const opening = /\{\{|\{%|\{#/g;
const raw = /\{%[-+]?\s*raw\s*([-+]?)%\}/y;
const endraw = /\{%([-+]?)\s*endraw\s*([-+]?)%\}/g;

function pieces(text: string): Piece[] {
  const result: Piece[] = [];
  let position = 0;
  let trim: Trim = '';
  const addText = (part: string, end: boolean): void => {
    let content = part;
    if (trim === '-') content = content.trimStart();
    if (trim === '\n') content = content.replace(/^\r?\n/, '');
    if (end) content = content.trimEnd();
    if (content !== '') result.push({ kind: 'text', text: content.replace(/\r\n?/g, '\n') });
  };
  for (;;) {
    opening.lastIndex = position;
    const start = opening.exec(text)?.index ?? text.length;
    const sign = text[start + 2] ?? '';
    addText(text.slice(position, start), sign === '-');
    if (start === text.length) return result;
    const from = start + (sign === '-' || sign === '+' ? 3 : 2);
    if (text[start + 1] === '#') {
      ({ position, trim } = comment(text, start));
      continue;
    }
    raw.lastIndex = start;
    const opened = raw.exec(text);
    if (opened !== null) {
      trim = opened[1] === '-' ? '-' : '';
      const verbatim = rawBlock(text, start, start + opened[0].length);
      addText(verbatim.text, verbatim.trimEnd);
      ({ position, trim } = verbatim);
      continue;
    }
    const output = text[start + 1] === '{';
    const lexed = tokenize(text, from, output ? 'literal' : 'escape', output ? '}}' : '%}');
    result.push({ kind: output ? 'output' : 'block', tokens: lexed.tokens });
    position = lexed.next;
    trim = output && lexed.trim !== '-' ? '' : trimOf(lexed.trim);
  }
}

function comment(text: string, start: number): { position: number; trim: Trim } {
  const end = text.indexOf('#}', start + 2);
  if (end < 0)
    throw new JinjaError('syntax', 'the comment is not closed with `#}`', {
      start,
      end: text.length,
    });
  return { position: end + 2, trim: trimOf(text[end - 1]) };
}

function rawBlock(
  text: string,
  start: number,
  from: number,
): { text: string; trimEnd: boolean; position: number; trim: Trim } {
  endraw.lastIndex = from;
  const closed = endraw.exec(text);
  if (closed === null)
    throw new JinjaError('syntax', '`raw` is not closed with `{% endraw %}`', {
      start,
      end: text.length,
    });
  return {
    text: text.slice(from, closed.index),
    trimEnd: closed[1] === '-',
    position: closed.index + closed[0].length,
    trim: trimOf(closed[2]),
  };
}

interface Source {
  readonly pieces: readonly Piece[];
  index: number;
  depth: number;
  readonly fullSpan: Span;
}

/**
 * Parses statements up to a block whose first word is one of `ends`. Returns the cursor of that block, after the word.
 */
function parseBody(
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
    const tokenCursor = cursor(piece.tokens);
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
    statements.push(parseStatement(source, tokenCursor, word));
  }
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
]);

function parseStatement(source: Source, cursor: Cursor, word: Token): Statement {
  switch (word.text) {
    case 'if':
      return parseIf(source, cursor, word);
    case 'for':
      return parseFor(source, cursor, word);
    case 'set':
      return parseSet(source, cursor, word);
    default: {
      if (unsupportedStatements.has(word.text))
        throw new JinjaError(
          'unsupported',
          `the statement \`${word.text}\` is not supported`,
          word,
        );
      throw new JinjaError('syntax', `unexpected \`${word.text}\``, word);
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
  const targets = parseTarget(cursor);
  if (!skip(cursor, 'name', 'in'))
    throw new JinjaError('syntax', `expected \`in\`, got ${describe(peek(cursor))}`, peek(cursor));
  const iterable = parseIterable(cursor);
  const condition = skip(cursor, 'name', 'if') ? parseExpressionAt(cursor) : undefined;
  if (is(cursor, 'name', 'recursive'))
    throw new JinjaError('unsupported', 'recursive loops are not supported', peek(cursor));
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
    if (depth === 0 && token.kind === 'name' && (token.text === 'if' || token.text === 'recursive'))
      break;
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

function parseSet(source: Source, cursor: Cursor, word: Token): Statement {
  const targets = parseTarget(cursor);
  if (skip(cursor, 'operator', '='))
    return { type: 'set', targets, value: completeNode(cursor, parseTuple(cursor)) };
  const [name = ''] = targets.names;
  expectEnd(cursor);
  const body = parseBody(source, ['endset'], word);
  expectEnd(body.cursor);
  return { type: 'set block', name, body: body.statements };
}

function parseTarget(cursor: Cursor): Target {
  const first = expectName(cursor);
  const names = [first.text];
  let unpack = false;
  if (is(cursor, 'operator', '.'))
    throw new JinjaError('unsupported', 'setting an attribute is not supported', peek(cursor));
  while (skip(cursor, 'operator', ',')) {
    unpack = true;
    if (peek(cursor).kind !== 'name' || is(cursor, 'name', 'in')) break;
    names.push(take(cursor).text);
  }
  return { names, unpack, start: first.start, end: peek(cursor, -1).end };
}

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

function expectEnd(cursor: Cursor): void {
  if (peek(cursor).kind !== 'end')
    throw new JinjaError('syntax', `unexpected ${describe(peek(cursor))}`, peek(cursor));
}
