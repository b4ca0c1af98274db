/** Finds the position of a cursor in a flow collection, which may not be closed yet. */
import { unquoted } from '../../base/yaml-tokens/scalars.js';
import { isLeaf, isProperty, type Token } from '../../base/yaml-tokens/token.js';
import { scanTokens } from '../../base/yaml-tokens/tokens.js';

export interface FlowPosition {
  /** The path within the collection, with 0 for every list index. A key has the path of its map. */
  readonly path: readonly (string | number)[];
  readonly slot: 'key' | 'value';
  /** The offsets of the word at the cursor, with its quotes. */
  readonly start: number;
  readonly end: number;
  /** The other keys of a map, with their values if these are scalars. */
  readonly siblings: ReadonlyMap<string, string>;
  /** The other items of a list. */
  readonly items: ReadonlySet<string>;
  /** Whether a colon follows the key. */
  readonly isClosed: boolean;
}

/** An open collection, and the entry that is being read in it. */
interface Frame {
  readonly isMap: boolean;
  readonly siblings: Map<string, string>;
  readonly items: Set<string>;
  key: string | undefined;
  word: Token | undefined;
}

/** How many characters after the cursor are searched for other entries. */
const maxLookahead = 2000;

/**
 * The position of `offset` in the flow collection that opens on the line at `lineStart`; undefined
 * if the cursor is outside its brackets.
 */
export function flowPositionAt(
  text: string,
  lineStart: number,
  offset: number,
): FlowPosition | undefined {
  const tokens = joinWords(
    text,
    scanTokens(text, { start: lineStart, end: offset + maxLookahead }),
  );
  const { frames, index } = readUpTo(text, tokens, offset);
  const frame = frames.at(-1);
  if (frame === undefined) return undefined;
  const slot = frame.isMap && frame.key === undefined ? 'key' : 'value';
  const position: FlowPosition = {
    path: frames.flatMap<string | number>(({ isMap, key }) => (isMap ? (key ?? []) : 0)),
    slot,
    start: frame.word?.start ?? offset,
    end: frame.word?.kind === 'open-quote' ? offset : Math.max(offset, frame.word?.end ?? 0),
    siblings: frame.siblings,
    items: frame.items,
    isClosed: slot === 'key' && tokens[index]?.kind === ':',
  };
  addLaterEntries(frame, text, tokens.slice(index));
  return position;
}

/** The collections that are open at `offset`, outermost first, and the index of the next token. */
function readUpTo(
  text: string,
  tokens: readonly Token[],
  offset: number,
): { frames: Frame[]; index: number } {
  const frames: Frame[] = [];
  let index = 0;
  for (const token of tokens) {
    if (token.start > offset || (token.start === offset && !isLeaf(token))) break;
    index++;
    const frame = frames.at(-1);
    if (token.kind === 'open') frames.push(openFrame(text[token.start] === '{'));
    else if (token.kind === 'close') frames.pop();
    // Treat a YAML tag at the cursor as the word to complete.
    else if (frame !== undefined && isProperty(token) && token.end >= offset) frame.word = token;
    else if (frame !== undefined) addToken(frame, text, token);
  }
  return { frames, index };
}

/** Merges the tokens of an unquoted `${network.vpc_id}`, since users often add the quotes last. */
function joinWords(text: string, tokens: readonly Token[]): Token[] {
  const words: Token[] = [];
  let isInReference = false;
  for (const token of tokens) {
    const word = words.at(-1);
    const isAdjacent = word?.kind === 'plain' && word.end === token.start;
    const opens = text.startsWith('${', token.start - 1);
    const closes: boolean = isInReference && text[token.start] === '}';
    if (isAdjacent && (opens || closes || token.kind === 'plain')) {
      words[words.length - 1] = { ...word, end: token.end };
      isInReference = opens || (isInReference && !closes);
    } else {
      words.push(token);
      isInReference = false;
    }
  }
  return words;
}

function openFrame(isMap: boolean): Frame {
  return { isMap, siblings: new Map(), items: new Set(), key: undefined, word: undefined };
}

function addToken(frame: Frame, text: string, token: Token): void {
  if (isLeaf(token)) frame.word = token;
  else if (token.kind === ',') endEntry(frame, text);
  else if (token.kind === ':' && frame.isMap) {
    frame.key = wordOf(frame, text);
    frame.word = undefined;
  }
}

function endEntry(frame: Frame, text: string): void {
  if (frame.key !== undefined) frame.siblings.set(frame.key, wordOf(frame, text));
  else if (!frame.isMap && frame.word !== undefined) frame.items.add(wordOf(frame, text));
  frame.key = undefined;
  frame.word = undefined;
}

function wordOf({ word }: Frame, text: string): string {
  return word === undefined ? '' : unquoted(text.slice(word.start, word.end));
}

/** Adds the entries that follow the one at the cursor. */
function addLaterEntries(frame: Frame, text: string, tokens: readonly Token[]): void {
  let later: Frame | undefined;
  let nesting = 0;
  for (const token of tokens) {
    if (token.kind === 'open') nesting++;
    if (token.depth === 0 || (token.kind === 'close' && --nesting < 0)) break;
    if (nesting > 0) continue;
    if (later !== undefined) addToken(later, text, token);
    else if (token.kind === ',') later = { ...frame, key: undefined, word: undefined };
  }
  if (later !== undefined) endEntry(later, text);
}
