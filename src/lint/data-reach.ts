/**
 * Decides which definitions of a typed inventory can apply to a host that comes from a host source, such as a row of a
 * table. The rows change over time, so a tag, service or `vars` map counts as used if any future row could get it.
 */
import { oncePerObject } from '../base/data/memo.js';
import type { Resolution } from '../inventory/pipeline.js';
import type { Span } from '../base/source/source.js';
import { type Linted, inAnyInventory } from './linted.js';
import { listTagEntries } from '../inventory/model/tag-entries.js';
import { reachableFrom } from '../base/data/reachable.js';

const reachTestOf = /* @__PURE__ */ oncePerObject((linted: Linted) =>
  inAnyInventory(linted, listReached),
);

/** Whether a host from a host source can get this tag, service or `vars` map, in this or a neighbouring inventory. */
export function isReachedByData(linted: Linted, definition: Span): boolean {
  return reachTestOf(linted)(definition);
}

function listReached({ loaded: { hostSources, workspace, inventory } }: Resolution): Span[] {
  if (hostSources === undefined) return [];
  // The entries of `hosts` that take their hosts from a source, with `each` or `amends`.
  const entries = workspace.files
    .flatMap((file) => [...file.hosts, ...file.amendments])
    .filter(({ entry }) => entry !== undefined);
  const directTags = [
    ...hostSources.selectableTags.map(({ name }) => name),
    // A source may bring back a listed host that it lacks today, or bring one that a pattern matches.
    ...[...inventory.tags.values()].flatMap(({ name, hosts, patterns }) =>
      hosts?.names.length || patterns ? name : [],
    ),
    ...[...entries, ...workspace.files.flatMap((file) => file.hostDefaults ?? [])].flatMap(
      ({ tags }) => tags.names,
    ),
  ];
  const names = reachableFrom(directTags, (name) =>
    inventory.tags.get(name)?.includes.map((included) => included.name),
  );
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
