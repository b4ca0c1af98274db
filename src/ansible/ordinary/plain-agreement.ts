/**
 * Confirms that the layers of a host give Ansible's values, with the parser of Node.js, which is several
 * times quicker than the exact one. Wherever that parser would lose something, the answer is no.
 */
import type { Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { foldBelow } from '../layers/fold.js';

/** A float such as `1.0` or `1e+16`, which `JSON.parse` cannot tell from an integer. */
const wholeFloat = /\d(?:\.0|e\+\d+)[,\]}]/;

export function certainlyAgrees(layers: readonly Layer[], json: string): boolean {
  const values = wholeFloat.test(json) ? undefined : parse(json);
  if (!isObject(values)) return false;
  const seen = new Set<string>();
  for (const layer of layers.toReversed())
    for (const entry of layer.vars.entries) {
      if (seen.has(entry.key)) continue;
      seen.add(entry.key);
      const node = foldBelow(layers, layer, entry);
      if (node === undefined || !isEqual(node, values[entry.key])) return false;
    }
  return seen.size === Object.keys(values).length;
}

/** Python also prints `NaN` and `Infinity`. */
function parse(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

function isObject(data: unknown): data is Readonly<Record<string, unknown>> {
  return typeof data === 'object' && data !== null && !Array.isArray(data);
}

function isEqual(node: Node, data: unknown): boolean {
  switch (node.kind) {
    case 'map':
      return (
        isObject(data) &&
        Object.keys(data).length === node.entries.length &&
        node.entries.every(
          ({ key, value }) =>
            !key.startsWith('__') && Object.hasOwn(data, key) && isEqual(value, data[key]),
        )
      );
    case 'list':
      return (
        Array.isArray(data) &&
        data.length === node.items.length &&
        node.items.every((item, index) => isEqual(item, data[index]))
      );
    case 'null':
      return data === null;
    case 'int':
      return Number.isSafeInteger(data) && node.value === data;
    case 'float':
      return !Number.isInteger(data) && node.value === data;
    case 'string':
    case 'bool':
      return node.value === data;
    default:
      return false;
  }
}
