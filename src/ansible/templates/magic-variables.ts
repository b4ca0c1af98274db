/** The variables that Ansible derives from the inventory: the host's name, its file, and groups. */
import { dirname } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { shortName } from '../../inventory/resolve/host-scope.js';
import type { ReadInventory } from '../output/read-back.js';
import type { TemplateInventory } from './template-inventory.js';

/** The value of a variable that describes one host; undefined for other names. */
export function findMagicValue(
  inventory: TemplateInventory,
  host: string,
  name: string,
): string | readonly string[] | undefined {
  switch (name) {
    case 'inventory_hostname':
      return host;
    case 'inventory_hostname_short':
      return shortName(host);
    case 'inventory_file':
      return commonValue(inventory.files);
    case 'inventory_dir':
      return commonValue(inventory.files.map((file) => dirname(file)));
    case 'playbook_dir':
      return inventory.playbookDir;
    case 'group_names':
      return groupsByHost(inventory.read()).get(host) ?? [];
    default:
      return undefined;
  }
}

/** With several files, it is not known which of them first defines a host. */
function commonValue([first, ...others]: readonly string[]): string | undefined {
  return others.every((other) => other === first) ? first : undefined;
}

/** The groups of each host except `all`, sorted by code point. */
export const groupsByHost = /* @__PURE__ */ oncePerObject(
  (read: ReadInventory): ReadonlyMap<string, readonly string[]> => {
    const groups = new Map<string, string[]>();
    for (const group of [...read.groups.keys()].filter((name) => name !== 'all').sort(byCodePoint))
      for (const host of read.membersOf(group)) memo(groups, host, () => []).push(group);
    return groups;
  },
);

/**
 * Whether Ansible always lists the hosts of a group in the same order. It does not if two groups
 * on one level below it have children, because it keeps each level in a Python set.
 */
export function hasFixedOrder({ groups }: ReadInventory, group: string): boolean {
  const seen = new Set([group]);
  const listUnseen = (name: string): readonly string[] =>
    groups.get(name)?.children.filter((child) => !seen.has(child)) ?? [];
  for (let level = [group]; level.length > 0;) {
    const [children = [], ...others] = level.map(listUnseen).filter(({ length }) => length > 0);
    if (others.length > 0) return false;
    for (const child of children) seen.add(child);
    level = [...children];
  }
  return true;
}
