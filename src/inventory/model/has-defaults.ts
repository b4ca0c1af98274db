/** Tells whether the code for `defaults` is needed. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Inventory } from './inventory.js';

export const hasDefaults = /* @__PURE__ */ oncePerObject(
  ({ defaults, tags, ungrouped }: Inventory): boolean =>
    defaults.length > 0 ||
    ungrouped !== undefined ||
    [...tags.values()].some((tag) => tag.defaults !== undefined),
);

/** Whether `all` or the groups of tags may carry variables. */
export function hasInlineVariables(inventory: Inventory): boolean {
  return inventory.ansible.groupVariables !== undefined || hasDefaults(inventory);
}
