/**
 * Turns the `order` of tags into `ansible_group_priority`. Ansible ranks groups by depth, then by
 * priority, and then by name. So a group needs a priority only if it must beat one of the same depth
 * whose name sorts after its own. Where the depths differ, no priority helps.
 *
 * A declared `priority` ranks the copied files of `group_vars`. It stays, and so do the groups that it
 * ranks against, which are those of its depth with a common host. Groups whose `defaults` compete keep their ranks too.
 */
import { rankGroups, type GroupLinks } from '../../inventory/vars-files/group-ranks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { TypedGroup, TypedValues } from './typed-values.js';

const defaultPriority = 1;

/** Returns the groups, with a priority on those that declare or need one. */
export function addPriorities(
  groups: readonly GroupLinks[],
  typed: TypedValues,
): readonly GroupLinks[] {
  const peerLists = listPeers(groups, typed);
  const rivals = findRivals(peerLists, typed);
  const declared = new Set(
    groups.flatMap(({ name, priority }) => (priority === undefined ? [] : name)),
  );
  const fixed = new Set(
    peerLists
      .filter(
        (peers) => peers.some((name) => declared.has(name)) || haveRivalDefaults(peers, typed),
      )
      .flat(),
  );
  const priorities = new Map<string, number>();
  // `typed.groups` is sorted by order, so each rival has its priority already.
  for (const [name, { tag }] of typed.groups) {
    if (fixed.has(name)) continue;
    let needed = defaultPriority;
    for (const rival of rivals.get(name) ?? []) {
      const step = byCodePoint(name, rival) > 0 ? 0 : 1;
      needed = Math.max(needed, (priorities.get(rival) ?? defaultPriority) + step);
    }
    if (needed > defaultPriority) priorities.set(name, Math.max(needed, tag?.order ?? 0));
  }
  return groups.map((group) => ({
    ...group,
    priority: group.priority ?? priorities.get(group.sameAs ?? group.name),
  }));
}

/** The second name of a tag gets the priority of the main one, which ranks above it. */
function haveRivalDefaults(peers: readonly string[], { defaults }: TypedValues): boolean {
  const maps = new Set(peers.flatMap((name) => defaults.get(name) ?? []));
  const names = [...maps].flatMap((map) => [...map.keys()]);
  return new Set(names).size < names.length;
}

/** Each list has the names of the groups of one depth that some host is in. */
function listPeers(
  groups: readonly GroupLinks[],
  typed: TypedValues,
): readonly (readonly string[])[] {
  const groupsOf = rankGroups(groups);
  return [...new Set(typed.hosts.map(({ host }) => groupsOf(host.name)))]
    .flatMap((ranked) => [...groupedBy(ranked, ({ depth }) => depth).values()])
    .map((peers) => peers.map(({ name }) => name));
}

/** Maps each group to those of its depth and of a lower order with which it shares a host and a variable. */
function findRivals(
  peerLists: readonly (readonly string[])[],
  typed: TypedValues,
): ReadonlyMap<string, ReadonlySet<string>> {
  const rivals = new Map<string, Set<string>>();
  for (const peers of peerLists)
    for (const higher of peers)
      for (const lower of peers)
        if (overrides(typed.groups.get(higher), typed.groups.get(lower)))
          memo(rivals, higher, () => new Set()).add(lower);
  return rivals;
}

function overrides(higher: TypedGroup | undefined, lower: TypedGroup | undefined): boolean {
  if (higher?.tag === undefined || lower?.tag === undefined) return false;
  if (higher.tag.order <= lower.tag.order) return false;
  return [...higher.settings].some(([name, { value, written, jump }]) => {
    const other = lower.settings.get(name);
    if (other === undefined || (written ?? jump) === undefined) return false;
    return value === undefined || other.value === undefined || !identical(value, other.value);
  });
}
