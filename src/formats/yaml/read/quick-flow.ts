/**
 * Reads flow collections, including multi-line ones, for the quick reader (`quick-read.ts`).
 * Returns `undefined` for anything unusual: a multi-line scalar, a key without a value, or a line
 * that is not indented past its parent.
 */
import type { Entry, Node } from '../node.js';
import {
  maxDepth,
  noResult,
  internString,
  isRepeated,
  keysOf,
  readKey,
  readPlain,
  readQuoted,
  readSameKey,
  resolvePlain,
  skipSpaces,
  type Reader,
} from './quick-line.js';

const plainKey = /[A-Za-z0-9_][A-Za-z0-9_./-]*(?=:[ \n])/y;
/** A quoted key without escapes. As in JSON, the space after its colon is optional. */
const quotedKey = /"[^"\\\n]*"(?=:)|'[^'\n]*'(?=:)/y;
/** The most common item: a single word without spaces or colons. */
const word = /[A-Za-z0-9_][A-Za-z0-9_./-]*(?=[,\]}])/y;
const plain =
  /(?:[A-Za-z0-9_./~+($^<\\=;]|-(?=[^\s,[\]{}])|[\u0080-\uffff])(?:[^\s,[\]{}:#]+|:(?=[^\s,[\]{}])| +(?=[^\s,[\]{}#]))*/y;

/**
 * Reads a value that starts on this line and belongs to a key or dash at column `indent`. Only a
 * flow collection may continue on later lines.
 */
export function readInline(reader: Reader, indent: number): Node | undefined {
  reader.indent = indent;
  switch (reader.text.charCodeAt(reader.offset)) {
    case 91:
      return readList(reader);
    case 123:
      return readFlowMap(reader);
    case 34:
    case 39:
      return readQuoted(reader);
    default:
      return readPlain(reader);
  }
}

function readList(reader: Reader): Node | undefined {
  if (++reader.depth > maxDepth) return noResult;
  const { source, text, offset: start } = reader;
  const items: Node[] = [];
  reader.offset = start + 1;
  if (!passBlanks(reader)) return noResult;
  while (text.charCodeAt(reader.offset) !== 93) {
    const item = readWord(reader) ?? readValue(reader);
    if (item === undefined || !passSeparator(reader, 93)) return noResult;
    items.push(item);
  }
  reader.depth--;
  return {
    source,
    start,
    end: ++reader.offset,
    kind: 'list',
    items: items.slice(),
    marker: undefined,
  };
}

/** Lists repeat their words, such as the tags of hosts. An interned word needs no memory and no type test. */
function readWord(reader: Reader): Node | undefined {
  const { source, text, offset: start } = reader;
  word.lastIndex = start;
  if (!word.test(text)) return undefined;
  const end = word.lastIndex;
  const value = internString(reader, text.slice(start, end));
  if (value === undefined) return undefined;
  reader.offset = end;
  return { source, start, end, kind: 'string', value };
}

/** Reads the flow map at the current offset. */
export function readFlowMap(reader: Reader): Node | undefined {
  if (++reader.depth > maxDepth) return noResult;
  const { source, text, offset: start } = reader;
  const entries: Entry[] = [];
  let previousEntries = reader.lastFlow[reader.depth];
  let names: Set<string> | undefined;
  reader.offset = start + 1;
  if (!passBlanks(reader)) return noResult;
  while (text.charCodeAt(reader.offset) !== 125) {
    const keyStart = reader.offset;
    let name = readSameKey(reader, previousEntries?.[entries.length]);
    if (name === undefined) {
      previousEntries = undefined;
      name = readKey(reader, plainKey, quotedKey);
      if (name === undefined || isRepeated(entries, (names = keysOf(entries, names)), name))
        return noResult;
    }
    const keyEnd = reader.offset;
    reader.offset = keyEnd + 1;
    if (!passBlanks(reader)) return noResult;
    const value = readValue(reader);
    if (value === undefined || !passSeparator(reader, 125)) return noResult;
    entries.push({ source, start: keyStart, end: keyEnd, key: name, value });
    names?.add(name);
  }
  reader.lastFlow[reader.depth] = entries;
  reader.depth--;
  // Copying drops the array's spare capacity, which would dominate the memory of small maps.
  const compactEntries = entries.slice();
  return {
    source,
    start,
    end: ++reader.offset,
    kind: 'map',
    entries: compactEntries,
    marker: undefined,
  };
}

function readValue(reader: Reader): Node | undefined {
  const { source, text, offset: start } = reader;
  const first = text.charCodeAt(start);
  if (first === 91) return readList(reader);
  if (first === 123) return readFlowMap(reader);
  if (first === 34 || first === 39) return readQuoted(reader);
  word.lastIndex = start;
  if (word.test(text)) reader.offset = word.lastIndex;
  else {
    plain.lastIndex = start;
    if (!plain.test(text)) return noResult;
    reader.offset = plain.lastIndex;
  }
  return resolvePlain(source, start, text.slice(start, reader.offset));
}

/** Advances past a comma or up to the closing bracket. Returns false if neither follows. */
function passSeparator(reader: Reader, close: number): boolean {
  if (!passBlanks(reader)) return false;
  const stop = reader.text.charCodeAt(reader.offset);
  if (stop === close) return true;
  if (stop !== 44) return false;
  reader.offset++;
  return passBlanks(reader);
}

/** Skips whitespace and comments. Returns false if the next line is not indented enough. */
function passBlanks(reader: Reader): boolean {
  const { text } = reader;
  let offset = skipSpaces(text, reader.offset);
  let lineStart = -1;
  for (;;) {
    const code = text.charCodeAt(offset);
    if (code === 35 && isBlank(text.charCodeAt(offset - 1))) offset = text.indexOf('\n', offset);
    else if (code !== 10) break;
    lineStart = offset + 1;
    offset = skipSpaces(text, lineStart);
  }
  reader.offset = offset;
  if (lineStart < 0) return true;
  const column = offset - lineStart;
  return column > reader.indent || (column === reader.indent && isClose(text.charCodeAt(offset)));
}

function isBlank(code: number): boolean {
  return code === 32 || code === 10;
}

function isClose(code: number): boolean {
  return code === 93 || code === 125;
}
