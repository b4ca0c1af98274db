/**
 * Checks whether a variable keeps its merged value, with the same key order, after some of its entries are removed:
 *
 *     db: {port: 5432}              # set for all hosts
 *     db: {port: 5432, user: ann}   # set for this host, where `port` can be removed
 *
 * The entries come as a list of ranks, lowest precedence first. A `Rank` has the entries of equal precedence.
 */
import { tracedValue, traceEntries } from '../inventory/resolve/trace.js';
import type { Entry, Node } from '../formats/yaml/node.js';
import type { Rank } from './trace-values.js';
import { isSameInOrder } from '../inventory/resolve/key-order.js';
import { entriesOf } from '../formats/yaml/look-up.js';

export function isSameWithout(ranks: readonly Rank[], removed: ReadonlySet<Entry>): boolean {
  if (!ranks.some((rank) => rank.some((entry) => containsAny(entry, removed)))) return true;
  const remaining = ranks
    .map((rank) => withoutRemoved(rank, removed))
    .filter((rank) => rank.length > 0);
  return isSameInOrder(mergedOf(ranks), mergedOf(remaining));
}

/** Whether the entry, or one that is nested in it, is among `entries`. */
export function containsAny(entry: Entry, entries: ReadonlySet<Entry>): boolean {
  return entries.has(entry) || entriesOf(entry.value).some((child) => containsAny(child, entries));
}

/** Returns a copy of an entry without the nested entries that are in `removed`. */
export function pruned(entry: Entry, removed: ReadonlySet<Entry>): Entry {
  const { value } = entry;
  if (value.kind !== 'map' || !containsAny(entry, removed)) return entry;
  return { ...entry, value: { ...value, entries: withoutRemoved(value.entries, removed) } };
}

function withoutRemoved(entries: readonly Entry[], removed: ReadonlySet<Entry>): Entry[] {
  return entries.filter((entry) => !removed.has(entry)).map((entry) => pruned(entry, removed));
}

/** Merges the entries of one variable, as `inventory/resolve/` does for a host. */
export function mergedOf(ranks: readonly Rank[]): Node | undefined {
  return tracedValue(traceEntries(ranks));
}
