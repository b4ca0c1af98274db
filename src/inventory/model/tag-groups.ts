/**
 * The names that the group of a tag has in Ansible (`docs/ansible.md`, "The two names of a tag"). The tag `web-eu` has
 * the main name `web_eu`, and by default the second name `web-eu`. To Ansible, they are two groups with the same members.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Inventory, Tag } from './inventory.js';
import { safeName, tagGroup } from './safe-name.js';

/**
 * Maps each second name to the main one. The name of a host is none, because Ansible would put that host's variables
 * on the group. Nor is that of a disabled host, since a pattern for that host would select the whole group.
 */
export const indexSecondNames = /* @__PURE__ */ oncePerObject(
  ({ tags, hosts, allHosts = hosts, ansible }: Inventory): ReadonlyMap<string, string> => {
    const names = new Map<string, string>();
    if (ansible.groupNames !== 'both') return names;
    for (const tag of tags.keys()) if (safeName(tag) !== tag) names.set(tag, safeName(tag));
    if (names.size > 0) for (const { name } of allHosts) names.delete(name);
    return names;
  },
);

/** The groups of a tag, the main one first. */
export function listTagGroups(tag: string, inventory: Inventory): readonly string[] {
  const main = tagGroup(tag, inventory.ansible);
  return indexSecondNames(inventory).has(tag) ? [main, tag] : [main];
}

/** Finds a tag by each name of its group. */
export const indexTagsByGroup = /* @__PURE__ */ oncePerObject(
  (inventory: Inventory): ReadonlyMap<string, Tag> =>
    new Map(
      [...inventory.tags.values()].flatMap((tag) =>
        listTagGroups(tag.name, inventory).map((group) => [group, tag] as const),
      ),
    ),
);

/** All names of any group, the main one first. */
export function listNamesOfGroup(group: string, inventory: Inventory): readonly string[] {
  const tag = indexTagsByGroup(inventory).get(group);
  return tag === undefined ? [group] : listTagGroups(tag.name, inventory);
}
