/** Text edits that preserve the rest of the file: add a definition, change an order. */
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import { endOfLine, lineBreakOf } from '../../base/yaml-tokens/characters.js';
import { textAt, spanOf, type Source, type Span } from '../../base/source/source.js';
import type { Draft, InventoryIndex } from '../session/analysis.js';

export interface Edit {
  readonly span: Span;
  readonly text: string;
}

export interface QuickFix {
  readonly title: string;
  readonly edits: readonly Edit[];
  /** Whether this is the most likely fix. */
  readonly isPreferred: boolean;
}

/** Converts an edit to its file's line endings. */
export function withLineEnds({ span, text }: Edit): Edit {
  return { span, text: text.replace(/\r?\n/g, lineBreakOf(span.source.text)) };
}

/** The file that a new definition belongs in: the first one with that section, or else the entry file. */
export function fileForSection({ drafts }: InventoryIndex, section: string): Draft | undefined {
  return (
    drafts.find(
      ({ kind, root }) => kind !== 'service_file' && findEntry(root, section) !== undefined,
    ) ?? drafts[0]
  );
}

/**
 * Adds entries (`key: value`) to a section, which is created if it is missing. Undefined if the
 * section is not a map.
 */
export function addToSection(
  draft: Draft | undefined,
  section: string,
  entries: readonly string[],
): Edit | undefined {
  if (draft === undefined) return undefined;
  const owner = findEntry(draft.root, section);
  if (owner !== undefined) return appendEntries(owner, entries) ?? addEntries(owner, entries);
  return addSection(
    draft,
    isFlow(draft.root)
      ? `${section}: {${entries.join(', ')}}`
      : [`${section}:`, ...entries].join('\n  '),
  );
}

/** Adds a top-level entry at the end of the file, or at the start if the root is a flow map. */
export function addSection({ root, source }: Draft, entry: string): Edit | undefined {
  if (isFlow(root)) return prependEntries(root, [entry]);
  const { text } = source;
  return insert(source, text.length, `${text === '' || text.endsWith('\n') ? '' : '\n'}${entry}\n`);
}

/** Adds entries at the end of a block map; undefined for any other value. */
function appendEntries(
  { value: map, source, end: keyEnd }: Entry,
  entries: readonly string[],
): Edit | undefined {
  if (map.kind !== 'map' || isFlow(map) || map.start < keyEnd) return undefined;
  const last = map.entries.at(-1);
  if (last === undefined || last.start < map.start) return undefined;
  const end = endOfLine(source.text, map.start + textAt(map).trimEnd().length);
  return insert(source, end, ['', ...entries].join(`\n${indentOf(source, last.start)}`));
}

/** Prepends entries to `owner`'s value. Returns undefined unless the value is a map or is empty. */
export function addEntries(owner: Entry, entries: readonly string[]): Edit | undefined {
  const { value, source } = owner;
  if (value.kind === 'map')
    return value.start < owner.end ? undefined : prependEntries(value, entries);
  if (value.kind !== 'null' || value.start !== value.end || source.text[owner.end] !== ':')
    return undefined;
  const text = /^ *[,}]/.test(source.text.slice(owner.end + 1))
    ? ` {${entries.join(', ')}}`
    : ['', ...entries].join('\n').replaceAll('\n', `\n${indentOf(source, owner.start)}  `);
  return insert(source, owner.end + 1, text);
}

/** Adds entries at the start of a map. Undefined if a merge key comes first. */
export function prependEntries(map: MapNode, entries: readonly string[]): Edit | undefined {
  const {
    source,
    entries: [first],
  } = map;
  if (isFlow(map))
    return insert(source, map.start + 1, entries.join(', ') + (first === undefined ? '' : ', '));
  if (first === undefined || first.start < map.start) return undefined;
  return insert(
    source,
    first.start,
    [...entries, ''].join('\n').replaceAll('\n', `\n${indentOf(source, first.start)}`),
  );
}

function isFlow({ source, start }: MapNode): boolean {
  return source.text[start] === '{';
}

/** Sets or adds a definition's `order`. */
export function setOrder(definition: Entry, order: number): Edit | undefined {
  const currentOrder =
    definition.value.kind === 'map' ? findEntry(definition.value, 'order')?.value : undefined;
  return currentOrder === undefined
    ? addEntries(definition, [`order: ${order}`])
    : { span: spanOf(currentOrder), text: String(order) };
}

/** Finds the entry called `name` in a top-level section. */
export function entryIn(root: MapNode, section: string, name: string): Entry | undefined {
  const map = findEntry(root, section)?.value;
  return map?.kind === 'map' ? findEntry(map, name) : undefined;
}

function insert(source: Source, offset: number, text: string): Edit {
  return { span: { source, start: offset, end: offset }, text };
}

/** Returns the spaces that indent a new line to the column of `offset`. */
export function indentOf({ text }: Source, offset: number): string {
  return ' '.repeat(offset - (text.lastIndexOf('\n', offset - 1) + 1));
}
