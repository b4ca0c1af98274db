/** Visits and replaces the scalars in the values of an inventory. */
import type { Node } from '../../formats/yaml/node.js';
import type { Variables } from './ansible-document.js';

/** Returns the replacement for a scalar. `path` looks like `users[0].password`. */
type ReplaceLeaf = (leaf: Node, path: string) => Node;

/** A copy of the value at `path` with every scalar replaced. */
export function mapLeaves(node: Node, path: string, replace: ReplaceLeaf): Node {
  if (node.kind === 'list')
    return {
      ...node,
      items: node.items.map((item, index) => mapLeaves(item, `${path}[${index}]`, replace)),
    };
  if (node.kind !== 'map') return replace(node, path);
  const entries = node.entries.map((entry) => ({
    ...entry,
    value: mapLeaves(entry.value, `${path}.${entry.key}`, replace),
  }));
  return { ...node, entries };
}

/** Applies `mapLeaves` to every variable of every group or host. */
export function mapAllLeaves(
  owners: ReadonlyMap<string, Variables>,
  replace: ReplaceLeaf,
): ReadonlyMap<string, Variables> {
  return new Map(
    [...owners].map(([owner, vars]) => [
      owner,
      new Map([...vars].map(([name, value]) => [name, mapLeaves(value, name, replace)])),
    ]),
  );
}
