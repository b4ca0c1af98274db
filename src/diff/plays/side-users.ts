/**
 * Finds the *users* of a file on one side of `diff`, and their hosts. A user is a play that runs, renders or loads the
 * file; a group or host whose variables it holds; or `all`, for a source of the inventory.
 */
import { isPlay, type FileUse, type FileUser } from '../../analysis/file-users/file-users.js';
import { findFileUse, type NameScope } from '../../analysis/names/scope.js';
import { listHostsOfPlay, type Plays } from '../../analysis/traces/open-plays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import type { ChangedFile } from './changed-files.js';
import { readInventory, targetsLocalhost, type PlaySide, existsOn } from './play-side.js';
import type { Play } from '../../analysis/playbooks/model.js';

/** Where to search for the names of a side: in its project, and in the sources of its inventory. */
export function toNameScope(side: PlaySide): NameScope {
  return scopeOfPlays(side.plays());
}

function scopeOfPlays({ project, inventory }: Plays): NameScope {
  return { project, sources: inventory.sourceFiles };
}

/** The users of a file, and what kind of file it is to them. Undefined if nothing uses it. */
export function findUse(plays: Plays, path: string): FileUse | undefined {
  return findFileUse(scopeOfPlays(plays), path);
}

const hostsOfPlays = oncePerObject((plays: Plays) =>
  oncePerObject((play: Play) => listHostsOfPlay(plays, play)),
);

/**
 * The hosts of these users, perhaps several times. They include `localhost` if a play names it, although the inventory
 * need not have it, and the hosts that a task may add to a group.
 */
export function listReachedHosts(
  side: PlaySide,
  plays: Plays,
  users: readonly FileUser[],
): readonly string[] {
  return users.flatMap((user) => listHostsOfUser(side, plays, user));
}

function listHostsOfUser(side: PlaySide, plays: Plays, user: FileUser): readonly string[] {
  if (user === 'all') return plays.inventory.listHosts();
  if (isPlay(user))
    return [...hostsOfPlays(plays)(user), ...(targetsLocalhost(user) ? ['localhost'] : [])];
  const { kind, owner } = user;
  const inventory = readInventory(side);
  if (kind === 'host_vars')
    return inventory.hosts.has(owner) || owner === 'localhost' ? [owner] : [];
  // The `owner` of `group_vars` is a group. Its hosts are its members, and those that a task may add to it.
  const members = new Set(inventory.membersOf(owner));
  return [...inventory.hosts].filter(
    (host) =>
      members.has(host) ||
      plays.project.plays.some((play) => plays.mayJoin(play, host, owner) !== undefined),
  );
}

const allHosts = oncePerObject(({ inventory }: PlaySide) => [
  ...new Set([...inventory.listHosts(), 'localhost']),
]);

/**
 * Sorts hosts into the order of the inventory, and drops those that it lacks. Only `localhost` is kept, as the last.
 */
export function sortHosts(side: PlaySide, hosts: readonly string[]): readonly string[] {
  const wanted = new Set(hosts);
  return allHosts(side).filter((host) => wanted.has(host));
}

/** The users of a file on one side. */
export interface SideUsers extends FileUse {
  readonly key: SideKey;
  readonly plays: Plays;
}

/**
 * Finds the users of a file on the side `sideKey`. If no playbook of `--playbook` uses it, the other playbooks are
 * asked too. If the file was a playbook on the old side, its old users are added, because an edit can take hosts away
 * from it.
 */
export function findReaches(
  sides: Both<PlaySide>,
  file: ChangedFile,
  sideKey: SideKey,
): readonly SideUsers[] {
  const findUsersOn = (key: SideKey): readonly SideUsers[] => {
    // `plays` has the playbooks that `--playbook` names, and `allPlays` has all.
    for (const openPlays of [sides[key].plays, sides[key].allPlays]) {
      const use = findUse(openPlays(), file[key]);
      if (use !== undefined) return [{ ...use, key, plays: openPlays() }];
    }
    return [];
  };
  const users = findUsersOn(sideKey);
  // This quick test spares the search among the old playbooks. A file without users is judged by its ending.
  const mayBePlaybook = users[0] ? users[0].kind === 'playbook' : /\.ya?ml$/.test(file.old);
  if (sideKey === 'old' || !mayBePlaybook || !existsOn(sides.old, file.old)) return users;
  const wasPlaybook = sides.old.allPlays().project.playbooks.some(({ path }) => path === file.old);
  return wasPlaybook ? [...users, ...findUsersOn('old')] : users;
}
