/** Reads and checks the entries of `host_sources`. Reads no record. */
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import { pushAll } from '../../base/data/arrays.js';
import type { HostSource, SourceField } from '../model/host-source.js';
import type { FileDefinitions } from '../model/inventory.js';
import { checkLocal } from '../model/local-path.js';
import { childMap, entriesOf, itemsOf, nonEmptyTextAt, textAt, textOf } from '../model/read.js';
import { validateShape } from '../schema/validate.js';
import { isEncoding } from '../../base/source/code-pages.js';
import { spanOf, type Span, type Spanned } from '../../base/source/source.js';
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import { nanosecondsOf } from '../../base/text/duration.js';
import { isHttpUrl } from '../../base/text/http-url.js';
import type { TypeScope } from '../types/parse-text.js';
import { isRefinement, parseDeclaredType, parseType } from '../types/parse.js';
import { typeText, type Type } from '../types/type.js';
import { alternativesOf } from './field-values.js';
import { parseKeyPath } from './key-path.js';
import { checkRecordExpression } from './record-expressions.js';
import type { Separators } from './split-cell.js';

/** The sources by name. One whose declaration has an error is undefined. */
export type DeclaredSources = ReadonlyMap<string, HostSource | undefined>;

/** Pairs of options of which a type of source needs exactly one. */
const alternatives: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
  csv: [['file', 'command']],
  json: [['file', 'command']],
  terraform: [
    ['file', 'command'],
    ['resource', 'output'],
  ],
};

const defaults = { minRecords: 1, maxLossPercent: 30, timeoutMilliseconds: 300_000 };
const maxTimeoutMilliseconds = 24 * 3_600_000;

export function declareSources(
  files: readonly FileDefinitions[],
  types: TypeScope,
): Outcome<DeclaredSources> {
  const sources = new Map<string, HostSource | undefined>();
  const diagnostics: Diagnostic[] = [];
  const taken = new Map<string, { readonly span: Span; readonly kind: string }>(
    files.flatMap((file) => file.upstreams).map((span) => [span.name, { span, kind: 'upstream' }]),
  );
  for (const entry of files.flatMap((file) => file.hostSources)) {
    const before = taken.get(entry.key);
    if (before === undefined) {
      const declared = declareSource(entry, types);
      pushAll(diagnostics, declared.diagnostics);
      sources.set(entry.key, declared.value);
      taken.set(entry.key, { span: entry, kind: 'host source' });
      continue;
    }
    if (!sources.has(entry.key)) sources.set(entry.key, undefined);
    const message =
      before.kind === 'upstream'
        ? `the host source \`${entry.key}\` has the name of an upstream`
        : `the host source \`${entry.key}\` is defined twice`;
    diagnostics.push(
      diagnostic('check/duplicate-definition', entry, message, {
        related: [{ span: before.span, message: `the ${before.kind} is defined here` }],
      }),
    );
  }
  return { value: sources, diagnostics };
}

function declareSource(entry: Entry, types: TypeScope): Outcome<HostSource | undefined> {
  const { key: name, value: options } = entry;
  if (options.kind !== 'map' || !fitsSchema(entry)) return { value: undefined, diagnostics: [] };
  const type = textAt(options, 'type')?.value ?? '';
  const file = nonEmptyTextAt(options, 'file');
  const [where, records] = [textAt(options, 'where'), textAt(options, 'records')];
  const fields = entriesOf(options, 'fields').map((field) =>
    declareField(field, types, type === 'csv'),
  );
  const timeout = readTimeout(textAt(options, 'timeout'));
  const directFile = type === 'csv' || type === 'json' ? file : undefined;
  const maxAge = readMaxAge(textAt(options, 'max_age'), directFile !== undefined);
  const guards = readGuards(childMap(options, 'expect'), maxAge.value !== undefined);
  const diagnostics = [
    ...(alternatives[type] ?? []).flatMap((pair) => checkOneOf(entry, options, pair)),
    ...[file, nonEmptyTextAt(options, 'inventory')].flatMap((path) =>
      path ? checkLocal(path) : [],
    ),
    ...[where, records].flatMap(checkExpression),
    ...fields.flatMap((field) => field.diagnostics),
    ...checkUrl(textAt(options, 'url')),
    ...checkEncoding(textAt(options, 'encoding')),
    ...timeout.diagnostics,
    ...maxAge.diagnostics,
    ...guards.diagnostics,
    ...(directFile === undefined ? [] : warnOfLossLimit(options, directFile.value)),
  ];
  if (hasErrors(diagnostics)) return { value: undefined, diagnostics };
  const value: HostSource = {
    ...spanOf(entry),
    name,
    type,
    options,
    directFile,
    words: [
      ...itemsOf(options, 'command').map(textOf),
      textAt(options, 'inventory')?.value,
    ].flatMap(
      (text) => text?.match(/[^\s=;&|'"()]+/g)?.concat(text.replace(/^-[\w-]+=/, '')) ?? [],
    ),
    where,
    fields: fields.map((field) => field.value),
    skipsInvalid: textAt(options, 'invalid')?.value === 'skip',
    timeoutMilliseconds: timeout.value,
    maxAgeMilliseconds: maxAge.value,
    ...guards.value,
  };
  return { value, diagnostics };
}

/** Errors against the schema were reported when the file was loaded. */
function fitsSchema(entry: Entry): boolean {
  const span = spanOf(entry);
  const section: MapNode = { kind: 'map', entries: [entry], ...span };
  const entries = [{ key: 'host_sources', value: section, ...span }];
  return validateShape({ kind: 'map', entries, ...span }, 'included_file').length === 0;
}

function checkEncoding(encoding: Spanned<string> | undefined): Diagnostic[] {
  if (encoding === undefined || isEncoding(encoding.value)) return [];
  return [
    diagnostic('source/declaration', encoding.span, `unknown encoding \`${encoding.value}\``, {
      help: 'use a name of the WHATWG Encoding Standard, such as `windows-1252`, `iso-8859-2`, `macintosh`, `shift_jis` or `gbk`',
    }),
  ];
}

function checkOneOf(entry: Entry, options: MapNode, pair: readonly [string, string]): Diagnostic[] {
  const [first, second] = pair.flatMap((key) => findEntry(options, key) ?? []);
  if (first !== undefined && second === undefined) return [];
  const problem = second === undefined ? 'needs' : 'can only have one of';
  const choice = `\`${pair[0]}\` ${second === undefined ? 'or' : 'and'} \`${pair[1]}\``;
  return [
    diagnostic(
      'source/declaration',
      second ?? entry,
      `the source \`${entry.key}\` ${problem} ${choice}`,
    ),
  ];
}

function declareField(entry: Entry, types: TypeScope, isTable: boolean): Outcome<SourceField> {
  const { key: name, value } = entry;
  const map = value.kind === 'map' ? value : undefined;
  const fromNode = map && findEntry(map, 'from')?.value;
  const from = textAt(map, 'from');
  const parsed =
    map !== undefined && (isRefinement(map) || fromNode !== undefined)
      ? parseDeclaredType(map, types, ['from', 'separator'])
      : parseType(value, types);
  // In an object type, `separator` is the name of a field.
  const separator = map && isRefinement(map) ? findEntry(map, 'separator') : undefined;
  const separators = separator && readSeparators(separator, parsed.value, isTable);
  const diagnostics = [
    ...parsed.diagnostics.map((fault) =>
      fault.span.start === fault.span.end ? { ...fault, span: spanOf(entry) } : fault,
    ),
    ...checkExpression(from),
    ...(separators?.diagnostics ?? []),
  ];
  if (fromNode !== undefined && from === undefined)
    diagnostics.push(
      diagnostic('source/declaration', fromNode, '`from`: expected an expression', {
        help: 'put it in quotes',
      }),
    );
  if (map !== undefined && fromNode !== undefined && !isRefinement(map))
    diagnostics.push(
      diagnostic('source/declaration', entry, `the field \`${name}\` has no type`, {
        help: 'add one, such as `type: string`',
      }),
    );
  return {
    value: { ...spanOf(entry), name, type: parsed.value, from, separators: separators?.value },
    diagnostics,
  };
}

function readSeparators(entry: Entry, type: Type, isTable: boolean): Outcome<Separators> {
  const refuse = (span: Span, message: string, help: string): Outcome<Separators> => ({
    value: [],
    diagnostics: [diagnostic('source/declaration', span, message, { help })],
  });
  if (!isTable)
    return refuse(
      entry,
      '`separator` applies only to the cells of a CSV source',
      'split the text in `from`, as in `roles.split(",")`',
    );
  if (!alternativesOf(type).some(({ kind }) => kind === 'list' || kind === 'unknown-type'))
    return refuse(
      entry,
      `\`separator\` applies only to a list, not to \`${typeText(type)}\``,
      'remove it, or use a type such as `list<string>`',
    );
  const { value } = entry;
  const texts = (value.kind === 'list' ? value.items : [value]).map((item) => textOf(item) ?? '');
  // A longer text is ambiguous: `", "` could also mean a comma or a space.
  if (texts.length === 0 || !texts.every((text) => /^[^\p{L}\p{N}]$/u.test(text)))
    return refuse(
      entry,
      '`separator`: expected one character that is no letter or digit, or a list of them',
      'write it in quotes, as in `","` or `[",", ";"]`; the spaces around an item are always removed',
    );
  return { value: [...new Set(texts)], diagnostics: [] };
}

/** A plain path needs no Jinja engine. */
function checkExpression(text: Spanned<string> | undefined): readonly Diagnostic[] {
  return text === undefined || parseKeyPath(text.value) !== undefined
    ? []
    : checkRecordExpression(text);
}

function readTimeout(text: Spanned<string> | undefined): Outcome<number> {
  if (text === undefined) return { value: defaults.timeoutMilliseconds, diagnostics: [] };
  const value = Number((nanosecondsOf(text.value) ?? 0n) / 1_000_000n);
  const message = '`timeout`: expected a duration between `1ms` and `24h`, such as `30s` or `5m`';
  const isValid = value > 0 && value <= maxTimeoutMilliseconds;
  return {
    value,
    diagnostics: isValid ? [] : [diagnostic('source/declaration', text.span, message)],
  };
}

function readMaxAge(
  text: Spanned<string> | undefined,
  isDirect: boolean,
): Outcome<number | undefined> {
  if (text === undefined) return { value: undefined, diagnostics: [] };
  const value = Number(nanosecondsOf(text.value) ?? -1n) / 1e6;
  const message = isDirect
    ? '`max_age` has no effect, because every command reads this `file` directly'
    : '`max_age`: expected a duration, such as `0s`, `5m` or `12h`';
  const isValid = value >= 0 && !isDirect;
  return {
    value,
    diagnostics: isValid ? [] : [diagnostic('source/declaration', text.span, message)],
  };
}

function warnOfLossLimit(options: MapNode, file: string): Diagnostic[] {
  const limit = textAt(childMap(options, 'expect'), 'max_loss');
  const message =
    '`max_loss` has no effect: this `file` is read directly, so there is no snapshot to compare it with';
  const help = `use \`expect.min\` instead, or replace \`file\` by \`command: [cat, ${JSON.stringify(file)}]\` and run \`refresh\``;
  return limit === undefined ? [] : [diagnostic('source/no-effect', limit.span, message, { help })];
}

function checkUrl(url: Spanned<string> | undefined): Diagnostic[] {
  if (url === undefined || (isHttpUrl(url.value) && !/[?#]|\/\/[^/]*@/.test(url.value))) return [];
  const message = '`url`: expected an HTTPS or HTTP address without a login or a query';
  const help = 'such as `https://netbox.example.com`; a query belongs in `filter`';
  return [diagnostic('source/declaration', url.span, message, { help })];
}

/** A live fleet may shrink at any time, so it has no default limit on losses. */
function readGuards(
  expect: MapNode | undefined,
  isLive: boolean,
): Outcome<Pick<HostSource, 'minRecords' | 'maxLossPercent'>> {
  const min = expect && findEntry(expect, 'min')?.value;
  const minRecords = min?.kind === 'int' ? Number(min.value) : defaults.minRecords;
  const loss = textAt(expect, 'max_loss');
  const usualPercent = isLive ? 100 : defaults.maxLossPercent;
  const maxLossPercent =
    loss === undefined ? usualPercent : Number(/^(\d+(?:\.\d+)?) ?%$/.exec(loss.value)?.[1]);
  const message = '`max_loss`: expected a percentage from `0%` to `100%`';
  return {
    value: { minRecords, maxLossPercent },
    diagnostics:
      loss === undefined || maxLossPercent <= 100
        ? []
        : [diagnostic('source/declaration', loss.span, message)],
  };
}
