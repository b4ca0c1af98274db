/**
 * Finds the setters of a variable, which are its definitions in files that the inventory or a play loads, and the reads
 * that none of them reaches. No hosts are needed, so the answers lean towards "set". `README.md` has an example.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { isWithin } from '../../base/source/relative-path.js';
import { listPlaybooks } from '../file-users/loaded-places.js';
import type { VarsUse } from '../vars-use/vars-use.js';
import { findDefinitions, type Definition } from '../search/definitions.js';
import { isPlay, type FileUser } from '../file-users/file-users.js';
import { findReads, type NameRead } from './reads.js';
import { isEvaluated, isInUse, listUsers, type NameScope } from './scope.js';

/** All definitions of a name, also those of other environments and of roles that no play uses. */
export function listDefinitions(
  { project, sources }: NameScope,
  name: string,
): readonly Definition[] {
  return findDefinitions(project, name, sources).definitions;
}

/** The definitions of a name that the inventory or a play loads. */
export function listSetters(scope: NameScope, name: string): readonly Definition[] {
  return listDefinitions(scope, name).filter(({ span }) => isInUse(scope, span.source.path));
}

/**
 * The evaluated reads of a name that no definition reaches on any host. A definition anywhere in a playbook counts for
 * all its plays. A file that several playbooks use has no such read if one of them defines the name.
 */
export function listUnsetReads(scope: NameScope, name: string): readonly NameRead[] {
  const { project, sources } = scope;
  // A user of a file is a play, or a host or group of the inventory.
  const definingUsers = listSetters(scope, name).flatMap(({ span }) => listUsers(scope, span));
  // A definition in the inventory counts everywhere.
  if (!definingUsers.every(isPlay)) return [];
  const definingPlaybooks = new Set(definingUsers.flatMap((play) => listPlaybooks(project, play)));
  // A value of the inventory or of a service may be evaluated in any play, so any definition counts for it.
  const isSetFor = (user: FileUser): boolean =>
    isPlay(user) && user.service === undefined
      ? listPlaybooks(project, user).some((playbook) => definingPlaybooks.has(playbook))
      : definingUsers.length > 0;
  return findReads(project, name, sources).filter(
    ({ through, span }) =>
      through === 'name' &&
      isEvaluated(scope, span.source.path) &&
      !listUsers(scope, span).some(isSetFor),
  );
}

/**
 * Where a definition comes from, which decides whether it can reach a host whose variables in the inventory lack the name.
 *
 * - `run`: a play, a role, a file for `-e`, or a group that tasks may fill. Any host may get it.
 * - `inventory`: this inventory, which gives it to other hosts only.
 * - `other environment`: another inventory.
 */
type SetterOrigin = 'run' | 'inventory' | 'other environment';

/**
 * Sorts definitions by their origin. `homes` are the real paths of the inventory's sources, and of its `group_vars` and
 * `host_vars`.
 */
export function sortSetters(
  definitions: readonly Definition[],
  use: VarsUse,
  homes: readonly string[],
): ReadonlyMap<SetterOrigin, readonly Definition[]> {
  const findOrigin = ({ kind, owner = '', span: { source } }: Definition): SetterOrigin => {
    if (kind !== 'inventory' && kind !== 'group_vars' && kind !== 'host_vars') return 'run';
    // A play loads this file by its path, whichever group or host it belongs to.
    if (use.findReader(source.path)?.span !== undefined) return 'run';
    if (!homes.some((home) => isWithin(home, use.project.files.realPath(source.path))))
      return 'other environment';
    return kind === 'group_vars' && use.findCreator(kind, owner) ? 'run' : 'inventory';
  };
  return groupedBy(definitions, findOrigin);
}
