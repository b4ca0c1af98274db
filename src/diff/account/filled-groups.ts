/** Lists a source as not compared if it edits a section such as `[launched:vars]`, and only a play gives that group hosts. */
import { displayName } from '../../base/source/display-name.js';
import type { Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import { listEditedGroups } from '../plays/inline-variables.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';

interface FilledGroups {
  /** True if there is such an edit, so that the tasks must be compared. */
  readonly isAny: boolean;
  readonly uncompared: readonly UncomparedFile[];
}

/** The comparison of tasks follows the hosts of `group_by`, but those that `add_host` creates have no known values. Stand-ins cover both. */
export function listSourcesOfFilledGroups(sides: Both<PlaySide>): FilledGroups {
  const { files, unknownHosts } = sides.new.inventory;
  const isEmpty = (group: string): boolean =>
    [sides.old, sides.new].map(readInventory).every((read) => read.membersOf(group).length === 0);
  const sources = new Map<string, UncomparedFile>();
  let isAny = false;
  for (const { group, path, isTyped, listFillers } of unknownHosts ? [] : listEditedGroups(sides)) {
    // The comparison of the inventories shows the values on the groups of tags.
    if (isTyped || group === 'all' || sources.has(path) || !isEmpty(group)) continue;
    const fillers = listFillers();
    isAny ||= fillers.length > 0;
    if (!fillers.some(({ how }) => how === 'add_host')) continue;
    const file = displayName(files.system, path);
    sources.set(path, {
      file,
      action: 'changed',
      kind: 'source',
      role: undefined,
      hosts: [],
      reason: { kind: 'filled-group', group },
    });
  }
  return { isAny, uncompared: [...sources.values()] };
}
