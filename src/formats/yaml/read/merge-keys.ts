/**
 * Expands merge keys (`<<`) as Ansible does. Merged entries come first, and a list of maps is
 * applied in reverse. Each key keeps its first position and its last value, so earlier maps in the
 * list override later ones, and the map's own keys override them all. A second `<<` in one map is
 * an error in our format; in Ansible it overrides the first.
 */
import type { Span } from '../../../base/source/source.js';
import { report, type Builder } from './builder.js';
import type { Entry, Node } from '../node.js';

/** A `<<` entry: the key's span, the value and the value's source text. */
export interface Merge extends Span {
  readonly value: Node;
  readonly valueText: string;
}

/** The entries of a map with `merges` expanded into them. Reports what cannot be merged. */
export function mergedEntries(
  builder: Builder,
  merges: readonly Merge[],
  ownEntries: readonly Entry[],
): readonly Entry[] {
  const sources = merges.map((merge) => mergeSources(builder, merge.value));
  const [first, ...otherMerges] = merges;
  if (first !== undefined && otherMerges.length > 0 && !builder.isLenient)
    reportRepeatedMerge(builder, first, otherMerges);
  const entries: Entry[] = [];
  const indexByKey = new Map<string, number>();
  for (const source of [...sources.flatMap((maps) => maps.toReversed()), ownEntries]) {
    for (const entry of source) {
      const index = indexByKey.get(entry.key);
      if (index === undefined) indexByKey.set(entry.key, entries.push(entry) - 1);
      else entries[index] = entry;
    }
  }
  if (first !== undefined && otherMerges.length === 0) {
    const { source, start, end } = first;
    builder.merges.push({ source, start, end, sources: sources.flat(), own: ownEntries, entries });
  }
  return entries;
}

/** Reports each repeated `<<`, and suggests a single list that gives the same values in Ansible. */
function reportRepeatedMerge(builder: Builder, first: Merge, otherMerges: readonly Merge[]): void {
  const maps = [first, ...otherMerges].toReversed().map(({ valueText }) => mapsIn(valueText));
  const list = maps.every((texts) => texts !== undefined) ? new Set(maps.flat()) : undefined;
  const help =
    list === undefined
      ? 'use one `<<` with a list of maps; to keep the same values, start with the maps of the last `<<`'
      : `use one \`<<\` with a list, in reverse order so that the same values win: \`<<: [${[...list].join(', ')}]\``;
  const { source, start, end } = first;
  const related = [{ span: { source, start, end }, message: '`<<` is first set here' }];
  for (const merge of otherMerges)
    report(
      builder,
      'syntax/duplicate-key',
      { start: merge.start, end: merge.end },
      { message: '`<<` is set twice in one map', related, help },
    );
}

/** Longer values are not quoted in a message. */
const maxQuotedLength = 60;

/** Returns the source text of the merged maps, if they are aliases or fit on one short line. */
function mapsIn(valueText: string): readonly string[] | undefined {
  const alias = /\*[^\s,[\]{}]+/g;
  if (/^[\s,[\]-]*$/.test(valueText.replace(alias, ''))) return valueText.match(alias) ?? [];
  if (valueText.length > maxQuotedLength || /[\r\n]/.test(valueText)) return undefined;
  const inner = /^\[\s*(.+?)[\s,]*\]$/.exec(valueText)?.[1];
  return inner === undefined && !valueText.startsWith('{') ? undefined : [inner ?? valueText];
}

/** The maps that a merge key names, in source order. */
function mergeSources(builder: Builder, value: Node): (readonly Entry[])[] {
  if (value.kind === 'map') return [value.entries];
  if (value.kind !== 'list') {
    reportNoMap(builder, value, 'a map or a list of maps');
    return [];
  }
  const sources: (readonly Entry[])[] = [];
  for (const item of value.items) {
    if (item.kind === 'map') sources.push(item.entries);
    else reportNoMap(builder, item, 'a list that contains only maps');
  }
  return sources;
}

function reportNoMap(builder: Builder, value: Node, expected: string): void {
  if (builder.reported.has(value)) return;
  report(
    builder,
    'syntax/merge-not-map',
    { start: value.start, end: value.end },
    {
      message: `the merge key \`<<\` expects ${expected}`,
      help: 'merge a map, usually an alias such as `*base`',
    },
  );
}
