/** The innermost parts of an expression: literals, names, brackets, subscripts, call arguments. */
import { describe, expect, expectName, is, peek, skip, take, type Cursor } from './cursor.js';
import { JinjaError } from './error.js';
import { checkInt } from './limits.js';
import type { CallArguments, Node } from './nodes.js';
import type { Token } from './tokens.js';

const words: ReadonlyMap<string, null | boolean> = new Map([
  ['true', true],
  ['True', true],
  ['false', false],
  ['False', false],
  ['none', null],
  ['None', null],
]);

export function parsePrimary(cursor: Cursor): Node {
  const token = take(cursor);
  const { start, end } = token;
  switch (token.kind) {
    case 'name': {
      const value = words.get(token.text);
      return value === undefined
        ? { type: 'name', name: token.text, start, end }
        : { type: 'constant', value, start, end };
    }
    case 'string':
      return parseStrings(cursor, token);
    case 'integer':
      return { type: 'constant', value: integerValue(token), start, end };
    case 'float':
      return { type: 'constant', value: Number(token.text.replaceAll('_', '')), start, end };
    case 'operator':
      if (token.text === '(') return parseParenthesised(cursor, token);
      if (token.text === '[') return parseList(cursor, token);
      if (token.text === '{') return parseDict(cursor, token);
      break;
    case 'end':
      break;
  }
  const expected =
    token.kind === 'end'
      ? `expected an expression, got ${describe(token)}`
      : `unexpected ${describe(token)}`;
  throw new JinjaError('syntax', expected, token);
}

function parseStrings(cursor: Cursor, first: Token): Node {
  let value = first.text;
  let end = first.end;
  while (peek(cursor).kind === 'string') {
    const token = take(cursor);
    value += token.text;
    end = token.end;
  }
  return { type: 'constant', value, start: first.start, end };
}

function integerValue(token: Token): bigint {
  const digits = token.text.replaceAll('_', '');
  if (digits.length > 10_000)
    throw new JinjaError('limit', 'the number has too many digits', token);
  return checkInt(BigInt(digits));
}

/** `(a)` is `a`; `()`, `(a,)` and `(a, b)` are tuples. */
function parseParenthesised(cursor: Cursor, open: Token): Node {
  const items: Node[] = [];
  let comma = false;
  while (!is(cursor, 'operator', ')')) {
    items.push(cursor.expression());
    if (!skip(cursor, 'operator', ',')) break;
    comma = true;
  }
  const close = expect(cursor, ')');
  const only = items[0];
  if (!comma && only !== undefined) return { ...only, start: open.start, end: close.end };
  return { type: 'tuple', items, start: open.start, end: close.end };
}

function parseList(cursor: Cursor, open: Token): Node {
  const items: Node[] = [];
  while (!is(cursor, 'operator', ']')) {
    items.push(cursor.expression());
    if (!skip(cursor, 'operator', ',')) break;
  }
  return { type: 'list', items, start: open.start, end: expect(cursor, ']').end };
}

function parseDict(cursor: Cursor, open: Token): Node {
  const pairs: { key: Node; value: Node }[] = [];
  while (!is(cursor, 'operator', '}')) {
    const key = cursor.expression();
    expect(cursor, ':');
    pairs.push({ key, value: cursor.expression() });
    if (!skip(cursor, 'operator', ',')) break;
  }
  return { type: 'dict', pairs, start: open.start, end: expect(cursor, '}').end };
}

export function parseSubscript(cursor: Cursor, object: Node): Node {
  if (skip(cursor, 'operator', '.')) {
    const token = take(cursor);
    const { start, end } = token;
    if (token.kind === 'name')
      return { type: 'attribute', object, name: token.text, start: object.start, end };
    if (token.kind !== 'integer')
      throw new JinjaError('syntax', `expected a name or number, got ${describe(token)}`, token);
    const key: Node = { type: 'constant', value: integerValue(token), start, end };
    return { type: 'item', object, key, start: object.start, end };
  }
  expect(cursor, '[');
  const inner = parseIndex(cursor, object);
  if (is(cursor, 'operator', ','))
    throw new JinjaError(
      'unsupported',
      'multiple indexes in one `[]` are not supported',
      peek(cursor),
    );
  const { end } = expect(cursor, ']');
  // In `a[b[1:]]`, the slice is the key.
  return inner.type === 'slice' && inner.object === object
    ? { ...inner, end }
    : { type: 'item', object, key: inner, start: object.start, end };
}

function parseIndex(cursor: Cursor, object: Node): Node {
  if (is(cursor, 'operator', ']'))
    throw new JinjaError('syntax', 'expected an index, got `]`', peek(cursor));
  const from = is(cursor, 'operator', ':') ? undefined : cursor.expression();
  if (!skip(cursor, 'operator', ':') && from !== undefined) return from;
  const part = (): Node | undefined =>
    ['operator:]', 'operator:,', 'operator::'].includes(`${peek(cursor).kind}:${peek(cursor).text}`)
      ? undefined
      : cursor.expression();
  const to = part();
  const step = skip(cursor, 'operator', ':') ? part() : undefined;
  return { type: 'slice', object, from, to, step, start: object.start, end: peek(cursor).end };
}

export function parseCallArguments(cursor: Cursor): CallArguments {
  const open = expect(cursor, '(');
  const positional: Node[] = [];
  const named: { name: string; value: Node }[] = [];
  let star: Node | undefined;
  let starStar: Node | undefined;
  const checkOrder = (isValid: boolean): void => {
    if (!isValid)
      throw new JinjaError('syntax', 'positional arguments must come before keyword arguments', {
        start: open.start,
        end: peek(cursor).end,
      });
  };
  while (!is(cursor, 'operator', ')')) {
    if (skip(cursor, 'operator', '*')) {
      checkOrder(star === undefined && starStar === undefined);
      star = cursor.expression();
    } else if (skip(cursor, 'operator', '**')) {
      checkOrder(starStar === undefined);
      starStar = cursor.expression();
    } else if (peek(cursor).kind === 'name' && is(cursor, 'operator', '=', 1)) {
      checkOrder(starStar === undefined);
      const name = expectName(cursor);
      cursor.index += 1;
      if (named.some((argument) => argument.name === name.text))
        throw new JinjaError('syntax', `keyword argument \`${name.text}\` is repeated`, name);
      named.push({ name: name.text, value: cursor.expression() });
    } else {
      checkOrder(star === undefined && starStar === undefined && named.length === 0);
      positional.push(cursor.expression());
    }
    if (!skip(cursor, 'operator', ',')) break;
  }
  expect(cursor, ')');
  return { positional, named, star, starStar };
}
