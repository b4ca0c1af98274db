/**
 * The quick reader builds nodes directly from the syntax that nearly every inventory uses: block
 * maps and lists, flow collections, one-line plain and quoted scalars, and literal block scalars.
 * For anything else (anchors, tags, rare escapes, multi-line strings, possible errors) it returns
 * `undefined`, and `parse.ts` passes that part to the full parser.
 *
 * It is purely an optimization: `test/formats/yaml/quick-read.test.ts` checks that its nodes and spans
 * match the full parser's.
 */
import type { Source } from '../../../base/source/source.js';
import type { Entry, Node } from '../node.js';
import { readFlowMap, readInline } from './quick-flow.js';
import {
  maxDepth,
  noResult,
  isRepeated,
  key,
  keysOf,
  quotedKey,
  readBlockText,
  readKey,
  readSameKey,
  skipSpaces,
  type Reader,
} from './quick-line.js';

const commentAfter = / +#[^\n]*\n| *\n/y;

/** Characters, document markers and directives that need the full parser. */
const unusual = /[\r\t\x85\u2028\u2029\ufeff]|^(?:---|\.\.\.|%)/m;

/** A top-level section. `entry` is undefined if it needs the full parser. */
export interface ParsedSection {
  readonly start: number;
  readonly end: number;
  readonly key: string;
  readonly entry: Entry | undefined;
}

const startMarker = /(?<![^\n])--- *\n/y;

/**
 * Returns the text with a final line break, and the document's start; undefined if it needs the
 * full parser.
 */
function documentIn(source: Source): { readonly text: string; readonly start: number } | undefined {
  const text = source.text.endsWith('\n') ? source.text : `${source.text}\n`;
  startMarker.lastIndex = contentAt(text, 0);
  const start = startMarker.test(source.text) ? startMarker.lastIndex : 0;
  if (unusual.test(start === 0 ? text : text.slice(start))) return undefined;
  return { text, start };
}

function readerAt(
  source: Source,
  text: string,
  start: number,
  strings = new Map<string, string>(),
): Reader {
  return {
    source,
    text,
    offset: start,
    depth: 0,
    column: 0,
    indent: 0,
    strings,
    last: [],
    lastFlow: [],
  };
}

/** Reads a document that is a single flow map, such as JSON; otherwise returns undefined. */
export function readBraces(source: Source): Node | undefined {
  const document = documentIn(source);
  if (document === undefined) return undefined;
  const { text } = document;
  const reader = readerAt(source, text, contentAt(text, document.start));
  if (text.charCodeAt(reader.offset) !== 123 || text.charCodeAt(reader.offset - 1) === 32)
    return undefined;
  reader.indent = -1;
  const map = readFlowMap(reader);
  return map !== undefined && endsAt(text, reader.offset) ? map : undefined;
}

/**
 * Reads the sections of a document that is an unindented block map; otherwise returns undefined.
 */
export function readSections(source: Source): ParsedSection[] | undefined {
  const document = documentIn(source);
  if (document === undefined) return undefined;
  const { text } = document;
  const starts = sectionStarts(text, document.start);
  if (starts?.[0] !== contentAt(text, document.start)) return undefined;
  const names = new Set<string>();
  const sections: ParsedSection[] = [];
  const reader = readerAt(source, text, 0);
  for (const [index, start] of starts.entries()) {
    const end = starts[index + 1] ?? text.length;
    reader.offset = start;
    reader.depth = 0;
    const name = readKey(reader);
    if (name === undefined || names.has(name)) return undefined;
    names.add(name);
    const keyEnd = reader.offset;
    const value = readMapValue(reader, 0);
    const isWhole = value !== undefined && contentAt(text, reader.offset) >= end;
    sections.push({
      start,
      end,
      key: name,
      entry: isWhole ? { source, start, end: keyEnd, key: name, value } : undefined,
    });
  }
  return sections;
}

/**
 * Returns a function that reads the block map or list in a range of whole lines. That function
 * returns undefined if the range needs the full parser.
 */
export function rangeReader(source: Source): (start: number, end: number) => Node | undefined {
  // Replacing each carriage return with a space preserves offsets. It changes values only in block
  // scalars.
  const wholeText = source.text.replaceAll('\r\n', ' \n');
  const hasCrlf = source.text.includes('\r\n');
  const strings = new Map<string, string>();
  return (start, end) => {
    const text = wholeText.slice(0, end);
    const lines = text.slice(start);
    if (!lines.endsWith('\n') || unusual.test(lines) || (hasCrlf && lines.includes('|')))
      return undefined;
    const reader = readerAt(source, text, start, strings);
    const content = skipSpaces(text, start);
    const node = readBlock(reader, content, content - start);
    return reader.offset >= end ? node : undefined;
  };
}

/**
 * Returns a comment line of `length` characters as filler. Spaces could become part of a preceding
 * block scalar.
 */
export function blankComment(length: number): string {
  return length < 2 ? '\n'.repeat(length) : `#${' '.repeat(length - 2)}\n`;
}

/**
 * Finds the lines with a key at column 0. A closing bracket there belongs to the previous section.
 */
function sectionStarts(text: string, from: number): number[] | undefined {
  const starts: number[] = [];
  const line = /^[^\s#\]}-].*|^-[^ ].*/gm;
  line.lastIndex = from;
  for (let match = line.exec(text); match !== null; match = line.exec(text)) {
    key.lastIndex = match.index;
    if (!key.test(text)) return undefined;
    starts.push(match.index);
  }
  return starts;
}

/** Reads the value of a block map key at column `indent`, starting at the colon. */
function readMapValue(reader: Reader, indent: number): Node | undefined {
  const { source, text, offset: colon } = reader;
  reader.offset = skipSpaces(text, colon + 1);
  if (!isBlankAt(text, reader.offset)) return readLineValue(reader, indent);
  passBlanks(reader);
  const { offset: content, column } = reader;
  if (column > indent && content < text.length) return readBlock(reader, content, column);
  if (column === indent && isDash(text, content)) return readList(reader, content, column);
  return { source, start: colon + 1, end: colon + 1, kind: 'null' };
}

/** Whether a line break or a comment starts at `offset`. */
function isBlankAt(text: string, offset: number): boolean {
  const code = text.charCodeAt(offset);
  return code === 10 || (code === 35 && text.charCodeAt(offset - 1) === 32);
}

/** Reads the block map or list that starts at `content`. */
function readBlock(reader: Reader, content: number, column: number): Node | undefined {
  return isDash(reader.text, content)
    ? readList(reader, content, column)
    : readMap(reader, content, column);
}

/** Reads the block map whose first key is at `content`, and advances to the next token. */
function readMap(reader: Reader, content: number, column: number): Node | undefined {
  if (++reader.depth > maxDepth) return noResult;
  const { source, text } = reader;
  const entries: Entry[] = [];
  let previousEntries = reader.last[column];
  let names: Set<string> | undefined;
  let end = content;
  reader.offset = content;
  reader.column = column;
  while (reader.offset < text.length && reader.column === column && !isDash(text, reader.offset)) {
    const { offset } = reader;
    let name = readSameKey(reader, previousEntries?.[entries.length]);
    if (name === undefined) {
      previousEntries = undefined;
      name = readKey(reader);
      if (name === undefined || isRepeated(entries, (names = keysOf(entries, names)), name))
        return noResult;
    }
    const keyEnd = reader.offset;
    const value = readMapValue(reader, column);
    if (value === undefined) return noResult;
    entries.push({ source, start: offset, end: keyEnd, key: name, value });
    names?.add(name);
    end = value.end;
    passBlanks(reader);
  }
  if (reader.offset < text.length && reader.column > column) return noResult;
  reader.depth--;
  reader.last[column] = entries;
  // Copying drops the array's spare capacity, which would dominate the memory of small maps.
  return { source, start: content, end, kind: 'map', entries: entries.slice(), marker: undefined };
}

/** Reads the block list whose first dash is at `content`, and advances to the next token. */
function readList(reader: Reader, content: number, column: number): Node | undefined {
  if (++reader.depth > maxDepth) return noResult;
  const { source, text } = reader;
  const items: Node[] = [];
  let end = content;
  reader.offset = content;
  reader.column = column;
  while (reader.offset < text.length && reader.column === column && isDash(text, reader.offset)) {
    reader.offset = skipSpaces(text, reader.offset + 1);
    const item = readItem(reader, column);
    if (item === undefined) return noResult;
    items.push(item);
    end = item.end;
    passBlanks(reader);
  }
  if (reader.offset < text.length && reader.column > column) return noResult;
  reader.depth--;
  return { source, start: content, end, kind: 'list', items: items.slice(), marker: undefined };
}

/** Reads the map or value that starts on the same line as a dash. */
function readItem(reader: Reader, column: number): Node | undefined {
  const { text, offset } = reader;
  key.lastIndex = offset;
  if (key.test(text)) return readMap(reader, offset, columnOf(text, offset));
  quotedKey.lastIndex = offset;
  if (quotedKey.test(text)) return noResult;
  return readLineValue(reader, column);
}

/**
 * Reads a value that starts on this line. Gives up if the line after it is indented past `indent`,
 * since that may continue the value.
 */
function readLineValue(reader: Reader, indent: number): Node | undefined {
  if (reader.text.charCodeAt(reader.offset) === 124) return readBlockText(reader, indent);
  const value = readInline(reader, indent);
  if (value === undefined) return noResult;
  const { text } = reader;
  if (text.charCodeAt(reader.offset) !== 10) {
    commentAfter.lastIndex = reader.offset;
    if (!commentAfter.test(text)) return noResult;
  }
  passBlanks(reader);
  return reader.offset < text.length && reader.column > indent ? noResult : value;
}

/** Skips whitespace and comments, and updates `column`. */
function passBlanks(reader: Reader): void {
  const { text, offset: start } = reader;
  const offset = contentAt(text, start);
  if (offset === start) {
    if (text.charCodeAt(offset - 1) === 10) reader.column = 0;
    return;
  }
  reader.offset = offset;
  reader.column = columnOf(text, offset);
}

/** The offset of the next text that is neither blank nor a comment, from `start` on. */
function contentAt(text: string, start: number): number {
  let offset = start;
  for (;;) {
    const code = text.charCodeAt(offset);
    if (code === 32 || code === 10) offset++;
    else if (code === 35) offset = text.indexOf('\n', offset);
    else return offset;
  }
}

/** Whether only whitespace and comments follow `offset`, starting with whitespace. */
function endsAt(text: string, offset: number): boolean {
  const isApart = text.charCodeAt(offset) === 32 || text.charCodeAt(offset) === 10;
  return isApart && contentAt(text, offset) >= text.length;
}

function columnOf(text: string, offset: number): number {
  return offset - text.lastIndexOf('\n', offset - 1) - 1;
}

function isDash(text: string, offset: number): boolean {
  return text.charCodeAt(offset) === 45 && text.charCodeAt(offset + 1) === 32;
}
