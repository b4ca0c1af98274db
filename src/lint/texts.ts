/** Collects every string in a tree. Aliased collections are visited only once. */
import type { Node } from '../formats/yaml/node.js';
import { collectFromNodes } from '../formats/yaml/walk.js';

export function textsIn(root: Node): string[] {
  return collectFromNodes([root], (node) =>
    node.kind === 'string' || node.kind === 'unsafe' ? node.value : undefined,
  );
}
