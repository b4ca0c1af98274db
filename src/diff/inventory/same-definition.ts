/**
 * Ignores generated service definition names when comparing expression results. Such a name changes
 * whenever the definition does, and that change is already reported for the service.
 */
import { definitionVariable } from '../../inventory/model/definition-variable.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Side } from '../model/model.js';
import { differences, type Difference } from '../../inventory/resolve/node-differences.js';
import { mapParts } from '../../formats/yaml/walk.js';

/** Returns a function that checks whether two values differ only in generated definition names. */
export function definitionComparer(old: Side, current: Side): (difference: Difference) => boolean {
  let renamed: ReadonlyMap<string, string> | undefined;
  return ({ old: before, new: after }) => {
    if (before === undefined || after === undefined) return false;
    renamed ??= renamedDefinitions(old, current);
    return renamed.size > 0 && differences(withNames(before, renamed), after).length === 0;
  };
}

/** Old name → new name, for services with the same name and different definitions. */
function renamedDefinitions(old: Side, current: Side): ReadonlyMap<string, string> {
  const [before, after] = [old.resolved.inventory, current.resolved.inventory];
  const renamed = new Map<string, string>();
  for (const service of before.services.values()) {
    const newService = after.services.get(service.name);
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
