/**
 * Finds hosts whose layers are the same on both sides. Their merged variables are then equal, and need not be merged.
 * Each tag and each shared list of tags is compared only once.
 */
import type { Inventory, Tag } from '../../inventory/model/inventory.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { memoizePairs } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Side } from './model.js';

export function sameLayers(
  old: Side,
  current: Side,
  renames: TagRenames,
): (pair: HostPair) => boolean {
  const [before, after] = [old.resolved.inventory.vars, current.resolved.inventory.vars];
  if (
    before.length !== after.length ||
    !before.every((vars, index) => sameVars(vars, after[index]))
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
    sameVars(oldHost.host.definition.vars, newHost.host.definition.vars);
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
    if (newTag?.order === oldTag.order && sameVars(oldTag.vars, newTag.vars))
      tagPairs.set(oldTag, newTag);
  }
  return tagPairs;
}

function sameVars(left: MapNode | undefined, right: MapNode | undefined): boolean {
  return left === undefined || right === undefined ? left === right : identical(left, right);
}
