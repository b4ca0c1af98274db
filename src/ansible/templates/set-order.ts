/** Whether a result depends on the order of a Python set, which differs between runs. */
import { partsOf, shortName, type ExpressionNode } from '../../inventory/expr/expressions.js';
import type { ResultNote } from './notes.js';

export const setOrderNote: ResultNote = {
  kind: 'run-time',
  text: 'Ansible may put the result of a set filter, such as `union`, in another order',
};

const makesSet = /^(?:union|intersect|(?:symmetric_)?difference)$/;
const ignoresOrder = /^(?:sort|length|count|min|max)$/;
const treatsItemsAlike = /^(?:list|unique|map|d|default|(?:select|reject)(?:attr)?)$/;

/**
 * True for `a | union(b) | join`, but not for `a | union(b) | sort` or `x in a | union(b)`.
 * With `readsSet`, any variable may be the result of a set filter.
 */
export function dependsOnSetOrder(node: ExpressionNode, readsSet = false): boolean {
  const depends = (part: ExpressionNode): boolean => dependsOnSetOrder(part, readsSet);
  const itemsDepend = (part: ExpressionNode): boolean =>
    isFilter(part, makesSet) || isFilter(part, treatsItemsAlike)
      ? partsOf(part).some(itemsDepend)
      : part.type !== 'name' && depends(part);
  if (node.type === 'name') return readsSet;
  // As in `map('union', b)`.
  if (node.type === 'constant') return makesSet.test(shortName(String(node.value)));
  const parts = partsOf(node);
  const isSearch =
    node.type === 'compare' && node.rest.every(({ operator }) => operator.endsWith('in'));
  if (isSearch || (isFilter(node, ignoresOrder) && parts.length === 1))
    return parts.some(itemsDepend);
  return isFilter(node, makesSet) || parts.some(depends);
}

function isFilter(node: ExpressionNode, names: RegExp): boolean {
  return node.type === 'filter' && names.test(shortName(node.name));
}
