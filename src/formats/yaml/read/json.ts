/**
 * Parses JSON into the same tree as YAML, without losing precision: integers keep all their digits,
 * and `1.0` is a float while `1` is not. Decodes Ansible's `__ansible_vault` and `__ansible_unsafe`
 * wrappers. Returns the first error instead of throwing.
 *
 * The strict dialect records each node's span and rejects duplicate keys, out-of-range numbers and
 * lone surrogates. The Python dialect accepts anything that Python's `json` module writes.
 */
import { createScanner, type JSONScanner } from 'jsonc-parser';
import { trimmed } from '../../../base/data/arrays.js';
import { memo } from '../../../base/data/memo.js';
import type { Span, Source } from '../../../base/source/source.js';
import type { Entry, MapNode, Node } from '../node.js';
import { parseInteger } from './numbers.js';
import { refuseTooLarge } from './too-large.js';
import { adviseOnExcess } from '../../../base/platform/capacity.js';
import { fail, ok, type Result } from '../../../base/data/result.js';

/** A JSON syntax error. */
export interface JsonFault {
  readonly message: string;
  readonly span: Span;
}

type JsonRead = Result<Node, JsonFault>;

interface Dialect {
  /** Deeper nesting is an error. */
  readonly maxDepth: number;
  /** Accepts duplicate keys (the last one wins), `NaN`, out-of-range numbers and lone surrogates. */
  readonly lenient: boolean;
}

const strict: Dialect = { maxDepth: 100, lenient: false };

/** Ansible itself stops at about 500 levels. */
const python: Dialect = { maxDepth: 1000, lenient: true };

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
  readonly scanner: JSONScanner;
  /** If set, every node gets this span, and identical scalars share one node. */
  readonly sharedSpan: Span | undefined;
  readonly leaves: Map<string, Node>;
}

/** Parses strict JSON. */
export function readJson(source: Source): JsonRead {
  return read(source, strict);
}

/** Parses a file as Python's `json` module does, and records each node's span. */
export function readLenientJson(source: Source): JsonRead {
  return read(source, python);
}

/**
 * Parses JSON printed by Python: the last duplicate key wins, and `NaN` and `Infinity` are floats.
 * Every node gets `span`, so that values repeated across hosts can share a node.
 */
export function readPythonJson(source: Source, span: Span): JsonRead {
  return read(source, python, span);
}

function read(source: Source, dialect: Dialect, sharedSpan?: Span): JsonRead {
  const tooLarge = sharedSpan === undefined ? refuseTooLarge(source) : undefined;
  if (tooLarge !== undefined)
    return fail({ message: `${tooLarge.message}; ${adviseOnExcess()}`, span: tooLarge.span });
  const scanner = createScanner(source.text);
  if (sharedSpan !== undefined && source.text.startsWith('\uFEFF')) scanner.setPosition(1);
  const reader: JsonReader = { source, dialect, scanner, sharedSpan, leaves: new Map() };
  try {
    const root = readValue(reader, nextToken(reader), 0);
    if (nextToken(reader) !== '') throw faultAt(reader, 'unexpected text after the value');
    return ok(root);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    const end = Math.min(error.offset + 1, source.text.length);
    return fail({ message: error.message, span: { source, start: error.offset, end } });
  }
}

/** Moves to the next token, which may be a comment. Returns its first character, or '' at the end. */
function nextToken({ source, scanner }: JsonReader): string {
  for (;;) {
    scanner.scan();
    const first = source.text.charAt(scanner.getTokenOffset());
    if (first !== ' ' && first !== '\n' && first !== '\r' && first !== '\t') return first;
  }
}

function faultAt({ scanner }: JsonReader, message: string): Fault {
  return new Fault(message, scanner.getTokenOffset());
}

/** Reads the value at the current token, which starts with `first`. */
function readValue(reader: JsonReader, first: string, depth: number): Node {
  const { source, scanner, dialect } = reader;
  if (depth > dialect.maxDepth)
    throw faultAt(reader, `values are nested more than ${dialect.maxDepth} levels deep`);
  if (first === '{') return readMap(reader, depth);
  if (first === '[') return readList(reader, depth);
  if (first === '') throw faultAt(reader, 'unexpected end of file');
  const start = scanner.getTokenOffset();
  // To the scanner, `-Infinity` is two unknown tokens.
  if (first === '-' && source.text.startsWith('-Infinity', start)) scanner.scan();
  const text = source.text.slice(start, scanner.getPosition());
  if (reader.sharedSpan === undefined) return readScalar(reader, text, start);
  return memo(reader.leaves, text, () => readScalar(reader, text, start));
}

/** Numbers are read from their text, so that no digit is lost. */
function readScalar(reader: JsonReader, text: string, start: number): Node {
  const span = spanFrom(reader, start);
  if (text.startsWith('"')) return { kind: 'string', value: readString(reader), ...span };
  if (text === 'null') return { kind: 'null', ...span };
  if (text === 'true' || text === 'false') return { kind: 'bool', value: text === 'true', ...span };
  if (/^-?\d+$/.test(text)) {
    const value = parseInteger(text);
    if (typeof value === 'string') throw new Fault('the number has too many digits', start);
    return { kind: 'int', value: Object.is(value, -0) ? 0 : value, ...span };
  }
  const { lenient } = reader.dialect;
  const isNumeral = /^-?\d/.test(text) && !hasScanError(reader);
  if (!isNumeral && !(lenient && /^(?:NaN|-?Infinity)$/.test(text)))
    throw new Fault('expected a value', start);
  const value = Number(text);
  if (!Number.isFinite(value) && !lenient) throw new Fault('the number is too large', start);
  return { kind: 'float', value, ...span };
}

function hasScanError({ scanner }: JsonReader): boolean {
  return Boolean(scanner.getTokenError());
}

function readString(reader: JsonReader): string {
  if (hasScanError(reader))
    throw faultAt(
      reader,
      'the string is not closed, or contains a character that JSON does not allow',
    );
  const text = reader.scanner.getTokenValue();
  if (!reader.dialect.lenient && /\p{Cs}/u.test(text))
    throw faultAt(reader, 'the string contains half of a surrogate pair');
  return text;
}

function readList(reader: JsonReader, depth: number): Node {
  const start = reader.scanner.getTokenOffset();
  const items: Node[] = [];
  for (let first = nextToken(reader); first !== ']'; first = nextMember(reader, ']'))
    items.push(readValue(reader, first, depth + 1));
  return { kind: 'list', items: trimmed(items), ...spanFrom(reader, start) };
}

function readMap(reader: JsonReader, depth: number): Node {
  const start = reader.scanner.getTokenOffset();
  const entries = new Map<string, Entry>();
  for (let first = nextToken(reader); first !== '}'; first = nextMember(reader, '}')) {
    if (first !== '"') throw faultAt(reader, 'expected a key in double quotes');
    const key = readString(reader);
    const span = spanFrom(reader, reader.scanner.getTokenOffset());
    if (entries.has(key) && !reader.dialect.lenient)
      throw faultAt(reader, `the key \`${key}\` is set twice in one map`);
    if (nextToken(reader) !== ':') throw faultAt(reader, 'expected `:`');
    entries.set(key, { key, value: readValue(reader, nextToken(reader), depth + 1), ...span });
  }
  const map: MapNode = { kind: 'map', entries: [...entries.values()], ...spanFrom(reader, start) };
  return markedValue(map) ?? map;
}

/** Moves to the closing bracket, or past the comma to the next member, and returns its first character. */
function nextMember(reader: JsonReader, close: string): string {
  const separator = nextToken(reader);
  if (separator === close) return close;
  if (separator === '') throw faultAt(reader, 'unexpected end of file');
  if (separator !== ',') throw faultAt(reader, `expected \`,\` or \`${close}\``);
  const first = nextToken(reader);
  if (first === close) throw faultAt(reader, 'expected a value after `,`');
  return first;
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

/** The span up to the end of the current token. */
function spanFrom({ source, sharedSpan, scanner }: JsonReader, start: number): Span {
  return sharedSpan ?? { source, start, end: scanner.getPosition() };
}
