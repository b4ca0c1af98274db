/**
 * The `defaults` of the inventory and of its tags (`docs/format.md`, "Defaults"). They are Ansible's inline group variables,
 * so they take no part in the merge of `vars`: Ansible ranks them by depth, priority and name, and merges no maps.
 * Loads late: only inventories with `defaults` need it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { Inventory, Tag } from '../model/inventory.js';
import { tagGroup, variableName } from '../model/safe-name.js';
import { indexTagsByGroup } from '../model/tag-groups.js';
import type { RankedGroup } from './layer.js';
import type { ResolvedHost } from './resolved-host.js';
import { unify } from './unify.js';

/** The `defaults` of one group. */
export interface GroupDefaults {
  /** For a tag with two names, the main one, which Ansible ranks above the other. */
  readonly group: RankedGroup;
  /** Undefined for `all`. */
  readonly tag: Tag | undefined;
  /** Those of all files or amendments, combined. The keys are as written; `variableName` gives their names in Ansible. */
  readonly vars: MapNode;
}

/**
 * The `defaults` that reach a host, lowest first. A later value replaces an earlier one whole.
 * Until the expressions are evaluated, the host is in none of their groups.
 */
export function listDefaults(
  inventory: Inventory,
  host: Pick<ResolvedHost, 'tags' | 'constructedGroups'>,
): readonly GroupDefaults[] {
  const constructed = host.constructedGroups();
  const parents = constructed.flatMap(({ group }) => indexTagsByGroup(inventory).get(group) ?? []);
  const tags = reachableFrom([...host.tags, ...parents], (tag) => listIncluded(inventory, tag));
  const isUngrouped = host.tags.length + constructed.length === 0;
  return listAllDefaults(inventory).filter(
    ({ tag }) => tag === undefined || (tag === inventory.ungrouped ? isUngrouped : tags.has(tag)),
  );
}

/** The `defaults` of all groups that have any, lowest first. */
export function listAllDefaults(inventory: Inventory): readonly GroupDefaults[] {
  return rankDefaults(inventory);
}

/** The names in Ansible of the variables that any `defaults` set. */
export function listDefaultNames(inventory: Inventory): readonly string[] {
  const entries = rankDefaults(inventory).flatMap(({ vars }) => vars.entries);
  return [...new Set(entries.map(({ key }) => variableName(key, inventory.ansible)))];
}

const rankDefaults = /* @__PURE__ */ oncePerObject(
  (inventory: Inventory): readonly GroupDefaults[] => {
    const { defaults, tags, ungrouped, ansible } = inventory;
    const depthOf = depthMeasurer(inventory);
    const ofTags = [...tags.values(), ...(ungrouped ? [ungrouped] : [])].flatMap((tag) => {
      const { name, priority = 1, prioritySpan, defaults: vars } = tag;
      if (vars === undefined) return [];
      const group = { name: tagGroup(name, ansible), depth: depthOf(tag), priority, prioritySpan };
      return { group, tag, vars };
    });
    ofTags.sort(
      ({ group: a }, { group: b }) =>
        a.depth - b.depth || a.priority - b.priority || byCodePoint(a.name, b.name),
    );
    if (defaults.length === 0) return ofTags;
    const vars = defaults.reduce((merged, map) => {
      const unified = unify(merged, map);
      return unified.kind === 'map' ? unified : merged;
    });
    return [{ group: { name: 'all', depth: 0, priority: 1 }, tag: undefined, vars }, ...ofTags];
  },
);

function listIncluded({ tags }: Inventory, { includes }: Tag): readonly Tag[] {
  return includes.flatMap(({ name }) => tags.get(name) ?? []);
}

/** Returns a function that measures the longest path from `all` to the group of a tag. It also ends in a cycle. */
function depthMeasurer(inventory: Inventory): (tag: Tag) => number {
  const depths = new Map<Tag, number>();
  return (tag) =>
    memo(depths, tag, () => {
      let depth = 0;
      for (let level = new Set([tag]); level.size > 0 && depth < inventory.tags.size; depth++)
        level = new Set([...level].flatMap((each) => listIncluded(inventory, each)));
      return Math.max(depth, 1);
    });
}
