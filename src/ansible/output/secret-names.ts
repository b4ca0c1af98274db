/**
 * Adds `inventory_secret_variables`, the names of a host's variables that hold a secret as plain text. Ansible cannot see
 * that a value of ours comes from a file of git-crypt, so this is how the role that applies services learns it.
 * Loads late: only inventories with such files need it.
 */
import { byCodePoint } from '../../base/data/order.js';
import { holdsUnencrypted } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { listDefaults } from '../../inventory/resolve/defaults.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';

export function withSecretNames(resolved: ResolvedInventory): ResolvedInventory {
  const hosts = resolved.hosts.map((host) => {
    const span = spanOf(host.host.definition.name);
    const items = listSecretNames(host, resolved.inventory).map((value): Node => ({
      kind: 'string',
      value,
      ...span,
    }));
    if (items.length === 0) return host;
    const value: Node = { kind: 'list', items, ...span };
    const composed = [...host.composed, { name: 'inventory_secret_variables', value }];
    return { ...host, composed: composed.sort((a, b) => byCodePoint(a.name, b.name)) };
  });
  return { ...resolved, hosts };
}

function listSecretNames(host: ResolvedHost, inventory: Inventory): readonly string[] {
  const defaults = listDefaults(inventory, host)
    .flatMap(({ vars }) => vars.entries)
    .map(({ key, value }) => [variableName(key, inventory.ansible), value] as const);
  const values = new Map([...defaults, ...valuesByAnsibleName(host, inventory.ansible)]);
  return [...values]
    .flatMap(([name, value]) => (holdsUnencrypted(value) ? name : []))
    .sort(byCodePoint);
}
