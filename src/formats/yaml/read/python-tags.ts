/** The tags that Ansible's loader knows but our own format does not, as the nearest values of JSON. */
import { spanOf } from '../../../base/source/source.js';
import type { Entry, Node } from '../node.js';

/** Applies a tag, given in full. Undefined if Ansible does not know it, or it does not fit the value. */
export function asPythonValue(node: Node, tag: string): Node | undefined {
  switch (tag.replace(/^tag:yaml\.org,2002:/, '!!')) {
    case '!!python/dict':
      return node.kind === 'map' ? node : undefined;
    case '!!python/unicode':
      return node.kind === 'string' ? node : undefined;
    case '!!binary':
      return node.kind === 'string'
        ? { ...node, value: Buffer.from(node.value, 'base64').toString(), pythonType: 'bytes' }
        : undefined;
    case '!!set':
      return node.kind === 'map' ? listAt(node, node.entries.map(keyOf), 'set') : undefined;
    case '!!omap':
    case '!!pairs':
      return node.kind === 'list' ? asPairs(node, node.items) : undefined;
    default:
      return undefined;
  }
}

function asPairs(list: Node, items: readonly Node[]): Node | undefined {
  const pairs = items.flatMap((item) =>
    item.kind === 'map' && item.entries.length === 1
      ? item.entries.map((entry) => listAt(item, [keyOf(entry), entry.value], 'tuple'))
      : [],
  );
  return pairs.length === items.length ? listAt(list, pairs) : undefined;
}

function keyOf(entry: Entry): Node {
  return { ...spanOf(entry), kind: 'string', value: entry.key };
}

function listAt(node: Node, items: readonly Node[], pythonType?: 'set' | 'tuple'): Node {
  return { ...spanOf(node), kind: 'list', items, pythonType };
}
