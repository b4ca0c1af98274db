/**
 * Splits the text of an expression into tokens with UTF-16 offsets, by the rules of Jinja2's lexer. Reads from `from`
 * to the first end delimiter outside of brackets (in a template), or to the end of the text.
 */
import { JinjaError } from './error.js';
import { unescapePython } from './escapes.js';

export type TokenKind = 'name' | 'string' | 'integer' | 'float' | 'operator' | 'end';

export interface Token {
  readonly kind: TokenKind;
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/**
 * `escape`: Python's escapes. `literal`: a backslash is literal. `references`: like `escape`, but a backslash before a
 * digit is kept, so that `'\1'` is a back reference, like `'\\1'`.
 */
export type Backslashes = 'escape' | 'literal' | 'references';

export interface Lexed {
  /** Always ends with a token of kind `end`. */
  readonly tokens: readonly Token[];
  /** The offset just past the end delimiter. */
  readonly next: number;
  /** The delimiter's whitespace control: `-` trims what follows, and `+` keeps it. */
  readonly trim: '' | '-' | '+';
}

const space = /\s+/y;
const float = /(?<!\.)(?:\d+_)*\d+(?:(?:\.(?:\d+_)*\d+)?e[+-]?(?:\d+_)*\d+|\.(?:\d+_)*\d+)/iy;
const integer = /0b(?:_?[01])+|0o(?:_?[0-7])+|0x(?:_?[\da-f])+|[1-9](?:_?\d)*|0(?:_?0)*/iy;
const name = /[\p{L}\p{N}_\p{Mn}\p{Mc}\p{Pc}]+/uy;
const identifier = /^[\p{L}\p{Nl}_][\p{L}\p{Nl}_\p{Mn}\p{Mc}\p{Nd}\p{Pc}]*$/u;
const quoted = /'[^'\\]*(?:\\[^][^'\\]*)*'|"[^"\\]*(?:\\[^][^"\\]*)*"/y;
const operator = /\/\/|\*\*|==|!=|>=|<=|[-+/*%~[\](){}><=.:|,;]/y;

const closing: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

export function tokenize(
  text: string,
  from: number,
  backslashes: Backslashes,
  delimiter?: string,
): Lexed {
  const tokens: Token[] = [];
  const open: { bracket: string; start: number }[] = [];
  let position = from;
  for (;;) {
    position = match(space, text, position)?.end ?? position;
    const stop = open.length === 0 ? endAt(text, position, delimiter) : undefined;
    if (stop !== undefined) {
      tokens.push({ kind: 'end', text: delimiter ?? '', start: position, end: stop.next });
      return { tokens, ...stop };
    }
    if (position >= text.length) throw unclosedError(text, open, delimiter, from);
    const token = nextToken(text, position, backslashes);
    if (token.kind === 'operator') balance(open, token);
    tokens.push(token);
    position = token.end;
  }
}

function endAt(
  text: string,
  position: number,
  delimiter: string | undefined,
): { next: number; trim: '' | '-' | '+' } | undefined {
  if (delimiter === undefined)
    return position >= text.length ? { next: position, trim: '' } : undefined;
  if (text.startsWith(delimiter, position)) return { next: position + delimiter.length, trim: '' };
  const sign = text[position];
  if (
    (sign === '-' || (sign === '+' && delimiter !== '}}')) &&
    text.startsWith(delimiter, position + 1)
  ) {
    return { next: position + 1 + delimiter.length, trim: sign };
  }
  return undefined;
}

function unclosedError(
  text: string,
  open: readonly { bracket: string; start: number }[],
  delimiter: string | undefined,
  from: number,
): JinjaError {
  const last = open.at(-1);
  if (last !== undefined) {
    return new JinjaError('syntax', `\`${last.bracket}\` is not closed`, {
      start: last.start,
      end: last.start + 1,
    });
  }
  return new JinjaError('syntax', `\`${delimiter ?? ''}\` is missing`, {
    start: Math.max(0, from - 2),
    end: text.length,
  });
}

function balance(open: { bracket: string; start: number }[], token: Token): void {
  if (closing[token.text] !== undefined) {
    open.push({ bracket: token.text, start: token.start });
  } else if (token.text === ')' || token.text === ']' || token.text === '}') {
    const last = open.pop();
    const expected = last === undefined ? undefined : closing[last.bracket];
    if (expected === token.text) return;
    const hint = expected === undefined ? '' : `, expected \`${expected}\``;
    throw new JinjaError('syntax', `unexpected \`${token.text}\`${hint}`, token);
  }
}

function nextToken(text: string, position: number, backslashes: Backslashes): Token {
  const number = match(float, text, position);
  if (number !== undefined) return { kind: 'float', ...number };
  const integerMatch = match(integer, text, position);
  if (integerMatch !== undefined) return { kind: 'integer', ...integerMatch };
  const word = match(name, text, position);
  if (word !== undefined) {
    if (identifier.test(word.text)) return { kind: 'name', ...word };
    throw new JinjaError('syntax', `\`${word.text}\` is not a valid name`, word);
  }
  const literal = match(quoted, text, position);
  if (literal !== undefined)
    return { kind: 'string', ...literal, text: stringValue(literal, backslashes) };
  const sign = match(operator, text, position);
  if (sign !== undefined) return { kind: 'operator', ...sign };
  const char = String.fromCodePoint(text.codePointAt(position) ?? 0);
  const span = { start: position, end: position + char.length };
  if (char === "'" || char === '"')
    throw new JinjaError('syntax', 'the string is not closed', {
      start: position,
      end: text.length,
    });
  throw new JinjaError('syntax', `unexpected character \`${char}\``, span);
}

function stringValue(
  token: { text: string; start: number; end: number },
  backslashes: Backslashes,
): string {
  const body = token.text.slice(1, -1).replace(/\r\n|\r/g, '\n');
  if (backslashes === 'literal' || !body.includes('\\')) return body;
  const value = unescapePython(body, backslashes === 'references');
  if (value === undefined)
    throw body.includes('\\N{')
      ? new JinjaError('unsupported', 'named characters in a string are not supported', token)
      : new JinjaError('syntax', 'the string contains an invalid escape sequence', token);
  return value;
}

function match(
  pattern: RegExp,
  text: string,
  position: number,
): { text: string; start: number; end: number } | undefined {
  pattern.lastIndex = position;
  const matched = pattern.exec(text)?.[0];
  return matched === undefined
    ? undefined
    : { text: matched, start: position, end: position + matched.length };
}
