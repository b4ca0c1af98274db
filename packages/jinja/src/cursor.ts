/** A cursor over an expression's tokens, and the primitives that all parse functions use. */
import { JinjaError } from './error.js';
import type { Node } from './nodes.js';
import type { Token } from './tokens.js';

/** The position in the tokens, which parse functions advance. */
export interface Cursor {
  readonly tokens: readonly Token[];
  index: number;
  depth: number;
  /** Parses a nested expression at the cursor. */
  readonly expression: () => Node;
}

export function peek(cursor: Cursor, ahead = 0): Token {
  const token = cursor.tokens[Math.min(cursor.index + ahead, cursor.tokens.length - 1)];
  if (token === undefined) throw new Error('the token list has no end token');
  return token;
}

export function take(cursor: Cursor): Token {
  const token = peek(cursor);
  if (token.kind !== 'end') cursor.index += 1;
  return token;
}

export function is(cursor: Cursor, kind: 'name' | 'operator', text: string, ahead = 0): boolean {
  const token = peek(cursor, ahead);
  return token.kind === kind && token.text === text;
}

/** Consumes the token if it matches. */
export function skip(cursor: Cursor, kind: 'name' | 'operator', text: string): boolean {
  if (!is(cursor, kind, text)) return false;
  cursor.index += 1;
  return true;
}

export function expect(cursor: Cursor, text: string): Token {
  if (is(cursor, 'operator', text)) return take(cursor);
  throw new JinjaError(
    'syntax',
    `expected \`${text}\`, got ${describe(peek(cursor))}`,
    peek(cursor),
  );
}

export function expectName(cursor: Cursor): Token {
  if (peek(cursor).kind === 'name') return take(cursor);
  throw new JinjaError('syntax', `expected a name, got ${describe(peek(cursor))}`, peek(cursor));
}

export function describe(token: Token): string {
  if (token.kind === 'end')
    return token.text === '' ? 'the end of the expression' : `\`${token.text}\``;
  return token.kind === 'string' ? 'a string' : `\`${token.text}\``;
}
