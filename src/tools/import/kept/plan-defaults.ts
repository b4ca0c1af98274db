/**
 * Plans an import that keeps the variables files. Ansible gets back what it has read: the inline values of groups as
 * `defaults`, their priorities, and the inline values of hosts. Every rival therefore ranks as before, whether it is a
 * file, another source or a group that a play fills.
 */
import { noVariables, type AnsibleInventory } from '../../../ansible/ask/ansible-document.js';
import { buildGroupTree, directGroups, priorityName } from '../group-tree.js';
import {
  orderHosts,
  orderTags,
  type Plan,
  type PlannedTag,
  type PlannedVariable,
} from '../plan.js';

/** `inventory` has only what the sources set inline. */
export function planDefaults(inventory: AnsibleInventory): Plan {
  const tree = buildGroupTree(inventory);
  const defaultsOf = (group: string): readonly PlannedVariable[] =>
    [...(inventory.groupVars.get(group) ?? noVariables)]
      .filter(([name]) => name !== priorityName)
      .map(([name, value]) => ({ name, value }));
  const tags = tree.groups.slice(1).map(({ name, parents }): PlannedTag => {
    const priority = inventory.groupVars.get(name)?.get(priorityName);
    return {
      name,
      order: 0,
      ...(priority?.kind === 'int' ? { priority: Number(priority.value) } : {}),
      hosts: inventory.groups.get(name)?.hosts ?? [],
      includes: parents,
      vars: defaultsOf(name),
    };
  });
  const ungrouped = {
    name: 'ungrouped',
    order: 0,
    hosts: [],
    includes: [],
    vars: defaultsOf('ungrouped'),
  };
  const direct = directGroups(inventory);
  return {
    groupKey: 'defaults',
    vars: defaultsOf('all'),
    tags: [...orderTags(inventory, tags), ...(ungrouped.vars.length === 0 ? [] : [ungrouped])],
    hosts: orderHosts(inventory).map((host) => ({
      name: host,
      tags: direct.get(host) ?? [],
      effective: undefined,
      vars: [...(inventory.hostVars.get(host) ?? noVariables)].map(([name, value]) => ({
        name,
        value,
      })),
    })),
    tree,
    moved: [],
    raisedTags: [],
    contests: [],
    retained: new Map(),
    winning: new Map(),
  };
}
