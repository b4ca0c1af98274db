/**
 * Lenient access to nodes of any kind. A node of the wrong kind is treated as empty.
 */
import { findEntry, type Entry, type Node } from './node.js';

export function entriesOf(node: Node | undefined): readonly Entry[] {
  return node?.kind === 'map' ? node.entries : [];
}

export function itemsOf(node: Node | undefined): readonly Node[] {
  return node?.kind === 'list' ? node.items : [];
}

/** The value at a path of keys. */
export function nodeAt(root: Node | undefined, ...keys: readonly string[]): Node | undefined {
  let node = root;
  for (const key of keys) node = node?.kind === 'map' ? findEntry(node, key)?.value : undefined;
  return node;
}
