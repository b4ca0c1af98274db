/**
 * Says which tags, services and `vars` maps of a typed inventory can apply to a host from a *host source*: data outside
 * the inventory, such as a table with one row for each host. The rows change over time, so the rules for unused
 * definitions must accept all that a future row could get. If a column can select the tag `db`, for example, then `db`,
 * the tags that it includes, and their services and `vars` count as used, even if no row has `db` today.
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

/** All tags, services and `vars` maps of one inventory that a host from a source can get. */
function listReached({ loaded: { hostSources, workspace, inventory } }: Resolution): Span[] {
  if (hostSources === undefined) return [];
  // The entries of `hosts` that take their hosts from a source, with `each` or `amends`.
  const sourceEntries = workspace.files
    .flatMap((file) => [...file.hosts, ...file.amendments])
    .filter(({ entry }) => entry !== undefined);
  const directTags = [
    // The tags that the data can select.
    ...hostSources.selectableTags.map(({ name }) => name),
    // The tags that choose their hosts by name or by pattern, since a source may bring such a host later.
    ...[...inventory.tags.values()].flatMap(({ name, hosts, patterns }) =>
      hosts?.names.length || patterns ? name : [],
    ),
    // The tags that those entries, or `host_defaults`, give their hosts.
    ...[...sourceEntries, ...workspace.files.flatMap((file) => file.hostDefaults ?? [])].flatMap(
      ({ tags }) => tags.names,
    ),
  ];
  const tagNames = reachableFrom(directTags, (name) =>
    inventory.tags.get(name)?.includes.map((included) => included.name),
  );
  const tags = [...tagNames].flatMap((name) => inventory.tags.get(name) ?? []);
  return [
    ...tags,
    ...tags.flatMap(({ services }) =>
      services.flatMap(({ name }) => inventory.services.get(name) ?? []),
    ),
    ...[...tags.flatMap(listTagEntries), ...sourceEntries].flatMap(({ vars }) => vars ?? []),
    ...inventory.vars,
  ];
}
