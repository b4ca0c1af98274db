/** Walks over the nodes of a value, in the order of the text, and copies values with some nodes replaced. */
import type { Entry, Node } from './node.js';

/**
 * Calls `visit` for `node` and everything in it, with the entry that holds each value of a map. The
 * content of a map or list is walked once, however many aliases it has, so the work grows with the
 * text. Pass one `walked` to several calls to share that memory.
 */
export function walkNodes(
  node: Node,
  visit: (node: Node, entry: Entry | undefined) => void,
  walked = new Set<Node>(),
): void {
  const walk = (current: Node, holder?: Entry): void => {
    visit(current, holder);
    if ((current.kind !== 'map' && current.kind !== 'list') || walked.has(current)) return;
    walked.add(current);
    if (current.kind === 'list') for (const item of current.items) walk(item);
    else for (const entry of current.entries) walk(entry.value, entry);
  };
  walk(node);
}

/** What `pick` returns for the nodes in `roots`, without undefined. */
export function collectFromNodes<T>(
  roots: Iterable<Node>,
  pick: (node: Node, entry: Entry | undefined) => T | undefined,
): T[] {
  const picked: T[] = [];
  const walked = new Set<Node>();
  const visit = (node: Node, entry: Entry | undefined): void => {
    const value = pick(node, entry);
    if (value !== undefined) picked.push(value);
  };
  for (const root of roots) walkNodes(root, visit, walked);
  return picked;
}

/** The items of a list, or the values of a map. */
export function listParts(node: Node): readonly Node[] {
  if (node.kind === 'list') return node.items;
  return node.kind === 'map' ? node.entries.map(({ value }) => value) : [];
}

/** A copy of a list or map with its items or values replaced. Anything else is returned as it is. */
export function mapParts(node: Node, change: (part: Node, index: number) => Node): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map(change) };
  if (node.kind !== 'map') return node;
  return {
    ...node,
    entries: node.entries.map((entry, index) => ({ ...entry, value: change(entry.value, index) })),
  };
}

export function mapScalars(node: Node, change: (scalar: Node) => Node): Node {
  return node.kind === 'list' || node.kind === 'map'
    ? mapParts(node, (part) => mapScalars(part, change))
    : change(node);
}
