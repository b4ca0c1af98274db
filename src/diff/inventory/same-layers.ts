/**
 * Finds hosts whose layers are the same on both sides. Their merged variables are then equal, and need not be merged.
 * Each tag and each shared list of tags is compared only once.
 */
import type { Inventory, Tag } from '../../inventory/model/inventory.js';
import { memoizePairs } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Side } from '../model/model.js';
import { sameNode } from './same-transport.js';

export function sameLayers(
  old: Side,
  current: Side,
  renames: TagRenames,
): (pair: HostPair) => boolean {
  const [before, after] = [old.resolved.inventory.vars, current.resolved.inventory.vars];
  if (
    before.length !== after.length ||
    !before.every((vars, index) => sameNode(vars, after[index]))
  )
    return () => false;
  const tagPairs = sameTags(old.resolved.inventory, current.resolved.inventory, renames);
  const compare = (before: readonly Tag[], after: readonly Tag[]): boolean =>
    before.length === after.length &&
    before.every((tag, index) => tagPairs.get(tag) === after[index]);
  const cachedCompare = memoizePairs(compare);
  return ({ old: oldHost, new: newHost }) =>
    (oldHost.files ?? newHost.files) === undefined &&
    (oldHost.isAlone ? compare : cachedCompare)(oldHost.tags, newHost.tags) &&
    sameNode(oldHost.host.definition.vars, newHost.host.definition.vars);
}

/** Tags with the same content and order: old → new. */
function sameTags(
  { tags: before }: Inventory,
  { tags: after }: Inventory,
  renames: TagRenames,
): ReadonlyMap<Tag, Tag> {
  const tagPairs = new Map<Tag, Tag>();
  for (const [name, oldTag] of before) {
    const newTag = after.get(renames.get(name) ?? name);
    if (newTag?.order === oldTag.order && sameNode(oldTag.vars, newTag.vars))
      tagPairs.set(oldTag, newTag);
  }
  return tagPairs;
}
