/**
 * Counts the values of a YAML or JSON text without building anything.
 * Loads late: only a very large text is counted.
 */
import { isLeaf, isProperty, type Token } from './token.js';
import { streamTokens } from './tokens.js';

/** The text itself needs memory too. */
const charactersPerValue = 48;

/** Keys, scalars, lists and maps each count as one value, also an omitted one. Stops counting beyond `limit`. */
export function countValues(text: string, limit: number): number {
  let count = Math.floor(text.length / charactersPerValue);
  let last: Token | undefined;
  let firstOfValue: Token | undefined;
  for (const token of streamTokens(text, { isStrict: true })) {
    if (count > limit) break;
    const { kind } = token;
    if (kind === 'comment' || isProperty(token)) continue;
    if (last?.kind === ':' || last?.kind === '-') firstOfValue = token;
    if (isLeaf(token) || kind === 'open') count++;
    // An entry in the place of a value starts a nested list or map, or shows that the value was omitted.
    else if (firstOfValue?.startsEntry === true || (last?.kind === ':' && token.depth > 0)) {
      count++;
      firstOfValue = undefined;
    }
    last = token;
  }
  return count;
}
