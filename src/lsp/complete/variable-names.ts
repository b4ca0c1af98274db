/** Collects the keys and string values found in inventory, tag and host variables. */
import type { ValueKeys } from '../../formats/jinja/scan-jinja.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { hideSecrets } from '../language/hide-secrets.js';
import type { InventoryIndex } from '../session/analysis.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import { variableLayers } from '../../inventory/model/variable-layers.js';

/** Each layer's value at a path. Sensitive values are omitted, since even their keys are secret. */
function assignedValues({ definitions }: InventoryIndex, keys: ValueKeys): readonly Node[] {
  const layers = variableLayers(definitions);
  return keys.reduce<readonly Node[]>(
    (nodes, key) =>
      nodes
        .flatMap((node) => (key === null ? itemsOf(node) : (nodeAt(node, key) ?? [])))
        .filter((node) => !isSensitive(node)),
    layers,
  );
}

/** The maximum number of keys, strings or paths offered. */
const maxNames = 1000;
const keysByInventory = new WeakMap<InventoryIndex, Map<string, readonly string[]>>();

/** The distinct keys below a path. */
export function assignedKeys(names: InventoryIndex, keys: ValueKeys): readonly string[] {
  const keysByPath = keysByInventory.get(names) ?? new Map<string, readonly string[]>();
  const path = JSON.stringify(keys);
  const childKeys =
    keysByPath.get(path) ??
    distinct(
      assignedValues(names, keys)
        .flatMap(entriesOf)
        .map(({ key }) => key),
    );
  keysByInventory.set(names, keysByPath.set(path, childKeys));
  return childKeys;
}

/** The distinct strings at a path. */
export function assignedStrings(names: InventoryIndex, keys: ValueKeys): readonly string[] {
  return distinct(
    assignedValues(names, keys).flatMap((node) =>
      node.kind === 'string' &&
      hideSecrets(
        node,
        keys.map((key) => key ?? 0),
      ) === node
        ? node.value
        : [],
    ),
  );
}

/**
 * Returns dotted paths of up to three keys, as used in declarations. Skips keys that need quoting.
 */
export function assignedPaths(names: InventoryIndex): readonly string[] {
  const pathsIn = (node: Node, depth: number): string[] =>
    (depth === 0 || isSensitive(node) ? [] : entriesOf(node))
      .filter(({ key }) => /^\w[\w-]*$/.test(key))
      .flatMap(({ key, value }) => [
        key,
        ...pathsIn(value, depth - 1).map((path) => `${key}.${path}`),
      ]);
  return distinct(assignedValues(names, []).flatMap((layer) => pathsIn(layer, 3)));
}

function distinct(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)].slice(0, maxNames);
}
