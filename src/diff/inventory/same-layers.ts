/**
 * A shortcut for the comparison of variables. If a host gets the same layers of variables on both sides (those of the
 * inventory, of its tags, and its own), their merged values are equal too, and need not be computed.
 */
import type { Tag } from '../../inventory/model/inventory.js';
import { memoizePairs } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Side } from '../model/model.js';
import { sameNode } from './same-transport.js';
import { mapBoth, type Both } from '../model/both.js';
import { areSameLists } from './pair-lists.js';

/** Returns the test for one host. Each tag, and each list of tags that hosts share, is compared only once. */
export function sameLayers(sides: Both<Side>, renames: TagRenames): (pair: HostPair) => boolean {
  const { old, new: current } = mapBoth(sides, ({ resolved }) => resolved.inventory);
  if (!areSameLists(old.vars, current.vars, sameNode)) return () => false;
  // Maps each old tag to its new one, if that has the same variables and order.
  const unchangedTags = new Map<Tag, Tag>();
  for (const [name, oldTag] of old.tags) {
    const newTag = current.tags.get(renames.get(name) ?? name);
    if (newTag?.order === oldTag.order && sameNode(oldTag.vars, newTag.vars))
      unchangedTags.set(oldTag, newTag);
  }
  const sameTags = (before: readonly Tag[], after: readonly Tag[]): boolean =>
    areSameLists(before, after, (oldTag, newTag) => unchangedTags.get(oldTag) === newTag);
  const sameSharedTags = memoizePairs(sameTags);
  return ({ old: oldHost, new: newHost }) => {
    // A host with `files` gets variables from more than the typed inventory, such as `group_vars`. Those are not
    // compared here.
    if (oldHost.files ?? newHost.files) return false;
    // A host is alone if no other host has its list of tags, so a cache would not help.
    const compareTags = oldHost.isAlone ? sameTags : sameSharedTags;
    return (
      compareTags(oldHost.tags, newHost.tags) &&
      sameNode(oldHost.host.definition.vars, newHost.host.definition.vars)
    );
  };
}
