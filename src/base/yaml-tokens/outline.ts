/**
 * The maps, lists and scalars of a text that may not be valid YAML, such as a template. Nothing is
 * converted or checked: a scalar is only a range of the text.
 */
import { unquoted } from './scalars.js';
import { isLeaf, type Token } from './token.js';

/** A value with its key. Of invalid text, it can have both scalars and parts. */
export interface Outline {
  /** Undefined for an item of a list, and for the root. */
  key: string | undefined;
  /** Its tag and its anchor, as they are written. */
  readonly properties: string[];
  readonly scalars: Token[];
  readonly parts: Outline[];
}

interface OpenValue {
  readonly value: Outline;
  /** The column of its key or dash; infinite inside brackets. */
  readonly column: number;
  /** The number of brackets around it. */
  readonly depth: number;
}

/** Deeper values become parts of the one at this depth, so that callers can use recursion. */
const maxDepth = 200;

export function outlineTokens(text: string, tokens: readonly Token[]): Outline {
  const root: OpenValue = { value: createValue(), column: -1, depth: 0 };
  const stack = [root];
  const top = (): OpenValue => stack.at(-1) ?? root;
  const open = (column: number, depth: number): void => {
    const value = createValue();
    (stack[maxDepth] ?? top()).value.parts.push(value);
    stack.push({ value, column, depth });
  };
  for (const [index, token] of tokens.entries()) {
    const { kind, column, depth, start, end } = token;
    if (kind === 'comment') continue;
    while (top() !== root && closes(token, top())) stack.pop();
    if (token.startsEntry) open(column, 0);
    else if (top().depth < depth && kind !== ',' && kind !== 'close') open(Infinity, depth);
    const { value } = top();
    if (kind === 'tag' || kind === 'anchor') value.properties.push(text.slice(start, end));
    if (!isLeaf(token)) continue;
    if (tokens[index + 1]?.kind === ':' && value.key === undefined && top() !== root)
      value.key = unquoted(text.slice(start, end));
    else value.scalars.push(token);
  }
  return root.value;
}

function createValue(): Outline {
  return { key: undefined, properties: [], scalars: [], parts: [] };
}

/** Whether a token is no longer part of a value. A dash may have the column of the key above it. */
function closes(token: Token, { value, column, depth }: OpenValue): boolean {
  const { kind } = token;
  if (depth > token.depth || kind === 'marker') return true;
  if (token.depth > 0) return depth === token.depth && (kind === ',' || kind === 'close');
  if (!token.startsLine || token.column > column) return false;
  return token.column < column || kind !== '-' || value.key === undefined;
}
