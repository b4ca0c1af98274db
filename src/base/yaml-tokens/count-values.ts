/**
 * Counts the values of a YAML or JSON text without building anything.
 * Loads late: only a very large text is counted.
 */
import { weighText } from '../platform/capacity.js';
import { isLeaf, isProperty, type Token } from './token.js';
import { streamTokens } from './tokens.js';

/**
 * Keys, scalars, lists and maps each count as one value, also an omitted one, and the text itself adds its weight.
 * Stops counting beyond `limit`.
 */
export function countValues(text: string, limit: number): number {
  let count = weighText(text);
  let last: Token | undefined;
  let firstOfValue: Token | undefined;
  const brackets: Bracket[] = [];
  for (const token of streamTokens(text, { isStrict: true })) {
    if (count > limit) break;
    const { kind } = token;
    if (kind === 'comment' || isProperty(token)) continue;
    if (last?.kind === ':' || last?.kind === '-') firstOfValue = token;
    if (isLeaf(token) || kind === 'open' || kind === '?') count++;
    // An entry in the place of a value starts a nested list or map, or shows that the value was omitted.
    else if (firstOfValue?.startsEntry === true || (last?.kind === ':' && token.depth > 0)) {
      count++;
      firstOfValue = undefined;
    }
    if (kind === 'open') brackets.push({ isMap: text[token.start] === '{', hasColon: false });
    else if (token.depth > 0 && impliesValue(brackets, token, last)) count++;
    last = token;
  }
  return count;
}

interface Bracket {
  readonly isMap: boolean;
  /** True if the current entry has one. */
  hasColon: boolean;
}

/** Follows a token in brackets. `{a, b}` has two omitted values, and `[a: 1]` has a map. */
function impliesValue(brackets: Bracket[], { kind }: Token, last: Token | undefined): boolean {
  const bracket = kind === 'close' ? brackets.pop() : brackets.at(-1);
  if (bracket === undefined) return false;
  if (kind === ':') bracket.hasColon = true;
  if (kind !== ',' && kind !== 'close') return false;
  const { isMap, hasColon } = bracket;
  bracket.hasColon = false;
  return isMap !== hasColon && last?.kind !== 'open' && last?.kind !== ',';
}
