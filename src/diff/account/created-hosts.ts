/**
 * Finds the edits that may reach a host which only `add_host` creates, such as one of `group_vars/new_vms.yml` where a play fills
 * that group. The values of such a host are not known, so its tasks are not compared, and the review lists the file instead.
 */
import { listCreated } from '../../analysis/playbooks/run-time.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import type { Both } from '../model/both.js';
import type { UncomparedFile, Change } from '../model/model.js';
import type { OwnerFiles } from '../plays/changed-folders.js';
import { isOnlyOfPlays, findFillers } from '../plays/created-owners.js';
import { listEditedGroups } from '../plays/inline-variables.js';
import { type PlaySide, areHostsKnown, nameOn } from '../plays/play-side.js';

/** Empty if the hosts are not known, since stand-ins then cover the created ones. */
export function listFilesOfCreatedHosts(
  sides: Both<PlaySide>,
  owners: readonly OwnerFiles[],
): readonly UncomparedFile[] {
  const side = sides.new;
  if (!areHostsKnown(side)) return [];
  // The `owner` is the group or host whose variables are edited. It must have no host in the inventory, while a play may
  // create one. A group also needs an `add_host` that fills it, since `group_by` only adds hosts that are known.
  const reachesOnlyCreated = (kind: VarsKind, owner: string): boolean =>
    owner !== 'all' &&
    owner !== 'localhost' &&
    isOnlyOfPlays(side, { kind, owner }) &&
    (kind === 'host_vars' || findFillers(side, owner).some(({ how }) => how === 'add_host'));
  const edited = [
    ...listEditedGroups(sides).map(({ group, path }) => ({
      kind: 'group_vars' as const,
      owner: group,
      path,
    })),
    ...owners.flatMap(({ kind, owner, paths }) =>
      paths.new.slice(0, 1).map((path) => ({ kind, owner, path })),
    ),
  ];
  return edited
    .filter(({ kind, owner }) => reachesOnlyCreated(kind, owner))
    .map(({ owner, path }) => ({
      file: nameOn(side, path),
      action: 'changed',
      kind: 'variables',
      hosts: [],
      reason: { kind: 'created-host', owner },
    }));
}

/** Whether `add_host` may create a host that gets a changed variable. It gets none that is set on a host of the inventory. */
export function mayReachCreatedHosts(side: PlaySide, changes: readonly Change[]): boolean {
  // Whether a change may reach more than the hosts of the inventory that set the value themselves.
  const isShared = ({ subject, keys, cause, hosts }: Change): boolean => {
    if (subject === 'group') return keys[0] === 'vars';
    const isOfHost = cause?.kind === 'host' || cause?.kind === 'host_vars';
    return subject === 'variable' && (hosts?.length === 0 || !isOfHost);
  };
  return changes.some(isShared) && listCreated(side.project()).some(({ kind }) => kind === 'host');
}
