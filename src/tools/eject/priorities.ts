/**
 * Turns the `order` of tags into `ansible_group_priority`. Ansible ranks groups by depth, then by
 * priority, and then by name. So a group needs a priority only if it must beat one of the same depth
 * whose name sorts after its own. Where the depths differ, no priority helps.
 */
import { rankGroups, type GroupLinks } from '../../ansible/vars-files/precedence.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { TypedGroup, TypedValues } from './typed-values.js';

const defaultPriority = 1;

/** Returns the groups, with a priority on those that need one. */
export function addPriorities(
  groups: readonly GroupLinks[],
  typed: TypedValues,
): readonly GroupLinks[] {
  const rivals = findRivals(groups, typed);
  const priorities = new Map<string, number>();
  // `typed.groups` is sorted by order, so each rival has its priority already.
  for (const [name, { tag }] of typed.groups) {
    let needed = defaultPriority;
    for (const rival of rivals.get(name) ?? []) {
      const step = byCodePoint(name, rival) > 0 ? 0 : 1;
      needed = Math.max(needed, (priorities.get(rival) ?? defaultPriority) + step);
    }
    if (needed > defaultPriority) priorities.set(name, Math.max(needed, tag?.order ?? 0));
  }
  return groups.map((group) => ({ ...group, priority: priorities.get(group.name) }));
}

/** Maps each group to those of its depth and of a lower order with which it shares a host and a variable. */
function findRivals(
  groups: readonly GroupLinks[],
  typed: TypedValues,
): ReadonlyMap<string, ReadonlySet<string>> {
  const groupsOf = rankGroups(groups);
  const rivals = new Map<string, Set<string>>();
  for (const ranked of new Set(typed.hosts.map(({ host }) => groupsOf(host.name))))
    for (const peers of groupedBy(ranked, ({ depth }) => depth).values())
      for (const { name: higher } of peers)
        for (const { name: lower } of peers)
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
