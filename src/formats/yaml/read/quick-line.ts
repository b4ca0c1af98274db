/**
 * Reads keys and scalars for the quick reader (`quick-read.ts`, `quick-flow.ts`). Each function
 * advances past what it reads, or returns `undefined` if the syntax is unusual.
 */
import type { Source } from '../../../base/source/source.js';
import type { Entry, Node } from '../node.js';
import { parseFloatingPoint, parseInteger } from './numbers.js';
import { boolValue, plainType } from './plain-scalars.js';

/** Deeper nesting is left to the full parser, which counts levels. */
export const maxDepth = 40;

/** A plain key of a block map, up to its colon. */
export const key = /[A-Za-z0-9_][A-Za-z0-9_./-]*(?=: |:\n)/y;
/** A quoted key without escapes, up to its colon. */
export const quotedKey = /"[^"\\\n]*"(?=: )|'[^'\n]*'(?=: )/y;
const blockHeader = /\|-? *\n/y;
const doubleQuoted = /"[^"\\\n\t]*"/y;
const singleQuoted = /'[^'\n\t]*(?:''[^'\n\t]*)*'/y;
const plainStart = /[A-Za-z0-9_./~+($^<\\=;]|-(?=[^\s,[\]{}])|[\u0080-\uffff]/y;
/** The most common value: a single word without spaces or colons that ends the line. */
const word = /[A-Za-z0-9_][A-Za-z0-9_./-]*(?=\n)/y;
const trailingBlanks = / +$/;
const stopsPlain = /: |:$| #|\t/;

/** The quick reader's state. `offset` points to the next character. */
export interface Reader {
  readonly source: Source;
  readonly text: string;
  offset: number;
  depth: number;
  /** The column of `offset`, valid after skipping blank lines. */
  column: number;
  /**
   * The column of the key or dash that owns the current flow collection, whose lines must be
   * indented further.
   */
  indent: number;
  /** Interned plain keys and flow list items, so that repeated strings share one object. */
  readonly strings: Map<string, string>;
  /**
   * The entries of the last block map at each column, and of the last flow map at each depth. The
   * next map often has the same keys.
   */
  readonly last: (readonly Entry[] | undefined)[];
  readonly lastFlow: (readonly Entry[] | undefined)[];
}

/** The maximum number of interned strings. */
const maxStrings = 4096;

/** Returned if the input needs the full parser. */
export const noResult = undefined;

/** Reads a string key and stops at its colon. */
export function readKey(
  reader: Reader,
  pattern = key,
  quotedPattern = quotedKey,
): string | undefined {
  const { text, offset } = reader;
  pattern.lastIndex = offset;
  if (pattern.test(text)) {
    const name = internString(reader, text.slice(offset, pattern.lastIndex));
    if (name !== undefined) reader.offset = pattern.lastIndex;
    return name;
  }
  quotedPattern.lastIndex = offset;
  if (!quotedPattern.test(text)) return noResult;
  reader.offset = quotedPattern.lastIndex;
  return text.slice(offset + 1, reader.offset - 1);
}

/**
 * Reads the next key if it is spelled exactly like that of `expected`. A map with the same keys in
 * the same order as an earlier one has no duplicates, so the caller can skip that check.
 */
export function readSameKey(reader: Reader, expected: Entry | undefined): string | undefined {
  if (expected === undefined) return noResult;
  const { key: name, start, end, source } = expected;
  const { text, offset } = reader;
  const after = offset + end - start;
  const keyText = end - start === name.length ? name : source.text.slice(start, end);
  if (!text.startsWith(keyText, offset) || text.charCodeAt(after) !== 58) return noResult;
  const followingCode = text.charCodeAt(after + 1);
  if (followingCode !== 32 && followingCode !== 10) return noResult;
  reader.offset = after;
  return name;
}

/** Interns a plain scalar; undefined if it does not resolve to a string. */
export function internString({ strings }: Reader, text: string): string | undefined {
  const cached = strings.get(text);
  if (cached !== undefined) return cached;
  if (plainType(text) !== 'string') return noResult;
  if (strings.size < maxStrings) strings.set(text, text);
  return text;
}

/**
 * Reads a literal block scalar (`|`, `|-`) under a key or dash at column `indent`. Gives up if the
 * last line has no line break, or if a blank line extends past the indentation (its extra spaces
 * would be content).
 */
export function readBlockText(reader: Reader, indent: number): Node | undefined {
  const { source, text, offset: start } = reader;
  blockHeader.lastIndex = start;
  if (!blockHeader.test(text)) return noResult;
  const strips = text.charCodeAt(start + 1) === 45;
  const lines: string[] = [];
  let depth = -1;
  let end = start;
  let offset = blockHeader.lastIndex;
  for (
    let lineEnd = text.indexOf('\n', offset);
    lineEnd >= 0;
    lineEnd = text.indexOf('\n', offset)
  ) {
    const content = skipSpaces(text, offset);
    if (content === lineEnd) {
      if (content - offset > (depth < 0 ? indent + 1 : depth)) return noResult;
      lines.push('');
    } else {
      if (depth < 0) depth = content - offset;
      if (content - offset < depth || depth <= indent) break;
      lines.push(text.slice(offset + depth, lineEnd));
      end = lineEnd;
    }
    offset = lineEnd + 1;
  }
  if (end === start || end >= source.text.length) return noResult;
  reader.offset = offset;
  while (lines.at(-1) === '') lines.pop();
  const value = `${lines.join('\n')}${strips ? '' : '\n'}`;
  return {
    source,
    start,
    end: start + text.slice(start, end).trimEnd().length,
    kind: 'string',
    value,
  };
}

/** Reads a one-line quoted scalar that uses only common escapes. */
export function readQuoted(reader: Reader): Node | undefined {
  const { source, text, offset: start } = reader;
  const isDouble = text.charCodeAt(start) === 34;
  const pattern = isDouble ? doubleQuoted : singleQuoted;
  pattern.lastIndex = start;
  const end = quotedEnd(text, start, pattern);
  if (end < 0) return noResult;
  reader.offset = end;
  const inner = text.slice(start + 1, end - 1);
  return {
    source,
    start,
    end,
    kind: 'string',
    value: isDouble ? unescaped(inner) : inner.replaceAll("''", "'"),
  };
}

/**
 * Returns the end of a one-line quoted scalar, or -1. Escapes are scanned in a loop because a
 * regular expression could overflow the stack.
 */
function quotedEnd(text: string, start: number, pattern: RegExp): number {
  if (pattern.test(text)) return pattern.lastIndex;
  if (pattern !== doubleQuoted) return -1;
  for (let offset = start + 1; offset < text.length; offset++) {
    const code = text.charCodeAt(offset);
    if (code === 34) return offset + 1;
    if (code === 10 || code === 9) return -1;
    if (code === 92 && escapes[text.charAt(++offset)] === undefined) return -1;
  }
  return -1;
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '"': '"', '\\': '\\' };

function unescaped(rawText: string): string {
  return rawText.includes('\\')
    ? rawText.replace(/\\(.)/g, (_, character: string) => escapes[character] ?? '')
    : rawText;
}

/** Reads a plain scalar up to a comment or the end of the line. */
export function readPlain(reader: Reader): Node | undefined {
  const { text, offset: start } = reader;
  word.lastIndex = start;
  if (word.test(text)) {
    reader.offset = word.lastIndex;
    return resolvePlain(reader.source, start, text.slice(start, reader.offset));
  }
  plainStart.lastIndex = start;
  if (!plainStart.test(text)) return noResult;
  const lineEnd = text.indexOf('\n', start);
  let rawText = text.slice(start, lineEnd);
  const stop = stopsPlain.exec(rawText);
  if (stop !== null) {
    if (stop[0] !== ' #') return noResult;
    rawText = rawText.slice(0, stop.index);
  }
  rawText = rawText.replace(trailingBlanks, '');
  reader.offset = start + rawText.length;
  return resolvePlain(reader.source, start, rawText);
}

/** Builds a plain scalar's node; undefined if it needs the full parser's checks. */
export function resolvePlain(source: Source, start: number, text: string): Node | undefined {
  const end = start + text.length;
  switch (plainType(text)) {
    case 'string':
      return { source, start, end, kind: 'string', value: text };
    case 'null':
      return { source, start, end, kind: 'null' };
    case 'bool':
      return { source, start, end, kind: 'bool', value: boolValue(text) === true };
    case 'int': {
      const value = parseInteger(text);
      return typeof value === 'string' ? noResult : { source, start, end, kind: 'int', value };
    }
    case 'float': {
      const value = parseFloatingPoint(text);
      return typeof value === 'string' ? noResult : { source, start, end, kind: 'float', value };
    }
    case 'timestamp':
    case 'merge':
    case 'value':
      return noResult;
  }
}

/** Larger maps use a set to detect duplicate keys. */
const maxUnindexedKeys = 12;

/** Returns a map's keys as a set, once it has enough of them to need one. */
export function keysOf(
  entries: readonly Entry[],
  existingKeys: Set<string> | undefined,
): Set<string> | undefined {
  return (
    existingKeys ??
    (entries.length < maxUnindexedKeys ? undefined : new Set(entries.map(({ key }) => key)))
  );
}

/** Whether the map being read already has the key `name`. */
export function isRepeated(
  entries: readonly Entry[],
  names: ReadonlySet<string> | undefined,
  name: string,
): boolean {
  if (names !== undefined) return names.has(name);
  for (const entry of entries) if (entry.key === name) return true;
  return false;
}

/** Returns the next offset that is not a space. */
export function skipSpaces(text: string, offset: number): number {
  while (text.charCodeAt(offset) === 32) offset++;
  return offset;
}
