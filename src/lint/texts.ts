/** Collects every string in a tree. Aliased collections are visited only once. */
import type { Node } from '../syntax/node.js';
import { collectFromNodes } from '../syntax/walk.js';

export function textsIn(root: Node): string[] {
  return collectFromNodes([root], (node) =>
    node.kind === 'string' || node.kind === 'unsafe' ? node.value : undefined,
  );
}
