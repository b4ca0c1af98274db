/**
 * Converts a syntax tree to plain data for schema validation. Variables can have any shape, so they
 * are not copied. Floats become NaN: no field accepts one, and `1.0` must not pass as `1`.
 */
import type { MapNode, Node } from '../syntax/node.js';
import { isOrdinaryHost } from './ordinary-host.js';
import { hostList, placeAt, type FieldRole } from './places.js';

export type Plain = string | number | boolean | null | Plain[] | { [key: string]: Plain };

/** A placeholder for hosts that need no validation. */
const ordinaryHost: Plain = { name: 'ordinary' };

/** Converts a node whose role is `region`. `__proto__` is treated as an ordinary key. */
export function toPlain(node: Node, region: FieldRole | undefined): Plain {
  if (region === 'free') return null;
  switch (node.kind) {
    case 'string':
    case 'vault':
    case 'unsafe':
    case 'bool':
      return node.value;
    case 'int':
      return Number(node.value);
    case 'float':
      return NaN;
    case 'null':
    case 'unset':
    case 'unknown':
      return null;
    case 'list': {
      if (node.words !== undefined) return [...node.words];
      const itemRole = placeAt(region, '*');
      if (region === hostList)
        return node.items.map((item) =>
          isOrdinaryHost(item) ? ordinaryHost : toPlain(item, itemRole),
        );
      return node.items.map((item) => toPlain(item, itemRole));
    }
    case 'map':
      return mapToPlain(node, region);
  }
}

function mapToPlain(node: MapNode, region: FieldRole | undefined): Plain {
  const plain: Record<string, Plain> = {};
  if (region === 'variables' || region === 'options') return plain;
  for (const { key, value } of node.entries) {
    const data = toPlain(value, placeAt(region, key));
    if (key === '__proto__') Object.defineProperty(plain, key, { value: data, enumerable: true });
    else plain[key] = data;
  }
  return plain;
}
