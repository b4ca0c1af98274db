/**
 * Parses JSON into the same tree as YAML, without losing precision: integers keep all their digits,
 * and `1.0` is a float while `1` is not. Decodes Ansible's `__ansible_vault` and `__ansible_unsafe`
 * wrappers. Returns the first error instead of throwing.
 *
 * The strict dialect records each node's span and rejects duplicate keys, out-of-range numbers and
 * lone surrogates. The Python dialect accepts anything that Python's `json` module writes.
 */
import { memo } from '../../../base/data/memo.js';
import type { Span, Source } from '../../../base/source/source.js';
import type { Entry, MapNode, Node } from '../node.js';
import { parseInteger } from './numbers.js';
import { fail, ok, type Result } from '../../../base/data/result.js';

/** A JSON syntax error. */
export interface JsonFault {
  readonly message: string;
  readonly span: Span;
}

type JsonRead = Result<Node, JsonFault>;

/** The syntax that the parser accepts. */
interface Dialect {
  /** A sticky pattern that matches a string with its quotes. */
  readonly quoted: RegExp;
  readonly words: readonly (readonly [word: string, value: boolean | number | null])[];
  /** Deeper nesting is an error. */
  readonly maxDepth: number;
  /** Accepts duplicate keys (the last one wins), out-of-range numbers and lone surrogates. */
  readonly lenient: boolean;
}

const words = [
  ['true', true],
  ['false', false],
  ['null', null],
] as const;

/** JSON strings may contain the control characters U+007F to U+009F. */
const strict: Dialect = {
  quoted: /"(?:[^"\\\p{Cc}]|[\u007f-\u009f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/uy,
  words,
  maxDepth: 100,
  lenient: false,
};

/** Ansible itself stops at about 500 levels. */
const python: Dialect = {
  quoted: /"[^"\\]*(?:\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})[^"\\]*)*"/y,
  words: [...words, ['NaN', NaN], ['Infinity', Infinity], ['-Infinity', -Infinity]],
  maxDepth: 1000,
  lenient: true,
};

class Fault extends Error {
  constructor(
    message: string,
    readonly offset: number,
  ) {
    super(message);
  }
}

interface JsonReader {
  readonly source: Source;
  readonly dialect: Dialect;
  /** If set, every node gets this span, and identical strings and numbers share one node. */
  readonly sharedSpan: Span | undefined;
  readonly leaves: Map<string, Node>;
  offset: number;
}

/** Parses strict JSON. */
export function readJson(source: Source): JsonRead {
  return read({ source, dialect: strict, sharedSpan: undefined, leaves: new Map(), offset: 0 });
}

/** Parses a file as Python's `json` module does, and records each node's span. */
export function readLenientJson(source: Source): JsonRead {
  return read({ source, dialect: python, sharedSpan: undefined, leaves: new Map(), offset: 0 });
}

/**
 * Parses JSON printed by Python: the last duplicate key wins, and `NaN` and `Infinity` are floats.
 * Every node gets `span`, so that values repeated across hosts can share a node.
 */
export function readPythonJson(source: Source, span: Span): JsonRead {
  return read({
    source,
    dialect: python,
    sharedSpan: span,
    leaves: new Map(),
    offset: source.text.startsWith('\uFEFF') ? 1 : 0,
  });
}

function read(reader: JsonReader): JsonRead {
  const { source } = reader;
  try {
    const root = readValue(reader, 0);
    skipBlanks(reader);
    if (reader.offset < source.text.length)
      throw new Fault('unexpected text after the value', reader.offset);
    return ok(root);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    const start = Math.min(error.offset, source.text.length);
    const end = Math.min(start + 1, source.text.length);
    return fail({ message: error.message, span: { source, start, end } });
  }
}

const numeral = /-?(?:0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?(?![\w.])/y;

function readValue(reader: JsonReader, depth: number): Node {
  skipBlanks(reader);
  const { maxDepth } = reader.dialect;
  if (depth > maxDepth)
    throw new Fault(`values are nested more than ${maxDepth} levels deep`, reader.offset);
  switch (reader.source.text[reader.offset]) {
    case '{':
      return readMap(reader, depth);
    case '[':
      return readList(reader, depth);
    case '"':
      return readString(reader);
    default:
      return readWord(reader) ?? readNumber(reader);
  }
}

function readString(reader: JsonReader): Node {
  const start = reader.offset;
  const text = quotedAt(reader);
  return leaf(reader, text, () => ({
    kind: 'string',
    value: unquoted(reader, text, start),
    ...spanFrom(reader, start),
  }));
}

function readWord(reader: JsonReader): Node | undefined {
  const start = reader.offset;
  for (const [word, value] of reader.dialect.words) {
    if (!reader.source.text.startsWith(word, start)) continue;
    reader.offset += word.length;
    const span = spanFrom(reader, start);
    if (typeof value === 'number') return { kind: 'float', value, ...span };
    return value === null ? { kind: 'null', ...span } : { kind: 'bool', value, ...span };
  }
  return undefined;
}

function readNumber(reader: JsonReader): Node {
  const start = reader.offset;
  numeral.lastIndex = start;
  const match = numeral.exec(reader.source.text);
  if (match === null)
    throw new Fault(
      start >= reader.source.text.length ? 'unexpected end of file' : 'expected a value',
      start,
    );
  const [text, fraction, exponent] = match;
  reader.offset += text.length;
  return leaf(reader, text, () => {
    const span = spanFrom(reader, start);
    if (fraction === undefined && exponent === undefined) {
      const value = parseInteger(text);
      if (typeof value === 'string') throw new Fault('the number has too many digits', start);
      return { kind: 'int', value: Object.is(value, -0) ? 0 : value, ...span };
    }
    const value = Number(text);
    if (!Number.isFinite(value) && !reader.dialect.lenient)
      throw new Fault('the number is too large', start);
    return { kind: 'float', value, ...span };
  });
}

/** Creates a string or number node, or reuses an identical one if spans are not tracked. */
function leaf(reader: JsonReader, text: string, make: () => Node): Node {
  if (reader.sharedSpan === undefined) return make();
  return memo(reader.leaves, text, make);
}

function quotedAt(reader: JsonReader): string {
  const { quoted } = reader.dialect;
  quoted.lastIndex = reader.offset;
  const quotedText = quoted.exec(reader.source.text)?.[0];
  if (quotedText === undefined)
    throw new Fault(
      'the string is not closed, or contains a character that JSON does not allow',
      reader.offset,
    );
  reader.offset += quotedText.length;
  return quotedText;
}

function unquoted(reader: JsonReader, quoted: string, start: number): string {
  const text = quoted.includes('\\') ? (JSON.parse(quoted) as string) : quoted.slice(1, -1);
  if (!reader.dialect.lenient && /\p{Cs}/u.test(text))
    throw new Fault('the string contains half of a surrogate pair', start);
  return text;
}

function readList(reader: JsonReader, depth: number): Node {
  const start = reader.offset++;
  const items: Node[] = [];
  while (!closes(reader, ']', items.length)) items.push(readValue(reader, depth + 1));
  return { kind: 'list', items, ...spanFrom(reader, start) };
}

function readMap(reader: JsonReader, depth: number): Node {
  const start = reader.offset++;
  const entries = new Map<string, Entry>();
  for (let count = 0; !closes(reader, '}', count); count++) {
    skipBlanks(reader);
    const from = reader.offset;
    if (reader.source.text[from] !== '"') throw new Fault('expected a key in double quotes', from);
    const key = unquoted(reader, quotedAt(reader), from);
    const span = spanFrom(reader, from);
    if (entries.has(key) && !reader.dialect.lenient)
      throw new Fault(`the key \`${key}\` is set twice in one map`, from);
    skipBlanks(reader);
    if (reader.source.text[reader.offset] !== ':') throw new Fault('expected `:`', reader.offset);
    reader.offset++;
    entries.set(key, { key, value: readValue(reader, depth + 1), ...span });
  }
  const map: MapNode = { kind: 'map', entries: [...entries.values()], ...spanFrom(reader, start) };
  return markedValue(map) ?? map;
}

/**
 * Consumes the closing bracket and returns true, or consumes the separating comma and returns
 * false.
 */
function closes(reader: JsonReader, close: string, count: number): boolean {
  skipBlanks(reader);
  const character = reader.source.text[reader.offset];
  if (character === close) {
    reader.offset++;
    return true;
  }
  if (count === 0) return false;
  if (character !== ',')
    throw new Fault(
      character === undefined ? 'unexpected end of file' : `expected \`,\` or \`${close}\``,
      reader.offset,
    );
  reader.offset++;
  skipBlanks(reader);
  if (reader.source.text[reader.offset] === close)
    throw new Fault('expected a value after `,`', reader.offset);
  return false;
}

/**
 * Unwraps `{"__ansible_vault": "…"}` and `{"__ansible_unsafe": "…"}`; undefined for any other map.
 */
function markedValue({ entries, source, start, end }: MapNode): Node | undefined {
  const [entry] = entries;
  if (entries.length !== 1 || entry?.value.kind !== 'string') return undefined;
  const { value } = entry.value;
  if (entry.key === '__ansible_vault') return { kind: 'vault', value, source, start, end };
  return entry.key === '__ansible_unsafe'
    ? { kind: 'unsafe', value, source, start, end }
    : undefined;
}

function skipBlanks(reader: JsonReader): void {
  for (;;) {
    const code = reader.source.text.charCodeAt(reader.offset);
    if (code !== 32 && code !== 10 && code !== 13 && code !== 9) return;
    reader.offset++;
  }
}

function spanFrom({ source, sharedSpan, offset }: JsonReader, start: number): Span {
  return sharedSpan ?? { source, start, end: offset };
}
