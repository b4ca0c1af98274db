/**
 * Recognises a changed value that only reflects a changed service of a typed inventory, and so need not be reported
 * again. The definition of a service reaches Ansible in a variable whose name ends with a hash of that definition. If
 * the service is edited, a value that holds this name changes too, as from `…_1f3a9c02` to `…_77b0e4d1`.
 */
import { definitionVariable } from '../../inventory/model/definition-variable.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Side } from '../model/model.js';
import { differences, type Difference } from '../../inventory/resolve/node-differences.js';
import { mapParts } from '../../formats/yaml/walk.js';
import type { Both } from '../model/both.js';
import { once } from '../../base/data/memo.js';

/** Returns a function that checks whether two values differ only in these generated names. */
export function definitionComparer(sides: Both<Side>): (difference: Difference) => boolean {
  const newNames = once(() => renamedDefinitions(sides));
  return ({ old, new: current }) => {
    if (old === undefined || current === undefined || newNames().size === 0) return false;
    return differences(withNames(old, newNames()), current).length === 0;
  };
}

/** Maps the old generated name to the new one, for each service whose definition has changed. */
function renamedDefinitions(sides: Both<Side>): ReadonlyMap<string, string> {
  const newNames = new Map<string, string>();
  for (const service of sides.old.resolved.inventory.services.values()) {
    const newService = sides.new.resolved.inventory.services.get(service.name);
    if (newService === undefined) continue;
    const [oldName, newName] = [definitionVariable(service), definitionVariable(newService)];
    if (oldName !== newName) newNames.set(oldName, newName);
  }
  return newNames;
}

/** The value with old names replaced by new ones. */
function withNames(node: Node, names: ReadonlyMap<string, string>): Node {
  if (isSensitive(node)) return node;
  if (node.kind === 'string') return { ...node, value: names.get(node.value) ?? node.value };
  return mapParts(node, (part) => withNames(part, names));
}
