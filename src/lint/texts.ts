/** Collects every string in a tree. Aliased collections are visited only once. */
import type { Node } from '../syntax/node.js';

export function textsIn(root: Node): string[] {
  const texts: string[] = [];
  const visited = new Set<Node>();
  const visit = (node: Node): void => {
    switch (node.kind) {
      case 'string':
      case 'unsafe':
        texts.push(node.value);
        break;
      case 'map':
      case 'list':
        if (visited.has(node)) return;
        visited.add(node);
        for (const child of node.kind === 'map'
          ? node.entries.map(({ value }) => value)
          : node.items)
          visit(child);
        break;
      default:
        break;
    }
  };
  visit(root);
  return texts;
}
