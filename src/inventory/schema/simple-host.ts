/**
 * A fast path for the usual host: a name, tags, variables and a simple transport. Such
 * hosts skip both the conversion to plain data and the validator. `test/inventory/schema/validate.test.ts`
 * checks that this never accepts a host that the schema rejects.
 */
import { findEntry, type ListNode, type MapNode, type Node } from '../../formats/yaml/node.js';

/** True for a host that certainly fits the schema. */
export function isSimpleHost(node: Node): boolean {
  if (node.kind !== 'map') return false;
  let hasName = false;
  for (const { key, value } of node.entries) {
    switch (key) {
      case 'name':
        if (!isText(value)) return false;
        hasName = true;
        break;
      case 'tags':
        if (value.kind !== 'list' || !holdsStrings(value)) return false;
        break;
      case 'vars':
        if (value.kind !== 'map') return false;
        break;
      case 'transport':
        if (value.kind !== 'map' || !isSimpleTransport(value)) return false;
        break;
      case 'amends':
        if (value.kind !== 'bool') return false;
        break;
      default:
        return false;
    }
  }
  return hasName;
}

function holdsStrings(list: ListNode): boolean {
  for (const item of list.items) if (item.kind !== 'string') return false;
  return true;
}

function isSimpleTransport(map: MapNode): boolean {
  const type = findEntry(map, 'type')?.value;
  if (type === undefined)
    return map.entries.length > 0 && map.entries.every(({ key, value }) => isSshField(key, value));
  if (type.kind !== 'string') return false;
  if (type.value === 'local') return map.entries.length === 1;
  if (type.value !== 'ssh') return false;
  for (const { key, value } of map.entries)
    if (key !== 'type' && !isSshField(key, value)) return false;
  return true;
}

function isSshField(key: string, value: Node): boolean {
  if (key === 'port') return value.kind === 'int' && value.value >= 1 && value.value <= 65535;
  return (
    (key === 'host' || key === 'user' || key === 'identity_file' || key === 'proxy_jump') &&
    isText(value)
  );
}

function isText(node: Node): boolean {
  return node.kind === 'string' && node.value !== '';
}
