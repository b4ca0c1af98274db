/**
 * Applies `!unsafe` to a collection. Like Ansible's `wrap_var`, it marks every nested string as
 * unsafe and leaves numbers, booleans, nulls, dates and vault values unchanged. Shared nodes stay
 * shared, and outside aliases to an anchor in the collection are not affected.
 */
import type { Builder } from './builder.js';
import type { Node } from '../node.js';

/** Returns a copy of the value with all its strings marked as unsafe. */
export function unsafeValue(builder: Builder, node: Node, done = new Map<Node, Node>()): Node {
  const cached = done.get(node);
  if (cached !== undefined) return cached;
  const unsafe = convert(builder, node, done);
  done.set(node, unsafe);
  return unsafe;
}

function convert(builder: Builder, node: Node, done: Map<Node, Node>): Node {
  const { source, start, end } = node;
  switch (node.kind) {
    case 'string':
      return builder.dates.has(node)
        ? node
        : { source, start, end, kind: 'unsafe', value: node.value };
    case 'list':
      return {
        source,
        start,
        end,
        kind: 'list',
        items: node.items.map((item) => unsafeValue(builder, item, done)),
        marker: node.marker,
      };
    case 'map': {
      const entries = node.entries.map((entry) => ({
        ...entry,
        value: unsafeValue(builder, entry.value, done),
      }));
      return { source, start, end, kind: 'map', entries, marker: node.marker };
    }
    case 'int':
    case 'float':
    case 'bool':
    case 'null':
    case 'vault':
    case 'unsafe':
    case 'unset':
    case 'unknown':
      return node;
  }
}
