/**
 * Finds the *setters* of a variable, which are its definitions in files that the inventory or a play loads, and the
 * reads that no setter reaches. If only `a.yml` has `vars: {port: 80}`, then `{{ port }}` in the separate playbook
 * `b.yml` is such a read. Single hosts are not looked at, so in doubt a variable counts as set.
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
  // The users of a file are the plays that load it, or the hosts and groups of the inventory that get its variables.
  const definingUsers = listSetters(scope, name).flatMap(({ span }) => listUsers(scope, span));
  // A definition in the inventory counts everywhere.
  if (!definingUsers.every(isPlay)) return [];
  const definingPlaybooks = new Set(definingUsers.flatMap((play) => listPlaybooks(project, play)));
  // A play needs a definition in one of its own playbooks. A value of the inventory or of a service may be evaluated in
  // any play, so any definition counts for it.
  const isSetFor = (user: FileUser): boolean =>
    isPlay(user) && user.service === undefined
      ? listPlaybooks(project, user).some((playbook) => definingPlaybooks.has(playbook))
      : definingUsers.length > 0;
  return findReads(project, name, sources).filter(
    ({ through, span }) =>
      // This leaves out the reads through `hostvars`.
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
 * Groups definitions by their origin. `inventoryPaths` are the real paths of the inventory's sources, and of its
 * `group_vars` and `host_vars`.
 */
export function sortSetters(
  definitions: readonly Definition[],
  use: VarsUse,
  inventoryPaths: readonly string[],
): ReadonlyMap<SetterOrigin, readonly Definition[]> {
  const findOrigin = ({ kind, owner = '', span: { source } }: Definition): SetterOrigin => {
    if (kind !== 'inventory' && kind !== 'group_vars' && kind !== 'host_vars') return 'run';
    // A play loads this file by its path, whichever group or host it belongs to.
    if (use.findReader(source.path)?.span !== undefined) return 'run';
    if (!inventoryPaths.some((path) => isWithin(path, use.project.files.realPath(source.path))))
      return 'other environment';
    // Any host may get the variables of a group to which `group_by` or `add_host` can add hosts.
    return kind === 'group_vars' && use.findCreator(kind, owner) ? 'run' : 'inventory';
  };
  return groupedBy(definitions, findOrigin);
}
