/**
 * What the records of host sources can use. Today's records are only one answer of many, so a
 * definition counts as used if any record could use it.
 */
import { oncePerObject } from '../base/data/memo.js';
import type { Resolution } from '../inventory/pipeline.js';
import type { Span } from '../base/source/source.js';
import type { Linted } from './linted.js';
import { listTagEntries } from '../inventory/model/tag-entries.js';

const findReached = /* @__PURE__ */ oncePerObject(
  ({ resolution, neighbours, locationKey }: Linted): ReadonlySet<string> =>
    new Set([resolution, ...neighbours.resolutions].flatMap(listReached).map(locationKey)),
);

/** Whether a host from a record can get this tag, service or `vars` map, here or in a neighbour. */
export function isReachedByData(linted: Linted, definition: Span): boolean {
  return findReached(linted).has(linted.locationKey(definition));
}

function listReached({ loaded: { hostSources, workspace, inventory } }: Resolution): Span[] {
  if (hostSources === undefined) return [];
  const entries = workspace.files
    .flatMap((file) => [...file.hosts, ...file.amendments])
    .filter(({ entry }) => entry !== undefined);
  const names = new Set([
    ...hostSources.selectableTags.map(({ name }) => name),
    // A source may bring back a listed host that it lacks today, or bring one that a pattern matches.
    ...[...inventory.tags.values()].flatMap(({ name, hosts, patterns }) =>
      hosts?.names.length || patterns ? name : [],
    ),
    ...[...entries, ...workspace.files.flatMap((file) => file.hostDefaults ?? [])].flatMap(
      ({ tags }) => tags.names,
    ),
  ]);
  for (const name of names)
    for (const included of inventory.tags.get(name)?.includes ?? []) names.add(included.name);
  const tags = [...names].flatMap((name) => inventory.tags.get(name) ?? []);
  return [
    ...tags,
    ...tags.flatMap(({ services }) =>
      services.flatMap(({ name }) => inventory.services.get(name) ?? []),
    ),
    ...[...tags.flatMap(listTagEntries), ...entries].flatMap(({ vars }) => vars ?? []),
    ...inventory.vars,
  ];
}
