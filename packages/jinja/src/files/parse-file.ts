/** Parses a template file: its `#jinja2:` header, and the statements that variables may not have. Throws `JinjaError`. */
import { expect, expectName, is, peek, skip, take, type Cursor } from '../cursor.js';
import { JinjaError } from '../error.js';
import type { TemplateText } from '../jinja.js';
import { checkText, limits } from '../limits.js';
import type { FileStatement, Statement, Node, Parameter } from '../nodes.js';
import {
  completeNode,
  expectEnd,
  parseBody,
  parseInDialect,
  parseTuple,
  refuseToRender,
  type Dialect,
  type Source,
} from '../parse-template.js';
import { parseExpressionAt, parseFilter } from '../parser.js';
import type { Layout } from '../split-template.js';
import type { Token } from '../tokens.js';
import { applyOptions, readHeader } from './options.js';

export const fileLayout: Layout = {
  backslashes: 'escape',
  trimsBlocks: true,
  stripsBlocks: false,
};

export const variableLayout: Layout = { ...fileLayout, backslashes: 'literal' };

/** Its text is without the header. The files that it includes get its layout. */
export interface FileText extends TemplateText {
  readonly layout: Layout;
}

interface FileOptions extends Pick<Dialect, 'isForReading'> {
  /** In a file that another includes, imports or extends, a `#jinja2:` line is plain text. */
  readonly isInner?: boolean;
}

export function parseFile(
  whole: string,
  given: Layout,
  { isInner = false, isForReading = false }: FileOptions = {},
): FileText {
  checkText(whole.length);
  const header = isInner ? null : /^#jinja2:(.*)\r?\n/.exec(whole);
  const layout = header ? applyOptions(given, readHeader(header[1] ?? '')) : given;
  const skipped = header?.[0].length ?? 0;
  const text = whole.slice(skipped);
  try {
    return {
      text,
      layout,
      statements: parseInDialect(text, { ...layout, parseOwn, isForReading }),
    };
  } catch (error) {
    // The caller has only the whole text.
    if (error instanceof JinjaError && error.span)
      error.span = { start: error.span.start + skipped, end: error.span.end + skipped };
    // Such a message names only a construct of Jinja.
    if (error instanceof JinjaError && error.kind === 'unsupported') error.isSafeToShow = true;
    throw error;
  }
}

function parseOwn(source: Source, cursor: Cursor, word: Token): Statement | undefined {
  if (word.text === 'do') {
    const targets = { names: ['_'], unpack: false, start: word.start, end: word.end };
    return { type: 'set', targets, value: completeNode(cursor, parseTuple(cursor)) };
  }
  if (word.text === 'filter') return parseFilterBlock(source, cursor, word);
  const statement = parseStatement(source, cursor, word);
  if (statement !== undefined) expectEnd(cursor);
  return statement && { type: 'of file', statement };
}

/** The body goes into a name that no template can write, and the filters print that. */
function parseFilterBlock(source: Source, cursor: Cursor, word: Token): Statement {
  const name = 'filter block';
  let value: Node = { type: 'name', name, start: word.start, end: word.end };
  let count = 0;
  do {
    if (++count > limits.depth)
      throw new JinjaError('limit', 'the expression is nested too deeply', word);
    value = parseFilter(cursor, value);
  } while (skip(cursor, 'operator', '|'));
  expectEnd(cursor);
  const inner = parseBody(source, ['endfilter'], word);
  expectEnd(inner.cursor);
  // The empty text makes a string of a body that is one number.
  const block: Statement = {
    type: 'set block',
    name,
    body: [{ type: 'text', text: '' }, ...inner.statements],
  };
  return { type: 'if', branches: [{ test: undefined, body: [block, { type: 'output', value }] }] };
}

function parseStatement(source: Source, cursor: Cursor, word: Token): FileStatement | undefined {
  switch (word.text) {
    case 'set':
      return is(cursor, 'operator', '.', 1) ? parseSetAttribute(cursor) : undefined;
    case 'macro':
    case 'block': {
      const name = expectName(cursor).text;
      const parameters = word.text === 'macro' ? parseParameters(cursor) : [];
      if (is(cursor, 'name', 'scoped') || is(cursor, 'name', 'required'))
        refuseToRender(source, 'such a block is not supported', peek(cursor));
      skip(cursor, 'name', 'scoped');
      skip(cursor, 'name', 'required');
      const body = parseBody(source, [`end${word.text}`], word);
      skip(body.cursor, 'name', name);
      expectEnd(body.cursor);
      return { type: word.text, name, parameters, body: body.statements };
    }
    case 'with':
    case 'call':
      return parseWithOrCall(source, cursor, word);
    case 'autoescape':
      return parseAutoescape(source, cursor, word);
    case 'extends':
      return { type: 'extends', file: parseExpressionAt(cursor) };
    case 'include': {
      const file = parseExpressionAt(cursor);
      const ignoresMissing = skip(cursor, 'name', 'ignore') && skip(cursor, 'name', 'missing');
      if (is(cursor, 'name', 'without'))
        throw new JinjaError('unsupported', '`without context` is not supported', peek(cursor));
      parseContext(cursor);
      return { type: 'include', file, ignoresMissing };
    }
    case 'import':
    case 'from':
      return parseImport(cursor, word.text === 'from');
    default:
      return undefined;
  }
}

/** Its body has a scope of its own, so it reads like a `with` that binds a name which no template can write. */
function parseAutoescape(source: Source, cursor: Cursor, word: Token): FileStatement {
  refuseToRender(source, 'the statement `autoescape` is not supported', word);
  const fallback = completeNode(cursor, parseExpressionAt(cursor));
  const body = parseBody(source, ['endautoescape'], word);
  expectEnd(body.cursor);
  const parameters = [{ name: 'autoescape block', fallback }];
  return { type: 'with', parameters, body: body.statements };
}

function parseSetAttribute(cursor: Cursor): FileStatement {
  const { text, start, end } = expectName(cursor);
  take(cursor);
  const name = expectName(cursor).text;
  if (!skip(cursor, 'operator', '='))
    throw new JinjaError('unsupported', 'a block cannot set an attribute', peek(cursor));
  const object = { type: 'name', name: text, start, end } as const;
  return { type: 'set attribute', object, name, value: parseTuple(cursor) };
}

function parseWithOrCall(source: Source, cursor: Cursor, word: Token): FileStatement {
  const head =
    word.text === 'with'
      ? { type: 'with' as const, parameters: parseAssignments(cursor) }
      : {
          type: 'call' as const,
          parameters: is(cursor, 'operator', '(') ? parseParameters(cursor) : [],
          call: parseExpressionAt(cursor),
        };
  expectEnd(cursor);
  const body = parseBody(source, [`end${word.text}`], word);
  expectEnd(body.cursor);
  return { ...head, body: body.statements };
}

function parseAssignments(cursor: Cursor): readonly Required<Parameter>[] {
  const parameters: Required<Parameter>[] = [];
  while (peek(cursor).kind !== 'end') {
    if (parameters.length > 0) expect(cursor, ',');
    if (is(cursor, 'operator', '(') || is(cursor, 'operator', ',', 1))
      throw new JinjaError('unsupported', '`with` cannot unpack a value here', peek(cursor));
    const name = expectName(cursor).text;
    expect(cursor, '=');
    parameters.push({ name, fallback: parseExpressionAt(cursor) });
  }
  return parameters;
}

function parseParameters(cursor: Cursor): readonly Parameter[] {
  const parameters: Parameter[] = [];
  expect(cursor, '(');
  while (!skip(cursor, 'operator', ')')) {
    if (parameters.length > 0) expect(cursor, ',');
    const name = expectName(cursor).text;
    const hasFallback = skip(cursor, 'operator', '=');
    parameters.push(hasFallback ? { name, fallback: parseExpressionAt(cursor) } : { name });
  }
  return parameters;
}

function parseImport(cursor: Cursor, hasNames: boolean): FileStatement {
  const file = parseExpressionAt(cursor);
  const names: { name?: string; alias: string }[] = [];
  if (!skip(cursor, 'name', hasNames ? 'import' : 'as'))
    throw new JinjaError('syntax', `expected \`${hasNames ? 'import' : 'as'}\``, peek(cursor));
  do {
    if (is(cursor, 'name', 'context', 1) && names.length > 0) break;
    const name = expectName(cursor).text;
    const alias = skip(cursor, 'name', 'as') ? expectName(cursor).text : name;
    names.push(hasNames ? { name, alias } : { alias });
  } while (hasNames && skip(cursor, 'operator', ','));
  return { type: 'import', file, names, hasContext: parseContext(cursor) };
}

function parseContext(cursor: Cursor): boolean {
  const hasContext = skip(cursor, 'name', 'with');
  if (hasContext || skip(cursor, 'name', 'without')) skip(cursor, 'name', 'context');
  return hasContext;
}
