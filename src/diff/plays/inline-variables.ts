/**
 * The variables that an inventory sets on each group, as in `[web:vars]` or through `group_variables`, whether or not
 * the group has hosts.
 */
import { listAllGroupLayers } from '../../ansible/layers/open-inventory.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { findFillers } from './created-owners.js';
import { type PlaySide, listSourcePaths } from './play-side.js';
import type { Created } from '../../analysis/playbooks/run-time.js';
import { mapBoth, type Both } from '../model/both.js';
import { findChangedInMaps } from './changed-names.js';
import { oncePerObject, memo } from '../../base/data/memo.js';
import { haveSameText } from './changed-folders.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

/** Maps the name of each group to the maps of variables that the inventory's sources give it. */
export function listInlineVariables({
  inventory,
}: PlaySide): ReadonlyMap<string, readonly MapNode[]> {
  const byGroup = new Map<string, MapNode[]>();
  for (const { kind, name = '', vars } of listAllGroupLayers(inventory))
    if (kind === 'group' && vars.entries.length > 0) memo(byGroup, name, () => []).push(vars);
  return byGroup;
}

interface EditedGroup {
  readonly group: string;
  /** The variables that differ. */
  readonly names: readonly string[];
  /** The source that sets one of them. */
  readonly path: string;

  /** The `group_by` and `add_host` that may put a host into the group. This reads the playbooks. */
  readonly listFillers: () => readonly Created[];
}

/**
 * Lists the groups whose variables the change edits inside the inventory. The comparison of the inventories shows such
 * an edit only if a member gets the value, but a play can add other members with `group_by` or `add_host`.
 */
export const listEditedGroups = oncePerObject((sides: Both<PlaySide>): readonly EditedGroup[] => {
  const paths = mapBoth(sides, listSourcePaths);
  // If the change converts an ordinary inventory to a typed one, the values move from the groups to tags.
  const isConversion = sides.old.inventory.format !== sides.new.inventory.format;
  // A typed inventory can change although its text stays, since it also takes values from other inventories.
  const isUnchanged = sides.new.inventory.format !== 'typed' && haveSameText(sides, paths);
  if (isConversion || isUnchanged) return [];
  const inline = mapBoth(sides, listInlineVariables);
  return [...new Set([...inline.old.keys(), ...inline.new.keys()])].flatMap((group) => {
    const maps = mapBoth(inline, (byGroup) => byGroup.get(group) ?? []);
    const names = findChangedInMaps(maps);
    const entry = [...maps.new, ...maps.old].flatMap(entriesOf).find(({ key }) => key === names[0]);
    if (entry === undefined) return [];
    return {
      group,
      names,
      path: entry.source.path,
      listFillers: () => findFillers(sides.new, group),
    };
  });
});
