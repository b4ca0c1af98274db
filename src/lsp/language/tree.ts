/**
 * Lenient accessors for trees that are being edited. A node of the wrong kind is treated as empty.
 */
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';

export function entriesOf(node: Node | undefined): readonly Entry[] {
  return node?.kind === 'map' ? node.entries : [];
}

export function itemsOf(node: Node | undefined): readonly Node[] {
  return node?.kind === 'list' ? node.items : [];
}

/** The value at a path of keys. */
export function nodeAt(root: Node | undefined, ...keys: readonly string[]): Node | undefined {
  return keys.reduce(
    (node, key) => (node?.kind === 'map' ? findEntry(node, key)?.value : undefined),
    root,
  );
}
