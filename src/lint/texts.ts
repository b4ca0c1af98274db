/** Searches the strings of a typed inventory. */
import type { Node } from '../formats/yaml/node.js';
import { collectFromNodes } from '../formats/yaml/walk.js';
import {
  mayHoldReferences,
  parseReferences,
  type Reference,
} from '../inventory/upstream/reference-text.js';

/** Every string in some YAML trees. A map or list with several aliases is visited only once. */
export function textsIn(roots: readonly Node[]): string[] {
  return collectFromNodes(roots, (node) =>
    node.kind === 'string' || node.kind === 'unsafe' ? node.value : undefined,
  );
}

/** The references to upstreams in a string, such as `${network.subnet}`. */
export function listReferences(text: string): readonly Reference[] {
  if (!mayHoldReferences(text)) return [];
  return parseReferences(text).pieces.filter((piece) => piece.kind === 'reference');
}
