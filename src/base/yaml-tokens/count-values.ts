/**
 * Counts the values of a YAML or JSON text without building anything.
 * Loads late: only a very large text is counted.
 */
import { weighText } from '../platform/capacity.js';
import { isLeaf, isProperty, type Token } from './token.js';
import { streamTokens } from './tokens.js';

/** What stands below a key at the start of a line. */
interface Section {
  readonly key: string;
  /** Its own keys or items, if they are written in block style. */
  entries: number;
  /** Without the weight of their text. */
  values: number;
  /** The column of its entries. */
  column?: number;
}

export interface Counts {
  readonly values: number;
  /** The first ones only, since a file may have millions. */
  readonly sections: readonly Readonly<Section>[];
}

const maxSections = 100;

/**
 * Keys, scalars, lists and maps each count as one value, also an omitted one, and the text itself adds its weight.
 * Stops counting beyond `limit`.
 */
export function countValues(text: string, limit: number): Counts {
  let count = weighText(text);
  let last: Token | undefined;
  let firstOfValue: Token | undefined;
  const brackets: Bracket[] = [];
  const sections: Section[] = [];
  let firstOfLine: Token | undefined;
  let countBeforeLine = count;
  for (const token of streamTokens(text, { isStrict: true })) {
    if (count > limit) break;
    const { kind } = token;
    if (kind === 'comment' || isProperty(token)) continue;
    if (token.startsLine && token.depth === 0) {
      addLine(sections, text, firstOfLine, count - countBeforeLine);
      firstOfLine = token;
      countBeforeLine = count;
    }
    if (precedesValue(last)) firstOfValue = token;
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
  addLine(sections, text, firstOfLine, count - countBeforeLine);
  return { values: count, sections };
}

function precedesValue(token: Token | undefined): boolean {
  return token?.kind === ':' || token?.kind === '-';
}

/** Call it after the line, because only a colon shows that its first token is a key. */
function addLine(
  sections: Section[],
  text: string,
  first: Token | undefined,
  values: number,
): void {
  if (first === undefined || sections.length >= maxSections) return;
  const section = sections.at(-1);
  if (first.startsEntry && first.column === 0 && first.kind !== '-') {
    const key = text.slice(first.start, first.end).replaceAll(/^["']|["']$/g, '');
    sections.push({ key, entries: 0, values });
  } else if (section !== undefined) {
    section.values += values;
    if (first.startsEntry && first.column === (section.column ??= first.column)) section.entries++;
  }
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
