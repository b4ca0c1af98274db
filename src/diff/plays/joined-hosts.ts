/** Compares the values that hosts get from the group of a tag if a task puts them there. */
import { compareVariables } from '../inventory/variables.js';
import type { FileChanges } from './compare-files.js';
import { viewHosts, type Comparison } from './compare-views.js';
import { findCreator } from './find-reach.js';
import { listEditedTags } from './inline-variables.js';
import { readInventory } from './play-side.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';

/** Lists the changed values of the hosts that a task may put into the group of an edited tag. */
export function compareJoinedHosts({ sides, pairs, renames }: Comparison): FileChanges {
  const groups = listEditedTags(sides);
  if (groups.length === 0) return { changes: [], differences: [] };
  const { plays } = sides.new.plays().project;
  const results = groups.flatMap((group): FileChanges | [] => {
    const shown = new Set(readInventory(sides.new).membersOf(group));
    const created = findCreator(sides.new, { kind: 'group_vars', owner: group }, plays, shown);
    if (created === undefined || created.hosts.length === 0) return [];
    const names = new Set(created.hosts);
    const joining = pairs.filter((pair) => names.has(pair.new.host.name));
    const views = viewHosts(
      sides,
      joining,
      (selected, key) =>
        viewAsPlay(sides[key].inventory, selected, { addedGroups: () => [group] }).value,
    );
    const { changes, differences } = compareVariables(views.old, views.new, views.pairs, renames);
    const ofGroup = changes.flatMap(({ cause, ...change }) =>
      cause?.kind === 'group' && cause.name === group
        ? { ...change, cause: { ...cause, where: created.where } }
        : [],
    );
    return { changes: ofGroup, differences };
  });
  return {
    changes: results.flatMap(({ changes }) => changes),
    differences: results.flatMap(({ differences }) => differences),
  };
}
