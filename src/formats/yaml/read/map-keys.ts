/**
 * Reads map keys, which PyYAML must resolve to strings. An unquoted `<<` is the merge key. A
 * non-string key is reported and replaced by its source text if possible, so that its value is not
 * lost.
 */
import type { Help } from '../../../base/diagnostics/suggestion.js';
import { pushAll } from '../../../base/data/arrays.js';
import { quoteValue } from '../advice.js';
import { buildAlias } from './anchors.js';
import { report, abbreviate, skipBlanks, type Builder } from './builder.js';
import { COLLECTION_STYLE, EVENT_ID, SCALAR_STYLE, type ScalarEvent } from './events.js';
import type { KeyType, Node } from '../node.js';
import { plainType } from './plain-scalars.js';
import { endOfLine } from '../../../base/yaml-tokens/characters.js';
import { buildScalar } from './scalar-nodes.js';
import { tagMeaning } from './tags.js';
import { reportQuestionMark } from './typed-scalars.js';

/**
 * Reads the next key into the builder's `key…` fields. `brace` is the offset of the map's `{`, or
 * -1. Returns true if a second `{` follows immediately, as in an unquoted template; the caller must
 * report that. `buildNode` builds keys that are maps or lists.
 */
export function readKey(
  builder: Builder,
  brace: number,
  buildNode: (builder: Builder) => Node,
): boolean {
  const event = builder.events[builder.eventIndex];
  builder.keyIsMerge = false;
  builder.keyIsFolded = false;
  builder.keyType = undefined;
  switch (event?.type) {
    case EVENT_ID.SCALAR:
      builder.eventIndex++;
      if (
        event.style === SCALAR_STYLE.PLAIN &&
        builder.unfolded &&
        builder.text[event.valueStart] === '*'
      )
        readAliasKey(builder, event.valueStart + 1, event.valueEnd);
      else readScalarKey(builder, event);
      return false;
    case EVENT_ID.ALIAS:
      builder.eventIndex++;
      readAliasKey(builder, event.anchorStart, event.anchorEnd);
      return false;
    case EVENT_ID.MAPPING:
    case EVENT_ID.SEQUENCE:
      return readCollectionKey(builder, brace, buildNode);
    case EVENT_ID.DOCUMENT:
    case EVENT_ID.POP:
    case undefined:
      throw new Error('expected a key in the event stream');
  }
}

function readAliasKey(builder: Builder, anchorStart: number, anchorEnd: number): void {
  const node = buildAlias(builder, { type: EVENT_ID.ALIAS, anchorStart, anchorEnd });
  noteKey(builder, anchorStart - 1, anchorEnd, node);
}

function readScalarKey(builder: Builder, event: ScalarEvent): void {
  if (
    event.tagStart < 0 &&
    event.anchorStart < 0 &&
    event.style === SCALAR_STYLE.PLAIN &&
    event.fast &&
    !builder.unfolded
  ) {
    const text = builder.text.slice(event.valueStart, event.valueEnd);
    const type = plainType(text);
    if (type === 'string' || type === 'merge' || type === 'value') {
      builder.nodes++;
      builder.keyText = text;
      builder.keyStart = event.valueStart;
      builder.keyEnd = event.valueEnd;
      builder.keyIsMerge = type === 'merge';
      builder.end = event.valueEnd;
      if (builder.inFlow && text.startsWith('?'))
        reportQuestionMark(builder, event.valueStart, event.valueEnd);
      return;
    }
  }
  readUncommonKey(builder, event);
}

/**
 * Errors that `buildScalar` wrongly reports for a merge key, because it treats the key as a value.
 */
const valueOnlyCodes = new Set(['syntax/reserved-scalar', 'syntax/tag-mismatch']);

/**
 * Reads a key that is tagged, anchored, quoted or not a string. `<<` and `=` are invalid values but
 * valid keys.
 */
function readUncommonKey(builder: Builder, event: ScalarEvent): void {
  const diagnosticCount = builder.diagnostics.length;
  const meaning =
    event.tagStart < 0
      ? undefined
      : tagMeaning(builder.text.slice(event.tagStart, event.tagEnd), builder.handles);
  builder.indicator = '';
  const node = buildScalar(builder, event);
  builder.keyIsFolded = builder.inFlow && /[\r\n]/.test(builder.text.slice(node.start, node.end));
  const plain = event.tagStart < 0 ? event.style === SCALAR_STYLE.PLAIN : meaning === 'plain';
  const text = node.kind === 'string' ? node.value : undefined;
  const reserved = plain && (text === '<<' || text === '=');
  if (reserved || meaning === 'merge') {
    const keyErrors = builder.diagnostics
      .splice(diagnosticCount)
      .filter((error) => !valueOnlyCodes.has(error.code));
    pushAll(builder.diagnostics, keyErrors);
    builder.keyText = text ?? '';
    builder.keyStart = node.start;
    builder.keyEnd = node.end;
    builder.keyIsMerge = text === '<<' || meaning === 'merge';
    return;
  }
  noteKey(builder, node.start, node.end, node);
}

/**
 * Reports a block map key that follows another value on the same line, as in `- "a"b: 1`. js-yaml
 * would add such a key to an outer map.
 */
function checkKeyStart(builder: Builder): void {
  const { text, keyStart: start, keyEnd: end } = builder;
  let previous = start - 1;
  while (text[previous] === ' ') previous--;
  if (start < end && `"']}`.includes(text[previous] ?? ' '))
    report(
      builder,
      'syntax/invalid',
      { start, end },
      { message: 'unexpected text after a value', help: 'quote the whole value if it is text' },
    );
}

/**
 * Reports layouts that js-yaml accepts but PyYAML rejects: a multi-line key (usually after a
 * missing comma), a value with no colon before it, and a map that starts on the same line as its
 * key. Called between a key and its value.
 */
export function checkKeyLayout(builder: Builder, isBlock: boolean): void {
  const { text, end } = builder;
  const value = builder.events[builder.eventIndex];
  if (isBlock) checkKeyStart(builder);
  if (
    builder.keyIsFolded &&
    text.charAt(skipBlanks(text, end)) === ':' &&
    !isExplicit(text, builder.keyStart)
  ) {
    report(
      builder,
      'syntax/invalid',
      { start: builder.keyStart, end: builder.keyEnd },
      {
        message: 'a key in brackets spans several lines',
        help: 'is a comma missing before it?',
      },
    );
    return;
  }
  if (value === undefined || (value.type === EVENT_ID.SCALAR && value.valueStart < 0)) return;
  if (
    text.charAt(end) !== ':' &&
    end > builder.keyStart &&
    text.charAt(skipBlanks(text, end)) !== ':'
  ) {
    report(
      builder,
      'syntax/invalid',
      { start: builder.keyStart, end: builder.keyEnd },
      { message: 'missing colon after this key', help: 'put `:` between the key and its value' },
    );
  } else if (isBlock && value.type === EVENT_ID.MAPPING && value.style === COLLECTION_STYLE.BLOCK) {
    if (endOfLine(text, end) < value.start) return;
    report(
      builder,
      'syntax/invalid',
      { start: value.start, end: endOfLine(text, value.start) },
      {
        message: 'a map starts on the same line as its key',
        help: 'put the map on the next line and indent it, or quote the value if it is text',
      },
    );
  }
}

/** Whether a `?` precedes the key, ignoring the key's tag and anchor. */
function isExplicit(text: string, start: number): boolean {
  return /\?\s+(?:[!&]\S*\s+)*$/.test(text.slice(Math.max(0, start - 200), start));
}

/** The only strings that count as another type are dates. */
const keyTypes: Partial<Record<Node['kind'], KeyType>> = {
  int: 'int',
  float: 'float',
  bool: 'bool',
  null: 'null',
  string: 'date',
};

/** Records `node` as the current key, and reports it if it is not a string. */
function noteKey(builder: Builder, start: number, end: number, node: Node): void {
  builder.keyStart = start;
  builder.keyEnd = end;
  if ((node.kind === 'string' && !builder.dates.has(node)) || node.kind === 'unsafe') {
    builder.keyText = node.value;
    return;
  }
  const text = builder.text.slice(node.start, node.end);
  if (builder.isLenient && node.kind !== 'map' && node.kind !== 'list') {
    // As in JSON, `yes` becomes `true` and `0x10` becomes `16`.
    const value = 'value' in node && node.kind !== 'float' ? String(node.value) : text;
    builder.keyText = node.kind === 'null' ? 'null' : value;
    builder.keyType = keyTypes[node.kind];
    return;
  }
  builder.keyText = text === '' ? undefined : text;
  if (builder.reported.has(node)) return;
  report(
    builder,
    'syntax/key-not-string',
    { start, end },
    {
      message: describe(node, abbreviate(builder.text.slice(start, end))),
      help: text === '' ? 'write a key before the colon' : adviceFor(node, text),
    },
  );
}

function adviceFor(node: Node, text: string): Help {
  switch (node.kind) {
    case 'map':
    case 'list':
      return 'write a string as the key';
    case 'vault':
    case 'unset':
    case 'unsafe':
    case 'unknown':
      return 'remove the tag';
    case 'int':
    case 'float':
      return quoteValue(text, {
        isCertain: true,
        suffix: ', and apply `| string` to a number that looks it up',
      });
    case 'bool':
    case 'null':
    case 'string':
      return quoteValue(text, { isCertain: true });
  }
}

function describe(node: Node, keyText: string): string {
  switch (node.kind) {
    case 'int':
    case 'float':
      return `the key \`${keyText}\` is a number to Ansible, but keys must be strings`;
    case 'bool':
      return `the key \`${keyText}\` is ${String(node.value)} to Ansible, but keys must be strings`;
    case 'null':
      return keyText === ''
        ? 'a key is empty'
        : `the key \`${keyText}\` is null to Ansible, but keys must be strings`;
    case 'string':
      return `the key \`${keyText}\` is a date to Ansible, but keys must be strings`;
    case 'map':
      return 'expected a string as the key, got a map';
    case 'list':
      return 'expected a string as the key, got a list';
    case 'vault':
    case 'unset':
    case 'unsafe':
    case 'unknown':
      return 'a key has a tag that is only valid on values';
  }
}

function readCollectionKey(
  builder: Builder,
  brace: number,
  buildNode: (builder: Builder) => Node,
): boolean {
  const event = builder.events[builder.eventIndex];
  const diagnosticCount = builder.diagnostics.length;
  const node = buildNode(builder);
  builder.diagnostics.length = diagnosticCount;
  const isTemplate = brace >= 0 && event?.type === EVENT_ID.MAPPING && event.start === brace + 1;
  builder.keyText = undefined;
  builder.keyStart = node.start;
  builder.keyEnd = node.end;
  if (!isTemplate) noteKey(builder, node.start, node.end, node);
  builder.keyText = undefined;
  return isTemplate;
}
