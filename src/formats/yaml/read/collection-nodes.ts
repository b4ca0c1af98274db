/**
 * Builds map and list nodes from events, checking keys and expanding merge keys. Recursion is
 * bounded by the format's depth limit. A duplicate key keeps its first value, or in a lenient build
 * its last.
 */
import { quoteValue } from '../advice.js';
import { buildAlias, maxDepth, openAnchor, reportTooDeep } from './anchors.js';
import {
  report,
  abbreviate,
  skipBlanks,
  placeholderNode,
  releaseEvents,
  tagSpan,
  type Builder,
} from './builder.js';
import {
  COLLECTION_STYLE,
  EVENT_ID,
  type Event,
  type MappingEvent,
  type SequenceEvent,
} from './events.js';
import { checkKeyLayout, readKey } from './map-keys.js';
import { withMarker } from '../markers.js';
import { mergedEntries, type Merge } from './merge-keys.js';
import { withKeyType, type Entry, type Node } from '../node.js';
import { buildScalar } from './scalar-nodes.js';
import { asPythonValue } from './python-tags.js';
import { fullTag, tagMeaning, tagMismatch, unknownTag } from './tags.js';
import { unsafeValue } from './unsafe-values.js';
import { trimmed } from '../../../base/data/arrays.js';
import { spanOf } from '../../../base/source/source.js';

/** Larger maps use a hash table to detect duplicate keys. */
const maxScannedKeys = 12;

/** Builds the next node, including its children. */
export function buildNode(builder: Builder): Node {
  releaseEvents(builder);
  const event = builder.events[builder.eventIndex++];
  switch (event?.type) {
    case EVENT_ID.SCALAR:
      return buildScalar(builder, event);
    case EVENT_ID.ALIAS:
      return buildAlias(builder, event);
    case EVENT_ID.MAPPING:
    case EVENT_ID.SEQUENCE:
      return buildCollection(builder, event);
    case EVENT_ID.DOCUMENT:
    case EVENT_ID.POP:
    case undefined:
      throw new Error('expected a node in the event stream');
  }
}

function buildCollection(builder: Builder, event: MappingEvent | SequenceEvent): Node {
  if (builder.depth >= maxDepth) return skipCollection(builder, event);
  const before = builder.nodes++;
  builder.depth++;
  const wasInFlow = builder.inFlow;
  builder.inFlow = event.style === COLLECTION_STYLE.FLOW;
  const anchor = event.anchorStart < 0 ? undefined : openAnchor(builder, event);
  const textBefore = builder.repeatedText;
  const untagged =
    event.type === EVENT_ID.MAPPING ? buildMap(builder, event) : buildList(builder, event);
  const node = event.tagStart < 0 ? untagged : tagged(builder, event, untagged);
  builder.depth--;
  builder.inFlow = wasInFlow;
  builder.height++;
  if (anchor !== undefined) {
    anchor.node = node;
    anchor.nodes = builder.nodes - before;
    anchor.height = builder.height;
    anchor.repeatedText = builder.repeatedText - textBefore;
  }
  return node;
}

function buildList(builder: Builder, event: SequenceEvent): Node {
  const flow = event.style === COLLECTION_STYLE.FLOW;
  builder.end = flow ? event.start + 1 : event.start;
  const items: Node[] = [];
  let height = 0;
  while (!atPop(builder)) {
    builder.indicator = '-';
    items.push(buildNode(builder));
    if (builder.height > height) height = builder.height;
  }
  builder.eventIndex++;
  builder.height = height;
  if (flow) builder.end = closingBracket(builder);
  return {
    source: builder.source,
    start: event.start,
    end: builder.end,
    kind: 'list',
    items: trimmed(items),
    marker: undefined,
  };
}

function buildMap(builder: Builder, event: MappingEvent): Node {
  const { source } = builder;
  const braces = hasBraces(builder, event);
  builder.end = braces ? event.start + 1 : event.start;
  const entries: Entry[] = [];
  let table: Map<string, number> | undefined;
  const merges: Merge[] = [];
  let start = braces ? event.start : -1;
  let template = false;
  let height = 0;
  while (!atPop(builder)) {
    template = readKey(builder, braces ? event.start : -1, buildNode) || template;
    const { keyText: key, keyType, keyStart, keyEnd, keyIsMerge } = builder;
    if (start < 0) start = keyStart;
    builder.indicator = ':';
    checkKeyLayout(builder, event.style === COLLECTION_STYLE.BLOCK);
    const isAlias = builder.events[builder.eventIndex]?.type === EVENT_ID.ALIAS;
    const value = keyIsMerge ? buildMerged(builder) : buildNode(builder);
    if (builder.height > height) height = builder.height;
    if (keyIsMerge) {
      const valueText = lastValueText(builder, isAlias, value);
      merges.push({ source, start: keyStart, end: keyEnd, value, valueText });
      continue;
    }
    if (key === undefined) continue;
    const index = indexOfKey(entries, table, key);
    const first = index < 0 ? undefined : entries[index];
    const entry = withKeyType({ source, start: keyStart, end: keyEnd, key, value }, keyType);
    if (first !== undefined) {
      if (builder.isLenient) entries[index] = entry;
      else reportDuplicate(builder, first, keyStart, keyEnd);
      continue;
    }
    entries.push(entry);
    if (table !== undefined) table.set(key, entries.length - 1);
    else if (entries.length === maxScannedKeys)
      table = new Map(entries.map((entry, at) => [entry.key, at]));
  }
  builder.eventIndex++;
  builder.height = height;
  if (braces) builder.end = closingBracket(builder);
  if (template) return templateText(builder, event.start, builder.end);
  const allEntries =
    merges.length === 0 ? trimmed(entries) : mergedEntries(builder, merges, entries);
  return {
    source,
    start: Math.max(start, 0),
    end: builder.end,
    kind: 'map',
    entries: allEntries,
    marker: undefined,
  };
}

/**
 * Returns the source text of the value just read. For an alias, that is `*name` rather than the
 * anchored value.
 */
function lastValueText({ text, end }: Builder, isAlias: boolean, value: Node): string {
  return text.slice(isAlias ? text.lastIndexOf('*', end - 1) : value.start, end);
}

/**
 * Builds a merge key's value. Its entries join the enclosing map, so it does not count as a nesting
 * level.
 */
function buildMerged(builder: Builder): Node {
  builder.depth--;
  const value = buildNode(builder);
  builder.depth++;
  builder.height = Math.max(0, builder.height - (value.kind === 'list' ? 2 : 1));
  return value;
}

function indexOfKey(
  entries: readonly Entry[],
  table: ReadonlyMap<string, number> | undefined,
  key: string,
): number {
  if (table !== undefined) return table.get(key) ?? -1;
  for (let index = 0; index < entries.length; index++)
    if (entries[index]?.key === key) return index;
  return -1;
}

function atPop(builder: Builder): boolean {
  const type = builder.events[builder.eventIndex]?.type;
  return type === EVENT_ID.POP || type === undefined;
}

/** False for block maps and for the implicit map in `[a: 1]`. */
function hasBraces(builder: Builder, event: MappingEvent): boolean {
  if (event.style !== COLLECTION_STYLE.FLOW || builder.text.charAt(event.start) !== '{')
    return false;
  const first = builder.events[builder.eventIndex];
  return first?.type !== EVENT_ID.MAPPING || first.start !== event.start;
}

/** Returns the offset after a flow collection's closing bracket. Call it after the last child. */
function closingBracket(builder: Builder): number {
  let offset = builder.end;
  for (;;) {
    offset = skipBlanks(builder.text, offset);
    const character = builder.text.charAt(offset);
    if (character === ']' || character === '}') return offset + 1;
    if (character !== ',' && character !== ':' && character !== '?') return offset;
    offset++;
  }
}

/** Reports an unquoted `{{ x }}` as a single error, and recovers by treating it as a string. */
function templateText(builder: Builder, start: number, end: number): Node {
  const { source } = builder;
  const value = builder.text.slice(start, end);
  report(
    builder,
    'syntax/key-not-string',
    { start, end },
    {
      message: `YAML reads \`${abbreviate(value)}\` as a nested map, not as a template`,
      help: quoteValue(value, { isCertain: true }),
    },
  );
  const node: Node = { source, start, end, kind: 'string', value };
  builder.reported.add(node);
  return node;
}

function reportDuplicate(builder: Builder, first: Entry, start: number, end: number): void {
  const key = abbreviate(first.key);
  report(
    builder,
    'syntax/duplicate-key',
    { start, end },
    {
      message: `the key \`${key}\` is set twice in one map`,
      related: [
        {
          span: spanOf(first),
          message: `\`${key}\` is first set here`,
        },
      ],
      help: 'keep one of them',
    },
  );
}

function tagged(builder: Builder, event: MappingEvent | SequenceEvent, node: Node): Node {
  const raw = builder.text.slice(event.tagStart, event.tagEnd);
  const meaning = tagMeaning(raw, builder.handles, builder.isLenient);
  if (meaning === undefined) {
    const value = builder.isLenient
      ? asPythonValue(node, fullTag(raw, builder.handles))
      : undefined;
    if (value !== undefined) return value;
    builder.diagnostics.push(unknownTag(tagSpan(builder, event)));
    return node;
  }
  if (builder.reported.has(node)) return node;
  if (meaning === 'plain') return node;
  if (meaning === 'unsafe') return unsafeValue(builder, node);
  if (meaning === (node.kind === 'map' ? 'map' : 'seq')) return node;
  const marked = withMarker(node, meaning);
  if (marked !== undefined || meaning === 'unset') builder.usesMarkers = true;
  if (marked !== undefined) return marked;
  builder.diagnostics.push(
    tagMismatch(tagSpan(builder, event), meaning, node.kind === 'map' ? 'a map' : 'a list'),
  );
  return node;
}

/**
 * Skips a collection that is nested too deeply. Its anchors are still registered, to avoid errors
 * on their aliases.
 */
function skipCollection(builder: Builder, event: MappingEvent | SequenceEvent): Node {
  reportTooDeep(builder, event.start, event.start + 1);
  const node = placeholderNode(builder, event.start, event.start + 1);
  builder.end = event.start + 1;
  builder.height = 0;
  let open = 1;
  for (let nextEvent: Event | undefined; open > 0;) {
    nextEvent = builder.events[builder.eventIndex++];
    if (nextEvent === undefined) break;
    if (nextEvent.type === EVENT_ID.POP) open--;
    else if (nextEvent.type === EVENT_ID.MAPPING || nextEvent.type === EVENT_ID.SEQUENCE) open++;
    if ('tagStart' in nextEvent && nextEvent.anchorStart >= 0)
      openAnchor(builder, nextEvent).node = node;
  }
  return node;
}
