/** Who uses a file on one side of `diff`, and which hosts that means. */
import { isPlay, type FileUse, type FileUser } from '../../analysis/file-users/file-users.js';
import { findFileUse, type NameScope } from '../../analysis/names/scope.js';
import { listHostsOfPlay, type Plays } from '../../analysis/traces/open-plays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import type { ChangedFile } from './changed-files.js';
import { readInventory, targetsLocalhost, type PlaySide } from './play-side.js';
import type { Play } from '../../analysis/playbooks/model.js';

/** The files in which the names of a side are looked for. */
export function toNameScope({ project, inventory }: Plays): NameScope {
  return { project, sources: inventory.sourceFiles };
}

export function findUse(plays: Plays, path: string): FileUse | undefined {
  return findFileUse(toNameScope(plays), path);
}

const hostsOfPlays = oncePerObject((plays: Plays) =>
  oncePerObject((play: Play) => listHostsOfPlay(plays, play)),
);

/** With `localhost` if a play names it, although the inventory need not have it. */
export function listReachedHosts(side: PlaySide, plays: Plays, user: FileUser): readonly string[] {
  if (user === 'all') return plays.inventory.listHosts();
  if (isPlay(user))
    return [...hostsOfPlays(plays)(user), ...(targetsLocalhost(user) ? ['localhost'] : [])];
  const { kind, owner } = user;
  const read = readInventory(side);
  if (kind === 'host_vars') return read.hosts.has(owner) || owner === 'localhost' ? [owner] : [];
  const members = new Set(read.membersOf(owner));
  return [...read.hosts].filter(
    (host) =>
      members.has(host) ||
      plays.project.plays.some((play) => plays.mayJoin(play, host, owner) !== undefined),
  );
}

const allHosts = oncePerObject(({ inventory }: PlaySide) => [
  ...new Set([...inventory.listHosts(), 'localhost']),
]);

/** In the order of the inventory. `localhost` comes last unless the inventory has it. */
export function sortHosts(side: PlaySide, hosts: ReadonlySet<string>): readonly string[] {
  return allHosts(side).filter((host) => hosts.has(host));
}

/** The users of a file on one side. */
export interface SideUsers extends FileUse {
  readonly key: SideKey;
  readonly plays: Plays;
}

/** What the named playbooks do not reach may be a file of another one. A playbook can lose hosts. */
export function findReaches(
  sides: Both<PlaySide>,
  file: ChangedFile,
  own: SideKey,
): readonly SideUsers[] {
  const findOn = (key: SideKey): readonly SideUsers[] => {
    for (const open of [sides[key].plays, sides[key].allPlays]) {
      const use = findUse(open(), file[key]);
      if (use !== undefined) return [{ ...use, key, plays: open() }];
    }
    return [];
  };
  const reaches = findOn(own);
  const mayBePlaybook = reaches[0] ? reaches[0].kind === 'playbook' : /\.ya?ml$/.test(file.old);
  const isInOld = sides.old.inventory.files.system.kindOf(file.old) !== undefined;
  if (own === 'old' || !mayBePlaybook || !isInOld) return reaches;
  const wasPlaybook = sides.old.allPlays().project.playbooks.some(({ path }) => path === file.old);
  return wasPlaybook ? [...reaches, ...findOn('old')] : reaches;
}
