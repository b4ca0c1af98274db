/** Compares values exactly: `1`, `1.0` and `"1"` all differ, and integers keep all their digits. */
import type { ListNode, Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import type { Literal } from './type.js';

/** The index of the first item that repeats an earlier one, if any. */
export function repeatedItem({ items }: ListNode): number | undefined {
  const keys = new Set<string>();
  for (const [index, item] of items.entries()) {
    const key = valueKey(item);
    if (keys.has(key)) return index;
    keys.add(key);
  }
  return undefined;
}

/** Returns a string that identifies the value, ignoring the order of map keys. */
function valueKey(node: Node): string {
  switch (node.kind) {
    case 'list':
      return `[${node.items.map(valueKey).join()}]`;
    case 'map':
      return `{${node.entries
        .map(({ key, value }) => `${JSON.stringify(key)}:${valueKey(value)}`)
        .sort()
        .join()}}`;
    case 'unset':
      return node.kind;
    case 'unknown':
      return `unknown ${node.text}`;
    case 'unsafe':
      return `string ${JSON.stringify(node.value)}`;
    case 'vault':
      return `vault ${JSON.stringify(node.value)}`;
    default:
      return scalarKey(node);
  }
}

const indexed = new WeakMap<readonly Literal[], ReadonlySet<string>>();

/** Whether the node equals one of the literals. An `!unsafe` value counts as a string. */
export function isAmong(node: Node, literals: readonly Literal[]): boolean {
  const keys = memo(indexed, literals, () => new Set(literals.map(scalarKey)));
  return keys.has(valueKey(node));
}

function scalarKey(literal: Literal): string {
  return literal.kind === 'null'
    ? literal.kind
    : `${literal.kind} ${JSON.stringify(String(literal.value))}`;
}
