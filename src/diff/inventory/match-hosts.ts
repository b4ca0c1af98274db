/** Matches the hosts of both sides by name, and a removed host with an added one by its address. */
import { longestIncreasingSubsequence } from '../../base/data/increasing.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { findRenamed, type Rename } from '../../inventory/resolve/renames.js';
import { listLeftOut } from '../../inventory/model/disabled-hosts.js';
import type { Host } from '../../inventory/model/inventory.js';
import type { Both } from '../model/both.js';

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

export function matchHosts(old: ResolvedInventory, current: ResolvedInventory): HostMatches {
  const before = new Map(old.hosts.map((host) => [host.host.name, host]));
  const after = new Set(current.hosts.map(({ host }) => host.name));
  const oldOnly = old.hosts.filter(({ host }) => !after.has(host.name));
  const newOnly = current.hosts.filter(({ host }) => !before.has(host.name));
  const disabled = { old: indexDisabled(old), new: indexDisabled(current) };
  const gone = oldOnly.filter(({ host }) => !disabled.new.has(host.name));
  const fresh = newOnly.filter(({ host }) => !disabled.old.has(host.name));
  const renamed =
    gone.length === 0 || fresh.length === 0 ? [] : findRenamed(old, current, gone, fresh);
  const olderOf = new Map(renamed.map((rename) => [rename.new, rename.old]));
  const renamedOldHosts = new Set(renamed.map((rename) => rename.old));
  const pairs: HostPair[] = [];
  for (const resolvedHost of current.hosts) {
    const oldHost = before.get(resolvedHost.host.name) ?? olderOf.get(resolvedHost);
    if (oldHost !== undefined) pairs.push({ old: oldHost, new: resolvedHost });
  }
  return {
    pairs,
    added: newOnly.filter((host) => !olderOf.has(host)),
    removed: oldOnly.filter((host) => !renamedOldHosts.has(host)),
    renamed,
    disabled,
  };
}

function indexDisabled({ inventory }: ResolvedInventory): ReadonlyMap<string, Host> {
  return new Map(listLeftOut(inventory).map((host) => [host.name, host]));
}

/** Returns the smallest set of moved hosts that explains the new order. */
export function movedHosts(
  pairs: readonly HostPair[],
  old: ResolvedInventory,
): readonly HostPair[] {
  const oldPositions = new Map(old.hosts.map((host, index) => [host, index]));
  const order = pairs.map((pair) => oldPositions.get(pair.old) ?? 0);
  if (order.every((position, index) => index === 0 || position > (order[index - 1] ?? 0)))
    return [];
  const unmoved = longestIncreasingSubsequence(order);
  return pairs.filter((_, index) => !unmoved.has(index));
}
