/**
 * Converts a syntax tree to plain data for schema validation. Variables can have any shape, so they
 * are not copied. Floats become NaN: no field accepts one, and `1.0` must not pass as `1`.
 */
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { isSimpleHost } from './simple-host.js';
import { hostList, roleAt, type FieldRole } from './field-roles.js';

export type Plain = string | number | boolean | null | Plain[] | { [key: string]: Plain };

/** A placeholder for hosts that need no validation. */
const simpleHost: Plain = { name: 'simple' };

/** Converts a node whose role is `role`. `__proto__` is treated as an ordinary key. */
export function toPlain(node: Node, role: FieldRole | undefined): Plain {
  if (role === 'free') return null;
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
      const itemRole = roleAt(role, '*');
      if (role === hostList)
        return node.items.map((item) =>
          isSimpleHost(item) ? simpleHost : toPlain(item, itemRole),
        );
      return node.items.map((item) => toPlain(item, itemRole));
    }
    case 'map':
      return mapToPlain(node, role);
  }
}

function mapToPlain(node: MapNode, role: FieldRole | undefined): Plain {
  const plain: Record<string, Plain> = {};
  if (role === 'variables' || role === 'options') return plain;
  for (const { key, value } of node.entries) {
    const data = toPlain(value, roleAt(role, key));
    if (key === '__proto__') Object.defineProperty(plain, key, { value: data, enumerable: true });
    else plain[key] = data;
  }
  return plain;
}
