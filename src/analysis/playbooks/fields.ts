/** Lenient access to the fields of plays and tasks: a value of the wrong kind counts as absent. */
import type { ListNode, MapNode, Node, Entry } from '../../formats/yaml/node.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

/** The text of a string or of a whole number. */
export function textOf(node: Node | undefined): string | undefined {
  if (node?.kind === 'string' || node?.kind === 'unsafe') return node.value;
  return node?.kind === 'int' ? String(node.value) : undefined;
}

/** Ansible accepts a single value in place of a list. */
export function itemsOf(node: Node | undefined): readonly Node[] {
  if (node === undefined || node.kind === 'null') return [];
  return node.kind === 'list' ? node.items : [node];
}

/** The text of a field such as `name`. */
export function stringAt(owner: Node | undefined, key: string): string | undefined {
  return textOf(nodeAt(owner, key));
}

/** The items of a field such as `vars_files`, or its single value. */
export function itemsAt(owner: Node | undefined, key: string): readonly Node[] {
  return itemsOf(nodeAt(owner, key));
}

/** The maps in a list, or a single map. Older versions of Ansible accept both for `vars`. */
export function mapsOf(node: Node | undefined): readonly MapNode[] {
  return itemsOf(node).filter((item) => item.kind === 'map');
}

/** The value of a keyword such as `become`. A text is true unless it spells false, as `no` and `off` do. */
export function flagOf(node: Node | undefined): boolean | undefined {
  if (node?.kind === 'bool') return node.value;
  const text = textOf(node);
  return text === undefined ? undefined : !/^(?:n|no|off|0|f|false)$/i.test(text);
}

/** All strings in the values, and with `withKeys` the keys of their maps. */
export function stringsIn(nodes: readonly Node[], withKeys = false): readonly string[] {
  return collectFromNodes(nodes, (node, entry) =>
    [withKeys ? entry?.key : undefined, textOf(node)].filter((text) => text !== undefined),
  ).flat();
}

/** All strings in a value, which may be missing. */
export function stringsOf(node: Node | undefined): readonly string[] {
  return stringsIn(itemsOf(node));
}

/** All strings in the value of a keyword such as `tags` or `hosts`. */
export function stringsAt(owner: Node | undefined, key: string): readonly string[] {
  return stringsOf(nodeAt(owner, key));
}

/** The entries of a map, or of a list of maps. */
export function entriesIn(node: Node | undefined): readonly Entry[] {
  return mapsOf(node).flatMap(({ entries }) => entries);
}

/** The value under a key of a map, or under an index of a list. */
export function childOf(node: Node, key: string): Node | undefined {
  return node.kind === 'list' ? node.items[Number(key)] : nodeAt(node, key);
}

/** Whether two lists, or two maps, have the same indexes or keys, and each pair of their values passes a test. */
export function haveAlikeParts(
  left: ListNode | MapNode,
  right: Node,
  areAlike: (left: Node, right: Node | undefined) => boolean,
): boolean {
  if (left.kind === 'list')
    return (
      right.kind === 'list' &&
      left.items.length === right.items.length &&
      left.items.every((item, index) => areAlike(item, right.items[index]))
    );
  return (
    right.kind === 'map' &&
    left.entries.length === right.entries.length &&
    left.entries.every(({ key, value }) => areAlike(value, nodeAt(right, key)))
  );
}
