/**
 * Finds the roles that a change removes with their Git submodule while a play still uses them. If the submodule is not
 * checked out, as in a fresh clone, both sides lack the role, so the comparison of tasks sees no difference. A
 * submodule that can be read is compared like a plain folder.
 */
import { findAbsentSubmodule, hasSubmodules } from '../../ansible/files/absent-submodules.js';
import { listRolePlaces } from '../../analysis/playbooks/absent-submodules.js';
import {
  loadPlaybook,
  type MissingRole,
} from '../../analysis/playbooks/refusals/loaded-refusals.js';
import { findRequirements } from '../../analysis/playbooks/requirements.js';
import type { Both } from '../model/both.js';
import { inHostOrder, type PlaySide, existsOn } from '../plays/play-side.js';
import { listReachedHosts } from '../plays/side-users.js';
import type { LoadFailure } from '../model/comparison.js';
import { splitBy } from '../model/lists.js';

/** Only the roles that Ansible loads with a playbook count, since a host may never get to an include. */
export function listRemovedSubmodules(sides: Both<PlaySide>): readonly LoadFailure[] {
  const removedRoles = listRemovedNames(sides);
  if (removedRoles.size === 0) return [];
  const plays = sides.new.plays();
  // A `gap` describes a missing role. The role is not lost if a submodule of the new side, or a file of requirements,
  // may supply it.
  const lost = listMissingRoles(sides.new).filter(
    ({ gap }) =>
      removedRoles.has(gap.name) &&
      gap.submodule === undefined &&
      findRequirements(plays.project, gap) === undefined,
  );
  return splitBy(lost, ({ gap }) => gap.name).map((uses) => {
    const [{ gap }] = uses;
    const hosts = listReachedHosts(
      sides.new,
      plays,
      uses.map(({ play }) => play),
    );
    return {
      name: gap.name,
      isRole: true,
      span: gap.span,
      reason: { kind: 'lost-role', role: gap.name },
      hosts: inHostOrder(sides.new, hosts),
    };
  });
}

/** The roles that the old side lacks because each is a submodule, whose folder the new side no longer has. */
function listRemovedNames({ old, new: current }: Both<PlaySide>): ReadonlySet<string> {
  const { files } = old.project();
  const isRemovedSubmodule = (path: string): boolean =>
    files.system.kindOf(path) === 'folder' &&
    findAbsentSubmodule(files.all, path) !== undefined &&
    !existsOn(current, path);
  return new Set(
    (hasSubmodules(files.all, old.root) ? listMissingRoles(old) : [])
      .filter(({ gap, play }) =>
        listRolePlaces(files, play.folder, gap.name).some(isRemovedSubmodule),
      )
      .map(({ gap }) => gap.name),
  );
}

function listMissingRoles(side: PlaySide): readonly MissingRole[] {
  const project = side.project();
  return project.playbooks.flatMap((playbook) => loadPlaybook(project, playbook).missingRoles);
}
