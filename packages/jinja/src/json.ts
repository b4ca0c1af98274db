/**
 * JSON as Python's `json` module reads and writes it: with spaces after separators, `NaN`, and separate types for ints
 * and floats.
 */
import { compareText, dictFrom } from './compare.js';
import { fail, failWithSafeMessage } from './error.js';
import { formatDateTime } from './datetime.js';
import { checkInt, checkText, spendCharacters, spendText } from './limits.js';
import { deeper, floatText } from './repr.js';
import { force, requireDefined, vaultErrorMessage, type Run } from './run.js';
import { isDict, isObject, isSequence, list, typeName, type Value } from './values.js';

export interface DumpOptions {
  /** The string to insert for each level of indentation. */
  readonly indent: string | undefined;
  readonly sortKeys: boolean;
  readonly ascii: boolean;
  /** True for Python's own encoder. That of Ansible writes dates as text. */
  readonly refusesDates?: boolean;
  readonly separators: readonly [string, string] | undefined;
}

export function dumpJson(run: Run, value: Value, options: DumpOptions): string {
  const separators = options.separators ?? [options.indent === undefined ? ', ' : ',', ': '];
  return dump(run, value, { ...options, separators }, '');
}

type Settings = Omit<DumpOptions, 'separators'> & {
  readonly separators: readonly [string, string];
};

const listBrackets = ['[', ']'] as const;
const dictBrackets = ['{', '}'] as const;

function dump(run: Run, value: Value, options: Settings, margin: string): string {
  const text = dumpValue(run, value, options, margin);
  checkText(text.length);
  // The items of a container have been counted already.
  if (!isObject(value)) spendText(run.budget, text);
  return text;
}

function dumpValue(run: Run, value: Value, options: Settings, margin: string): string {
  const resolved = requireDefined(value);
  if (typeof resolved === 'string') return quoteJson(resolved, options.ascii);
  if (typeof resolved === 'number') return jsonFloat(resolved);
  if (resolved === null || typeof resolved !== 'object')
    return resolved === null ? 'null' : String(resolved);
  const inner = options.indent === undefined ? '' : margin + options.indent;
  const spacing = inner.length + options.separators[0].length + options.separators[1].length;
  if (isSequence(resolved)) {
    spendCharacters(run.budget, resolved.items.length * spacing);
    return deeper(run, () =>
      enclose(
        listBrackets,
        resolved.items.map((raw) => dump(run, force(run, raw), options, inner)),
        options,
        margin,
      ),
    );
  }
  if (isDict(resolved)) {
    const fields = [...resolved.entries.values()].map((entry) => ({
      key: keyText(entry.key),
      value: entry.value,
    }));
    for (const { key } of fields) spendCharacters(run.budget, key.length + spacing);
    if (options.sortKeys) fields.sort((a, b) => compareText(a.key, b.key));
    return deeper(run, () =>
      enclose(
        dictBrackets,
        fields.map(
          ({ key, value: raw }) =>
            `${quoteJson(key, options.ascii)}${options.separators[1]}${dump(run, force(run, raw), options, inner)}`,
        ),
        options,
        margin,
      ),
    );
  }
  if (resolved.kind === 'datetime' && options.refusesDates !== true)
    return quoteJson(formatDateTime(resolved).replace(' ', 'T'), options.ascii);
  return resolved.kind === 'vault'
    ? failWithSafeMessage('unsupported', vaultErrorMessage)
    : failWithSafeMessage('type', `Object of type ${typeName(resolved)} is not JSON serializable`);
}

/** Joins the items of a list or dict inside brackets, one per line if indentation is enabled. */
function enclose(
  [open, close]: readonly [string, string],
  parts: readonly string[],
  options: Settings,
  margin: string,
): string {
  if (parts.length === 0) return open + close;
  if (options.indent === undefined) return open + parts.join(options.separators[0]) + close;
  const inner = margin + options.indent;
  return `${open}\n${inner}${parts.join(`${options.separators[0]}\n${inner}`)}\n${margin}${close}`;
}

function jsonFloat(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (Number.isFinite(value)) return floatText(value);
  return value > 0 ? 'Infinity' : '-Infinity';
}

function keyText(key: Value): string {
  if (typeof key === 'string') return key;
  if (key === null) return 'null';
  if (isObject(key))
    return failWithSafeMessage(
      'type',
      `keys must be str, int, float, bool or None, not ${typeName(key)}`,
    );
  return typeof key === 'number' ? jsonFloat(key) : String(key);
}

const short: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\b': '\\b',
  '\f': '\\f',
};
const control = /["\\]|\p{Cc}/gu;
const beyondAscii = /["\\]|[^\u0020-\u007e]/g;

function quoteJson(text: string, ascii: boolean): string {
  const body = text.replace(ascii ? beyondAscii : control, (char) =>
    keepsItself(char, ascii)
      ? char
      : (short[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`),
  );
  return `"${body}"`;
}

/**
 * DEL and the characters after it are not control characters in JSON. They are escaped only if the output must be
 * ASCII.
 */
function keepsItself(char: string, ascii: boolean): boolean {
  return !ascii && char >= '\x7f';
}

interface JsonReader {
  readonly run: Run;
  readonly text: string;
  position: number;
}

export function parseJson(run: Run, text: string): Value {
  const reader: JsonReader = { run, text, position: 0 };
  const value = readValue(reader);
  skipSpace(reader);
  return reader.position < text.length ? failSyntax(reader, 'extra data') : value;
}

function failSyntax(reader: JsonReader, message: string): never {
  return fail('value', `invalid JSON: ${message} at character ${reader.position}`, {
    problem: 'the text is not JSON',
  });
}

function skipSpace(reader: JsonReader): void {
  while (' \t\n\r'.includes(reader.text[reader.position] ?? 'x')) reader.position += 1;
}

const words: readonly (readonly [string, Value])[] = [
  ['null', null],
  ['true', true],
  ['false', false],
  ['NaN', NaN],
  ['Infinity', Infinity],
  ['-Infinity', -Infinity],
];
const numeral = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?/y;
const stringBody = /"((?:[^"\\\p{Cc}]|[\u007f-\u009f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*)"/uy;

function readValue(reader: JsonReader): Value {
  skipSpace(reader);
  const char = reader.text[reader.position];
  if (char === '{') return deeper(reader.run, () => readObject(reader));
  if (char === '[') return deeper(reader.run, () => readArray(reader));
  if (char === '"') return readString(reader);
  for (const [word, value] of words) {
    if (!reader.text.startsWith(word, reader.position)) continue;
    reader.position += word.length;
    return value;
  }
  numeral.lastIndex = reader.position;
  const match = numeral.exec(reader.text);
  if (match === null) return failSyntax(reader, 'expecting value');
  reader.position += match[0].length;
  return match[1] === undefined && match[2] === undefined
    ? checkInt(BigInt(match[0]))
    : Number(match[0]);
}

function readString(reader: JsonReader): string {
  stringBody.lastIndex = reader.position;
  const match = stringBody.exec(reader.text);
  if (match === null) return failSyntax(reader, 'a string is malformed or not closed');
  reader.position += match[0].length;
  return JSON.parse(match[0]) as string;
}

function readArray(reader: JsonReader): Value {
  const values: Value[] = [];
  reader.position += 1;
  skipSpace(reader);
  if (reader.text[reader.position] === ']') {
    reader.position += 1;
    return list(values);
  }
  for (;;) {
    values.push(readValue(reader));
    if (endOfPart(reader, ']')) return list(values);
  }
}

function readObject(reader: JsonReader): Value {
  const pairs: [Value, Value][] = [];
  reader.position += 1;
  skipSpace(reader);
  if (reader.text[reader.position] === '}') {
    reader.position += 1;
    return dictFrom(reader.run, pairs);
  }
  for (;;) {
    skipSpace(reader);
    if (reader.text[reader.position] !== '"')
      return failSyntax(reader, 'expecting a property name in double quotes');
    const key = readString(reader);
    skipSpace(reader);
    if (reader.text[reader.position] !== ':') return failSyntax(reader, 'expecting `:`');
    reader.position += 1;
    pairs.push([key, readValue(reader)]);
    if (endOfPart(reader, '}')) return dictFrom(reader.run, pairs);
  }
}

function endOfPart(reader: JsonReader, close: string): boolean {
  skipSpace(reader);
  const char = reader.text[reader.position];
  if (char !== ',' && char !== close) return failSyntax(reader, `expecting \`,\` or \`${close}\``);
  reader.position += 1;
  return char === close;
}
