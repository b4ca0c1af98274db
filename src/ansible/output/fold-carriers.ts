/**
 * Ansible spends time on every host that a group lists. If a large carrier has exactly the hosts of
 * a few smaller ones, it is cheaper to repeat its values in those and leave it out.
 */

/** A carrier group that has no name yet. */
export interface DraftCarrier {
  /** Host indexes, in file order. */
  readonly members: readonly number[];
  /** The printed variables, in any order. */
  readonly entries: readonly string[];
  /** The length of the entries on one line. */
  readonly length: number;
}

/** Ansible reads at least this many characters in the time that it adds a host to a group. */
const charactersPerMember = 12;

/**
 * Folds carriers into the smallest carriers of their hosts where that saves time. Every host keeps
 * the same entries. Takes time proportional to the number of members.
 */
export function foldCarriers(
  carriers: readonly DraftCarrier[],
  hostCount: number,
): readonly Omit<DraftCarrier, 'length'>[] {
  const smallestOfHost = new Array<DraftCarrier | undefined>(hostCount).fill(undefined);
  const bySize = carriers.toSorted((left, right) => left.members.length - right.members.length);
  for (const carrier of bySize)
    for (const host of carrier.members) smallestOfHost[host] ??= carrier;
  const entryLists = new Map(carriers.map((carrier) => [carrier, [carrier.entries]]));
  for (const carrier of carriers) {
    const parts = partsOf(carrier, smallestOfHost);
    if (parts === undefined) continue;
    for (const part of parts) entryLists.get(part)?.push(carrier.entries);
    entryLists.delete(carrier);
  }
  return [...entryLists].map(([{ members }, lists]) => ({ members, entries: lists.flat() }));
}

/** Finds smaller carriers that partition the hosts of this one, unless there are too many. */
function partsOf(
  carrier: DraftCarrier,
  smallestOfHost: readonly (DraftCarrier | undefined)[],
): ReadonlySet<DraftCarrier> | undefined {
  const maxParts = (carrier.members.length * charactersPerMember) / carrier.length;
  const parts = new Set<DraftCarrier>();
  for (const host of carrier.members) {
    const part = smallestOfHost[host] ?? carrier;
    if (part === carrier || parts.add(part).size > maxParts) return undefined;
  }
  // The parts cover the carrier, so equal totals rule out both overlaps and other hosts.
  const total = [...parts].reduce((sum, { members }) => sum + members.length, 0);
  return total === carrier.members.length ? parts : undefined;
}
