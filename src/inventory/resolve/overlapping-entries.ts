/**
 * Finds where the `vars` of a definition and of its amendments act on each other. Maps merely merge, so here
 * only the two `workers` overlap:
 *
 *   {nginx: {port: 80, workers: 4}}
 *   {nginx: {workers: 8}}
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Entry, MapNode } from '../../formats/yaml/node.js';
import { plainMap } from './unify.js';

/** The entries at a path that several of the maps set, unless all of them have a plain map there. The entries inside them count too. */
export function findOverlappingEntries(maps: readonly MapNode[]): Entry[] {
  const byKey = groupedBy(
    maps.flatMap(({ entries }) => entries),
    ({ key }) => key,
  );
  return [...byKey.values()].flatMap((entries) => {
    if (entries.length < 2) return [];
    const inner = entries.flatMap(({ value }) => plainMap(value) ?? []);
    return inner.length === entries.length
      ? findOverlappingEntries(inner)
      : entries.flatMap(withInnerEntries);
  });
}

/** An entry, and the entries of its maps at any depth. */
export function withInnerEntries(entry: Entry): Entry[] {
  const { value } = entry;
  return value.kind === 'map' ? [entry, ...value.entries.flatMap(withInnerEntries)] : [entry];
}
