/**
 * Checks whether layers still merge to the same value, with the same key order, after some of their
 * entries are removed. Uses the merge of `inventory/resolve/`.
 */
import { tracedValue, traceEntries } from '../inventory/resolve/trace.js';
import type { Entry, MapNode, Node } from '../formats/yaml/node.js';
import type { Rank } from './trace-values.js';
import { isSameInOrder } from '../inventory/resolve/key-order.js';

export function isSameWithout(ranks: readonly Rank[], removed: ReadonlySet<Entry>): boolean {
  if (!ranks.some((rank) => rank.some((entry) => containsAny(entry, removed)))) return true;
  const remaining = ranks
    .map((rank) =>
      rank.filter((entry) => !removed.has(entry)).map((entry) => pruned(entry, removed)),
    )
    .filter((rank) => rank.length > 0);
  return isSameInOrder(mergedOf(ranks), mergedOf(remaining));
}

function containsAny(entry: Entry, removed: ReadonlySet<Entry>): boolean {
  return (
    removed.has(entry) ||
    (entry.value.kind === 'map' && entry.value.entries.some((entry) => containsAny(entry, removed)))
  );
}

/** Returns a copy of an entry without the nested entries that are in `removed`. */
export function pruned(entry: Entry, removed: ReadonlySet<Entry>): Entry {
  const { value } = entry;
  if (value.kind !== 'map' || !containsAny(entry, removed)) return entry;
  const entries = value.entries
    .filter((entry) => !removed.has(entry))
    .map((entry) => pruned(entry, removed));
  return { ...entry, value: { ...value, entries } satisfies MapNode };
}

/** Merges values, given in ascending precedence, as `inventory/resolve/` does for a host. */
export function mergedOf(ranks: readonly Rank[]): Node | undefined {
  return tracedValue(traceEntries(ranks));
}
