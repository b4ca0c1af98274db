/** Equality as a play sees it: loops and templates follow the order of a map's keys. */
import { identical } from './unify.js';
import type { Node } from '../../formats/yaml/node.js';

export function isSameInOrder(left: Node | undefined, right: Node | undefined): boolean {
  if (left === undefined || right === undefined) return left === right;
  return identical(left, right) && hasSameKeyOrder(left, right);
}

function hasSameKeyOrder(left: Node, right: Node | undefined): boolean {
  if (left === right) return true;
  if (left.kind === 'list' && right?.kind === 'list')
    return left.items.every((item, index) => hasSameKeyOrder(item, right.items[index]));
  if (left.kind !== 'map' || right?.kind !== 'map') return true;
  return left.entries.every(({ key, value }, index) => {
    const counterpart = right.entries[index];
    return counterpart?.key === key && hasSameKeyOrder(value, counterpart.value);
  });
}
