/**
 * Parses tokens into the tree of one expression, by the grammar and precedence of Jinja2 3.1. Throws `JinjaError` of
 * kind `syntax`.
 */
import { expectName, is, peek, skip, take, type Cursor } from './cursor.js';
import { JinjaError } from './error.js';
import { limits } from './limits.js';
import {
  noCallArguments,
  type BinaryOperator,
  type CallArguments,
  type CompareOperator,
  type Node,
} from './nodes.js';
import { partsOf } from './parts.js';
import type { Token } from './tokens.js';
import { parseCallArguments, parsePrimary, parseSubscript } from './parse-primary.js';

/** Creates a cursor at the first token. */
export function cursor(tokens: readonly Token[]): Cursor {
  const tokenCursor: Cursor = {
    tokens,
    index: 0,
    depth: 0,
    expression: () => parseExpressionAt(tokenCursor),
  };
  return tokenCursor;
}

export function parseExpressionAt(cursor: Cursor): Node {
  cursor.depth += 1;
  if (cursor.depth > limits.depth)
    throw new JinjaError(
      'limit',
      `the expression is nested more than ${limits.depth} levels deep`,
      peek(cursor),
    );
  const node = parseConditional(cursor);
  cursor.depth -= 1;
  if (cursor.depth === 0 && cursor.tokens.length > limits.treeDepth) checkDepth(node, 1);
  return node;
}

/** Chains are parsed in loops, but whatever reads the tree is recursive. */
function checkDepth(node: Node, depth: number): void {
  if (depth > limits.treeDepth) {
    const { start, end } = node;
    throw new JinjaError('limit', 'the expression is nested too deeply', { start, end });
  }
  for (const part of partsOf(node)) checkDepth(part, depth + 1);
}

function parseConditional(cursor: Cursor): Node {
  let node = parseLogic(cursor, 'or');
  while (skip(cursor, 'name', 'if')) {
    const test = parseLogic(cursor, 'or');
    const otherwise = skip(cursor, 'name', 'else') ? parseExpressionAt(cursor) : undefined;
    node = {
      type: 'conditional',
      test,
      then: node,
      otherwise,
      start: node.start,
      end: (otherwise ?? test).end,
    };
  }
  return node;
}

function parseLogic(cursor: Cursor, operator: 'or' | 'and'): Node {
  const parseOperand = (): Node =>
    operator === 'or' ? parseLogic(cursor, 'and') : parseNot(cursor);
  let left = parseOperand();
  while (skip(cursor, 'name', operator)) {
    const right = parseOperand();
    left = { type: 'logic', operator, left, right, start: left.start, end: right.end };
  }
  return left;
}

function parseNot(cursor: Cursor): Node {
  const nots: Token[] = [];
  while (is(cursor, 'name', 'not')) nots.push(take(cursor));
  let node = parseCompare(cursor);
  if (nots.length > limits.depth)
    throw new JinjaError('limit', 'the expression is nested too deeply', nots[0]);
  for (const token of nots.reverse())
    node = { type: 'unary', operator: 'not', operand: node, start: token.start, end: node.end };
  return node;
}

const compareOperators: ReadonlySet<string> = new Set(['==', '!=', '<', '<=', '>', '>=']);

function parseCompare(cursor: Cursor): Node {
  const first = parseSum(cursor);
  const rest: { operator: CompareOperator; operand: Node }[] = [];
  for (
    let operator = compareOperator(cursor);
    operator !== undefined;
    operator = compareOperator(cursor)
  ) {
    rest.push({ operator, operand: parseSum(cursor) });
  }
  const last = rest.at(-1);
  return last === undefined
    ? first
    : { type: 'compare', first, rest, start: first.start, end: last.operand.end };
}

function compareOperator(cursor: Cursor): CompareOperator | undefined {
  const token = peek(cursor);
  if (token.kind === 'operator' && compareOperators.has(token.text))
    return take(cursor).text as CompareOperator;
  if (skip(cursor, 'name', 'in')) return 'in';
  if (!is(cursor, 'name', 'not') || !is(cursor, 'name', 'in', 1)) return undefined;
  cursor.index += 2;
  return 'not in';
}

function parseSum(cursor: Cursor): Node {
  return parseBinary(cursor, ['+', '-'], () => parseConcat(cursor));
}

function parseConcat(cursor: Cursor): Node {
  const parts = [parseProduct(cursor)];
  while (skip(cursor, 'operator', '~')) parts.push(parseProduct(cursor));
  const first = parts[0];
  const last = parts.at(-1);
  if (first === undefined || last === undefined || parts.length === 1)
    return first ?? parseProduct(cursor);
  return { type: 'concat', parts, start: first.start, end: last.end };
}

function parseProduct(cursor: Cursor): Node {
  return parseBinary(cursor, ['*', '/', '//', '%'], () =>
    parseBinary(cursor, ['**'], () => parseUnary(cursor, true)),
  );
}

function parseBinary(
  cursor: Cursor,
  operators: readonly BinaryOperator[],
  parseOperand: () => Node,
): Node {
  let left = parseOperand();
  for (;;) {
    const token = peek(cursor);
    const operator =
      token.kind === 'operator' ? operators.find((operator) => operator === token.text) : undefined;
    if (operator === undefined) return left;
    cursor.index += 1;
    const right = parseOperand();
    left = { type: 'binary', operator, left, right, start: left.start, end: right.end };
  }
}

function parseUnary(cursor: Cursor, withFilters: boolean): Node {
  const token = peek(cursor);
  let node: Node;
  if (token.kind === 'operator' && (token.text === '-' || token.text === '+')) {
    cursor.index += 1;
    cursor.depth += 1;
    if (cursor.depth > limits.depth)
      throw new JinjaError('limit', 'the expression is nested too deeply', token);
    const operand = parseUnary(cursor, false);
    cursor.depth -= 1;
    node = { type: 'unary', operator: token.text, operand, start: token.start, end: operand.end };
  } else {
    node = parsePrimary(cursor);
  }
  node = parsePostfix(cursor, node);
  return withFilters ? parseFilters(cursor, node) : node;
}

/** Parses the attribute accesses, subscripts and calls that follow a value. */
export function parsePostfix(cursor: Cursor, start: Node): Node {
  let node = start;
  for (;;) {
    if (is(cursor, 'operator', '.') || is(cursor, 'operator', '['))
      node = parseSubscript(cursor, node);
    else if (is(cursor, 'operator', '(')) node = parseCall(cursor, node);
    else return node;
  }
}

function parseCall(cursor: Cursor, callee: Node): Node {
  const args = parseCallArguments(cursor);
  return { type: 'call', callee, args, start: callee.start, end: peek(cursor, -1).end };
}

function parseFilters(cursor: Cursor, start: Node): Node {
  let node = start;
  for (;;) {
    if (skip(cursor, 'operator', '|')) node = parseFilter(cursor, node);
    else if (skip(cursor, 'name', 'is')) node = parseTest(cursor, node);
    else if (is(cursor, 'operator', '(')) node = parseCall(cursor, node);
    else return node;
  }
}

/** The filters of `{% set x | trim %}`. Jinja2 fails to compile most of those that read a variable. */
export function parseBlockFilters(cursor: Cursor, output: Node): Node {
  let node = output;
  for (let count = 0; skip(cursor, 'operator', '|'); count++) {
    if (count > limits.depth)
      throw new JinjaError('limit', 'the expression is nested too deeply', node);
    node = parseFilter(cursor, node);
    const argument = partsOf(node)
      .slice(1)
      .find(({ type }) => type !== 'constant');
    if (argument !== undefined)
      throw new JinjaError(
        'unsupported',
        'the filter of a block may only have constant arguments here',
        argument,
      );
  }
  return node;
}

function parseDottedName(cursor: Cursor): {
  name: string;
  nameSpan: { start: number; end: number };
} {
  const first = expectName(cursor);
  let name = first.text;
  let end = first.end;
  while (skip(cursor, 'operator', '.')) {
    const part = expectName(cursor);
    name += `.${part.text}`;
    end = part.end;
  }
  return { name, nameSpan: { start: first.start, end } };
}

export function parseFilter(cursor: Cursor, value: Node): Node {
  const { name, nameSpan } = parseDottedName(cursor);
  const args = is(cursor, 'operator', '(') ? parseCallArguments(cursor) : noCallArguments;
  return {
    type: 'filter',
    value,
    name,
    nameSpan,
    args,
    start: value.start,
    end: peek(cursor, -1).end,
  };
}

function parseTest(cursor: Cursor, value: Node): Node {
  const negated = skip(cursor, 'name', 'not');
  const { name, nameSpan } = parseDottedName(cursor);
  const args = parseTestArguments(cursor);
  const node: Node = {
    type: 'test',
    value,
    name,
    nameSpan,
    args,
    start: value.start,
    end: peek(cursor, -1).end,
  };
  return negated
    ? { type: 'unary', operator: 'not', operand: node, start: node.start, end: node.end }
    : node;
}

/** A test takes arguments in parentheses, or one operand without them. */
function parseTestArguments(cursor: Cursor): CallArguments {
  if (is(cursor, 'operator', '(')) return parseCallArguments(cursor);
  const token = peek(cursor);
  const begins =
    token.kind === 'operator' ? token.text === '[' || token.text === '{' : token.kind !== 'end';
  const ends = token.kind === 'name' && ['else', 'or', 'and'].includes(token.text);
  if (!begins || ends) return noCallArguments;
  if (token.kind === 'name' && token.text === 'is')
    throw new JinjaError('syntax', 'tests with `is` cannot be chained', token);
  return { ...noCallArguments, positional: [parsePostfix(cursor, parsePrimary(cursor))] };
}
