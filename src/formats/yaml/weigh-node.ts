/** The size of a value once it is written out, in the unit of `base/platform/capacity.ts`. */
import { charactersPerValue } from '../../base/platform/capacity.js';
import type { Node } from './node.js';

/** Only large values are remembered, so that one that is shared is walked once. */
const weights = new WeakMap<Node, number>();
const minRemembered = 64;

/** A node that aliases share counts each time. */
export function weighNode(node: Node): number {
  if (node.kind !== 'list' && node.kind !== 'map')
    return 'value' in node && typeof node.value === 'string' ? weighString(node.value) : 1;
  const weight =
    weights.get(node) ??
    (node.kind === 'list'
      ? node.items.reduce((sum, item) => sum + weighNode(item), 1)
      : node.entries.reduce((sum, { key, value }) => sum + weighString(key) + weighNode(value), 1));
  if (weight >= minRemembered) weights.set(node, weight);
  return weight;
}

function weighString({ length }: string): number {
  return 1 + Math.floor(length / charactersPerValue);
}
