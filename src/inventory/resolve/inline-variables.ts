/** The variables that Ansible receives on `all`, on `ungrouped` and on the groups of tags. */
import { byCodePoint } from '../../base/data/order.js';
import type { Node } from '../../formats/yaml/node.js';
import { variableName } from '../model/safe-name.js';
import { listNamesOfGroup } from '../model/tag-groups.js';
import { listAllDefaults } from './defaults.js';
import { findGroupVariables } from './group-variables.js';
import type { ResolvedInventory } from './resolved-host.js';

/** Group → its variables. */
export type GroupVariables = ReadonlyMap<string, ReadonlyMap<string, Node>>;

/**
 * Group → its variables, sorted by their names in Ansible. These are its `defaults`, and with `group_variables` its
 * `vars`, which replace those of the same name. Groups without any are omitted.
 */
export function findInlineVariables(resolved: ResolvedInventory): GroupVariables {
  const { inventory } = resolved;
  const { ansible } = inventory;
  const groups = new Map(ansible.groupVariables && findGroupVariables(resolved));
  for (const { group, vars } of listAllDefaults(inventory)) {
    const defaults = vars.entries.map(
      ({ key, value }) => [variableName(key, ansible), value] as const,
    );
    const values = new Map([...defaults, ...(groups.get(group.name) ?? [])]);
    if (values.size === 0) continue;
    const sorted = new Map([...values].sort(([left], [right]) => byCodePoint(left, right)));
    for (const name of listNamesOfGroup(group.name, inventory)) groups.set(name, sorted);
  }
  return groups;
}

/**
 * Those that the plugin lets reach the hosts of another typed inventory. These are the `defaults`, and also the `vars` of
 * an inventory without hosts, which can only be meant for the hosts of others.
 */
export function findCrossingVariables(resolved: ResolvedInventory): GroupVariables {
  const { hasHostEntries, ansible } = resolved.inventory;
  const groups = findInlineVariables(resolved);
  if (!ansible.groupVariables || !hasHostEntries) return groups;
  const copies = findGroupVariables(resolved);
  return new Map(
    [...groups].map(([group, values]) => [
      group,
      new Map([...values].filter(([name]) => copies.get(group)?.has(name) !== true)),
    ]),
  );
}
