/**
 * Matches the hosts of both sides by name. A removed and an added host with the same address count as one renamed host.
 */
import { longestIncreasingSubsequence } from '../../base/data/increasing.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { findRenamed, type Rename } from '../../inventory/resolve/renames.js';
import { listLeftOut } from '../../inventory/model/disabled-hosts.js';
import type { Host } from '../../inventory/model/inventory.js';
import { type Both, mapBoth } from '../model/both.js';
import { indexByName } from './pair-lists.js';

/** A host on both sides. The names differ if it was renamed. */
export interface HostPair {
  readonly old: ResolvedHost;
  readonly new: ResolvedHost;
}

export interface HostMatches {
  /** In the order of the newer side. */
  readonly pairs: readonly HostPair[];
  readonly added: readonly ResolvedHost[];
  readonly removed: readonly ResolvedHost[];
  readonly renamed: readonly Rename[];
  /** The hosts that each side disables, by name. Such a host is added or removed, but never renamed. */
  readonly disabled: Both<ReadonlyMap<string, Host>>;
}

export function matchHosts(sides: Both<ResolvedInventory>): HostMatches {
  const { old, new: current } = sides;
  const before = new Map(old.hosts.map((resolved) => [resolved.host.name, resolved]));
  const after = new Set(current.hosts.map(({ host }) => host.name));
  const oldOnly = old.hosts.filter(({ host }) => !after.has(host.name));
  const newOnly = current.hosts.filter(({ host }) => !before.has(host.name));
  const disabled = mapBoth(sides, ({ inventory }) => indexByName(listLeftOut(inventory)));
  const removedCandidates = oldOnly.filter(({ host }) => !disabled.new.has(host.name));
  const addedCandidates = newOnly.filter(({ host }) => !disabled.old.has(host.name));
  const renamed =
    removedCandidates.length === 0 || addedCandidates.length === 0
      ? []
      : findRenamed(old, current, removedCandidates, addedCandidates);
  const oldHostOf = new Map(renamed.map((rename) => [rename.new, rename.old]));
  const renamedOldHosts = new Set(oldHostOf.values());
  const pairs: HostPair[] = [];
  for (const newHost of current.hosts) {
    const oldHost = before.get(newHost.host.name) ?? oldHostOf.get(newHost);
    if (oldHost !== undefined) pairs.push({ old: oldHost, new: newHost });
  }
  return {
    pairs,
    added: newOnly.filter((host) => !oldHostOf.has(host)),
    removed: oldOnly.filter((host) => !renamedOldHosts.has(host)),
    renamed,
    disabled,
  };
}

/** Returns the smallest set of moved hosts that explains the new order. */
export function movedHosts(
  pairs: readonly HostPair[],
  old: ResolvedInventory,
): readonly HostPair[] {
  const oldPositions = new Map(old.hosts.map((host, index) => [host, index]));
  const order = pairs.map((pair) => oldPositions.get(pair.old) ?? 0);
  // Usually no host has moved.
  if (order.every((position, index) => index === 0 || position > (order[index - 1] ?? 0)))
    return [];
  const unmoved = longestIncreasingSubsequence(order);
  return pairs.filter((_, index) => !unmoved.has(index));
}
