/** The groups and hosts that only a run gives their members: `localhost`, and those of `group_by` and `add_host`. */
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
  return kind === 'group_vars'
    ? groups.has(owner) || findFillers(side, owner).length > 0
    : hosts.has(owner) || owner === 'localhost' || findCreators(side, owner).length > 0;
}

/** Whether only a play can give the files of a group or host to anyone, so that the comparison of the inventories misses them. */
export function isOnlyOfPlays(
  side: PlaySide,
  { kind, owner }: Pick<OwnerFiles, 'kind' | 'owner'>,
): boolean {
  const read = readInventory(side);
  const hasMember = kind === 'host_vars' ? read.hosts.has(owner) : read.membersOf(owner).length > 0;
  return !hasMember && mayExist(side, { kind, owner });
}
/** The `group_by` and `add_host` that may put a host into a group. */
export function findFillers(side: PlaySide, group: string): readonly Created[] {
  return listFillers(
    side.plays().project,
    group,
    (name) => readInventory(side).groups.get(name)?.children,
  );
}

/** The `add_host` tasks that may create a host of this name. */
function findCreators(side: PlaySide, host: string): readonly Created[] {
  return listCreated(side.plays().project).filter(
    (created) => created.kind === 'host' && (created.isOpen || canCreate(created, host)),
  );
}
