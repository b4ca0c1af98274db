/**
 * Finds hosts that lack a variable layer because of an error in the host, in one of its tags, or in
 * a section that all hosts share. Variables missing on such a host are a consequence of that error,
 * so they are not reported.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Host, Tag } from '../model/inventory.js';
import { sections } from '../schema/sections.js';
import { entriesOf } from '../model/read.js';
import { findEntry, type Document, type Entry, type MapNode } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { countBefore } from '../../base/data/arrays.js';

/** Whether any layer of a host with these tags could not be built. */
export type LacksLayer = (host: Host, tags: readonly Tag[]) => boolean;

/** Tag fields that do not affect variables. */
const harmlessTagFields: ReadonlySet<string> = new Set([
  'order',
  'priority',
  'services',
  'description',
]);

/** Whether a section is known to contain no variable layer. */
function isWithoutLayers(key: string): boolean {
  return sections.has(key) && sections.get(key)?.affectsLayers !== true;
}

/**
 * Builds the predicate from the errors reported in `documents`. `complete` is false if a document
 * is missing.
 */
export function layersLackedBy(
  documents: readonly Document[],
  diagnostics: readonly Diagnostic[],
  complete: boolean,
): LacksLayer {
  if (!complete) return () => true;
  const offsets = errorOffsets(diagnostics);
  if (offsets.size === 0) return () => false;
  const brokenTags = new Set<string>();
  /** The positions of the names of broken hosts. All hosts of a range share one position. */
  const brokenHosts = new Set<string>();
  for (const { source, root } of documents) {
    const errors = offsets.get(source.path);
    if (errors === undefined) continue;
    if (root?.kind !== 'map') return () => true;
    let shared = countWithin(errors, 0, Infinity);
    for (const section of root.entries) {
      if (section.key === 'hosts' || section.key === 'tags') {
        shared -= countIn(errors, section);
        if (section.key === 'hosts') findBrokenHosts(section, errors, source.path, brokenHosts);
        else findBrokenTags(section, errors, brokenTags);
      } else if (isWithoutLayers(section.key)) shared -= countIn(errors, section);
    }
    if (shared > 0 || hasBrokenPattern(root, errors)) return () => true;
  }
  return ({ definition: { name } }, tags) =>
    brokenHosts.has(positionKey(name.source.path, name.start)) ||
    tags.some((tag) => brokenTags.has(tag.name));
}

/** The offsets of all errors in each file, ascending. */
function errorOffsets(diagnostics: readonly Diagnostic[]): ReadonlyMap<string, readonly number[]> {
  const offsets = new Map<string, number[]>();
  for (const { severity, span } of diagnostics) {
    if (severity !== 'error') continue;
    memo(offsets, span.source.path, () => []).push(span.start);
  }
  for (const fileOffsets of offsets.values()) fileOffsets.sort((a, b) => a - b);
  return offsets;
}

function findBrokenHosts(
  { value }: Entry,
  errors: readonly number[],
  path: string,
  broken: Set<string>,
): void {
  if (value.kind !== 'list') return;
  for (const item of value.items) {
    if (item.kind !== 'map' || countWithin(errors, item.start, item.end) === 0) continue;
    const name = item.entries.find((entry) => entry.key === 'name');
    if (name !== undefined) broken.add(positionKey(path, name.value.start));
  }
}

function findBrokenTags({ value }: Entry, errors: readonly number[], broken: Set<string>): void {
  if (value.kind !== 'map') return;
  for (const tag of value.entries) {
    const harmless =
      tag.value.kind === 'map'
        ? sum(harmlessFieldsOf(tag.value), (field) => countIn(errors, field))
        : 0;
    if (countIn(errors, tag) > harmless) broken.add(tag.key);
  }
}

/** Any host may lack a tag whose `match` has an error. */
function hasBrokenPattern(root: MapNode, errors: readonly number[]): boolean {
  return entriesOf(root, 'tags').some(({ value }) => {
    const match = value.kind === 'map' ? findEntry(value, 'match') : undefined;
    return match !== undefined && countIn(errors, match) > 0;
  });
}

function harmlessFieldsOf({ entries }: MapNode): readonly Entry[] {
  return entries.filter((entry) => harmlessTagFields.has(entry.key));
}

function sum(entries: readonly Entry[], count: (entry: Entry) => number): number {
  return entries.reduce((total, entry) => total + count(entry), 0);
}

/** Counts the errors in an entry's key or value. */
function countIn(errors: readonly number[], { start, end, value }: Entry): number {
  return countWithin(errors, start, Math.max(end, value.end));
}

/** Counts the sorted offsets between `start` and `end`, inclusive. */
function countWithin(offsets: readonly number[], start: number, end: number): number {
  return countBefore(offsets, (at) => at <= end) - countBefore(offsets, (at) => at < start);
}

function positionKey(path: string, start: number): string {
  return `${start} ${path}`;
}
