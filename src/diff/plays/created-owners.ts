/**
 * Answers questions about the *owner* of a file in `group_vars` or `host_vars`, that is, the group or host after which
 * it is named. The inventory need not have the owner: `localhost` always exists, and `group_by` and `add_host` create
 * groups and hosts during a run.
 */
import {
  listFillers,
  listCreated,
  canCreate,
  type Created,
} from '../../analysis/playbooks/run-time.js';
import type { OwnerFiles } from './changed-folders.js';
import { readInventory, type PlaySide } from './play-side.js';

/** Whether the inventory has a group or host, or a play may create it. */
export function mayExist(
  side: PlaySide,
  { kind, owner }: Pick<OwnerFiles, 'kind' | 'owner'>,
): boolean {
  const { groups, hosts } = readInventory(side);
  if (kind === 'group_vars') return groups.has(owner) || findFillers(side, owner).length > 0;
  return (
    hosts.has(owner) ||
    owner === 'localhost' ||
    listCreated(side.project()).some(
      (created) => created.kind === 'host' && (created.isOpen || canCreate(created, owner)),
    )
  );
}

/**
 * Whether no host of the inventory gets the owner's files, but a host in a play may. The comparison of the inventories
 * misses such files.
 */
export function isOnlyOfPlays(
  side: PlaySide,
  { kind, owner }: Pick<OwnerFiles, 'kind' | 'owner'>,
): boolean {
  const read = readInventory(side);
  const hasMember = kind === 'host_vars' ? read.hosts.has(owner) : read.membersOf(owner).length > 0;
  return !hasMember && mayExist(side, { kind, owner });
}

/** The `group_by` and `add_host` tasks that may put a host into a group, or into one of its children. */
export function findFillers(side: PlaySide, group: string): readonly Created[] {
  return listFillers(
    side.project(),
    group,
    (name) => readInventory(side).groups.get(name)?.children,
  );
}
