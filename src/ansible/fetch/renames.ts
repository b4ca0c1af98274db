/**
 * Finds the renames that show only between two fetches: a new host is the single one that has the old host's name in
 * another domain, or its address. `inventory/hosts/renamed-hosts.ts` knows those that the name alone shows.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Snapshot } from '../../inventory/host-sources/snapshot.js';
import { splitName } from '../../inventory/hosts/renamed-hosts.js';
import type { Host } from '../../inventory/model/inventory.js';
import { findRenamed } from '../../inventory/resolve/renames.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';

export interface HostRename {
  readonly old: Host;
  readonly new: Host;
}

/** `before` and `after` are the inventory with the old and the new records. */
export function listRenames(
  sourceName: string,
  before: ResolvedInventory,
  after: ResolvedInventory,
): readonly HostRename[] {
  const old = before.withDisabled ?? before;
  const current = after.withDisabled ?? after;
  const listOnlyIn = ({ hosts }: ResolvedInventory, other: ResolvedInventory): ResolvedHost[] => {
    const names = new Set(other.hosts.map(({ host }) => host.name));
    return hosts.filter(({ host }) => !names.has(host.name));
  };
  const gone = listOnlyIn(old, current).filter(
    ({ host }) => host.definition.record?.hostSource.name === sourceName,
  );
  if (gone.length === 0) return [];
  const fresh = listOnlyIn(current, old);
  const byAddress = new Map(
    findRenamed(old, current, gone, fresh).map((rename) => [rename.old, rename.new]),
  );
  const labelOf = ({ host }: ResolvedHost): string => splitName(host.name).label;
  const byLabel = groupedBy(fresh, labelOf);
  return gone.flatMap((lost) => {
    const namesakes = byLabel.get(labelOf(lost));
    const successor = byAddress.get(lost) ?? (namesakes?.length === 1 ? namesakes[0] : undefined);
    return successor ? { old: lost.host, new: successor.host } : [];
  });
}

/**
 * What the next snapshot remembers: the renames of hosts that an amendment or the list of a tag names. An earlier
 * rename follows its host to a further name, and ends when the former name is back.
 */
export function rememberRenames(
  earlier: Snapshot['renames'],
  renames: readonly HostRename[],
  { before, after }: Record<'before' | 'after', ResolvedInventory>,
): ReadonlyMap<string, string> {
  const listed = new Set([...(before.inventory.listedHosts?.values() ?? [])].flat());
  const isNamed = ({ name, definition }: Host): boolean =>
    listed.has(name) || definition.amended?.by.some(({ record }) => record === undefined) === true;
  const newNames = new Map(renames.map((rename) => [rename.old.name, rename.new.name]));
  const remembered = new Map<string, string>();
  for (const [former, name] of earlier ?? []) remembered.set(former, newNames.get(name) ?? name);
  for (const rename of renames)
    if (isNamed(rename.old)) remembered.set(rename.old.name, rename.new.name);
  for (const { host } of (after.withDisabled ?? after).hosts) remembered.delete(host.name);
  return remembered;
}
