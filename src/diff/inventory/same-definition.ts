/**
 * The definition of a service reaches Ansible in a variable with a generated name, which changes whenever the
 * definition does. The result of an expression may contain that name. Such a difference is ignored, because the change
 * of the service is reported itself.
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
  const renamed = once(() => renamedDefinitions(sides));
  return ({ old, new: current }) => {
    if (old === undefined || current === undefined || renamed().size === 0) return false;
    return differences(withNames(old, renamed()), current).length === 0;
  };
}

/** Maps the old generated name to the new one, for each service whose definition has changed. */
function renamedDefinitions(sides: Both<Side>): ReadonlyMap<string, string> {
  const renamed = new Map<string, string>();
  for (const service of sides.old.resolved.inventory.services.values()) {
    const newService = sides.new.resolved.inventory.services.get(service.name);
    if (newService === undefined) continue;
    const [oldName, newName] = [definitionVariable(service), definitionVariable(newService)];
    if (oldName !== newName) renamed.set(oldName, newName);
  }
  return renamed;
}

/** The value with old names replaced by new ones. */
function withNames(node: Node, names: ReadonlyMap<string, string>): Node {
  if (isSensitive(node)) return node;
  if (node.kind === 'string') return { ...node, value: names.get(node.value) ?? node.value };
  return mapParts(node, (part) => withNames(part, names));
}
