/** The one walk over all nodes of a value, in the order of the text. */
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
