/**
 * For `diff FOLDER FOLDER` where only one of the folders has playbooks. They may be two inventories of one project, so both are
 * compared under the same plays. But they may also be two copies of a project, of which one has gained or lost its playbooks.
 * Those playbooks are therefore listed as not compared.
 */
import { displayName } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import { openPlays, openProjectOf } from '../../analysis/traces/open-plays.js';
import { sideKeys, type Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import { findCopies, type PlaySide } from '../plays/play-side.js';
import { listReachedHosts, sortHosts } from '../plays/side-users.js';

export function listLonePlaybooks(
  system: System,
  sides: Both<PlaySide>,
): readonly UncomparedFile[] {
  // With two roots, each folder has playbooks of its own. A side with a `tree` is in Git, which says what has changed.
  if (sides.old.root !== sides.new.root || sides.old.tree || sides.new.tree) return [];
  const copies = findCopies(system, sides);
  if (copies === undefined) return [];
  return sideKeys.flatMap((key) => {
    const { inventory, side } = sides[key];
    const project = openProjectOf(inventory, { root: copies[key], services: [] });
    return project.playbooks.map(({ path, plays }): UncomparedFile => {
      const hosts = listReachedHosts(
        sides[key],
        openPlays(project, inventory, side.resolved),
        plays,
      );
      return {
        file: displayName(system, path),
        action: key === 'old' ? 'removed' : 'added',
        kind: 'playbook',
        hosts: sortHosts(sides[key], hosts),
      };
    });
  });
}
