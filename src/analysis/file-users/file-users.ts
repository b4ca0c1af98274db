/**
 * Finds the *users* of a file: the plays that run, render or load it, or the hosts whose variables name it. `diff`
 * needs them to know what a changed file can affect. It may find too many, but never too few.
 *
 * A file has *direct* users if Ansible loads it by its place, as it does with the files of a role (`loaded-places.ts`).
 * It also gets the users of its *namers*, the files that may name it (`file-namers.ts`), and so on along a chain:
 *
 *     site.yml  ->  roles/web/defaults/main.yml (`banner: motd.txt`)  ->  motd.txt
 *
 * The *use* of a file has its users and its kind. The kind `content` means that it is copied, rendered or run as it is.
 */
import { basename, join } from 'node:path';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import { type Play, type Project, listLoadedParents } from '../playbooks/model.js';
import { isUnreadCode, listFilesOfScope } from '../playbooks/reads.js';
import { contentsOf } from '../playbooks/scopes.js';
import { openNamers, type Namer } from './file-namers.js';
import { listLinkedPaths } from './linked-paths.js';
import {
  findDirectUse,
  listLoadedPaths,
  isPlay,
  type FileUse,
  type FileUser,
} from './loaded-places.js';
import { listOuterRoles } from './outer-roles.js';
import { listRoleCallers } from './role-callers.js';
import type { Origins } from './path-tests.js';

export type { FileUse, FileUser };
export { isPlay };

/**
 * Returns a function that gives the use of a real path, or undefined if nothing uses it. `sources` are the files of the
 * inventory.
 */
export function openFileUses(
  project: Project,
  sources: readonly string[],
): (path: string) => FileUse | undefined {
  const { files, root } = project;
  const inventoryFiles = new Set(sources.map(files.realPath));
  // A path, and the other paths that symbolic links give the same file.
  const listAliases = (path: string): readonly string[] => [
    path,
    ...listLinkedPaths(files.all, root, path),
  ];
  const findDirect = oncePerKey((path): FileUse | undefined =>
    inventoryFiles.has(path)
      ? { users: ['all'], kind: 'variables' }
      : joinUses(listAliases(path).flatMap((alias) => findDirectUse(project, alias) ?? [])),
  );
  const listLoaded = (): readonly string[] => [
    ...inventoryFiles,
    ...listLoadedPaths(project).filter(files.isOwn),
  ];
  const listNamers = openNamers(files.all, root, listLoaded, openOrigins(project, findDirect));
  // The files that call the role around a path, and have no direct users. If a play is known to run a caller, that play
  // is a direct user of the role already.
  const listUnknownCallers = (path: string): readonly string[] =>
    listRoleCallers(files.all, root, path).filter((caller) => findDirect(caller) === undefined);
  // Whether the file of a namer has users, or anything that may lead to users.
  const mayBeUsed = ({ file }: Namer): boolean =>
    findDirect(file) !== undefined || listNamers(file).length + listUnknownCallers(file).length > 0;
  // Joins the direct users of a path with those that its namers lead to.
  const findUse = (path: string): FileUse | undefined => {
    const direct = findDirect(path);
    // `{{ name }}.yml` fits the playbooks beside it, but does not mean them.
    if (direct?.kind === 'playbook' || direct?.kind === 'settings') return direct;
    const users = new Set(direct?.users);
    const aliases = listAliases(path);
    // A *vague* namer is a word that fits only a folder above the file, or only through a template. If the file has
    // direct users, such a word is mostly the name of its role, and does not count.
    const isRelevant = ({ isVague }: Namer): boolean => !isVague || direct === undefined;
    const namedIn = addUsers(users, new Set(aliases), {
      project,
      findDirect,
      listUnknownCallers,
      listNamers: (file) => listNamers(file).filter(isRelevant),
    });
    if (users.size === 0) return undefined;
    const namers = aliases.flatMap(listNamers);
    // If a file with direct users may copy or render this one, it is `content`, whose layout matters too.
    const readsText = namers.some((namer) => namer.readsText && findDirect(namer.file));
    const kind = readsText ? 'content' : (direct?.kind ?? 'content');
    const listComputedNamers = (): FileUse['computedNamers'] =>
      keepIfComputed(project, path, namers.filter(isRelevant))?.filter(mayBeUsed);
    if (direct)
      return narrowReadme(
        project,
        path,
        { ...direct, users: [...users], kind },
        listComputedNamers,
      );
    for (const play of listRivalReaders(project, namers)) users.add(play);
    return { users: [...users], kind, namedIn, computedNamers: listComputedNamers() };
  };
  return oncePerKey(findUse);
}

interface UserSearch {
  readonly project: Project;
  readonly findDirect: (path: string) => FileUse | undefined;
  readonly listNamers: (path: string) => readonly Namer[];
  readonly listUnknownCallers: (path: string) => readonly string[];
}

/**
 * Adds to `users` those of the files that name a file, directly or through others. `chain` starts with the paths of the
 * file, and grows while it is read. It is not followed past tasks, variables or playbooks that have direct users, such
 * as `defaults/main.yml` in the example above. Returns the first namer that has direct users.
 */
function addUsers(
  users: Set<FileUser>,
  chain: Set<string>,
  { project, findDirect, listNamers, listUnknownCallers }: UserSearch,
): string | undefined {
  let firstNamer: string | undefined;
  for (const file of chain) {
    const namers = listNamers(file);
    for (const play of listUnseenReaders(project, file, namers)) users.add(play);
    for (const caller of listUnknownCallers(file)) chain.add(caller);
    for (const namer of namers) {
      const use = findDirect(namer.file);
      if (use) firstNamer ??= namer.file;
      // A template of a role may also be rendered from outside the role, so its own namers count too.
      if (use === undefined || use.kind === 'content') chain.add(namer.file);
      for (const user of narrowToPlay(use?.users ?? [], namer)) users.add(user);
    }
  }
  return firstNamer;
}

/**
 * Returns the namers if all of them compute the name, as `src: keys/{{ item }}.pub` does, and otherwise undefined. A
 * run may then never pick the file. The fixed part of a computed name, such as `'keys/'` in `'keys/' + item`, is found
 * as a vague namer of its own.
 */
function keepIfComputed(
  project: Project,
  path: string,
  namers: readonly Namer[],
): readonly Namer[] | undefined {
  const placeOf = ({ file, range }: Namer): string => `${file} ${range?.start ?? ''}`;
  const computedPlaces = new Set(namers.filter(({ isComputed }) => isComputed).map(placeOf));
  const isComputed = (namer: Namer): boolean =>
    namer.isComputed || (namer.isVague && computedPlaces.has(placeOf(namer)));
  return namers.every(isComputed) && listUnseenReaders(project, path, namers).length === 0
    ? namers
    : undefined;
}

/**
 * All that lies in `files/` and `templates/` counts for the plays of its role, but a README only if a task may name it.
 * Returns undefined for a README without namers, and `use` itself for any other kind of file.
 */
function narrowReadme(
  project: Project,
  path: string,
  use: FileUse,
  listComputedNamers: () => FileUse['computedNamers'],
): FileUse | undefined {
  const isReadme = /^README(?:\.(?:md|rst|adoc|txt))?$/i.test(basename(path));
  if (!isReadme || use.kind !== 'content' || use.role === undefined) return use;
  const taskFiles = project.files.listFiles(join(use.role, 'tasks'));
  // Tasks that could not be read may name the README.
  if (taskFiles.some((file) => isUnreadCode(project, file))) return use;
  const computedNamers = listComputedNamers();
  return computedNamers?.length === 0 ? undefined : { ...use, computedNamers };
}

/**
 * If all namers of a file are only guesses, because they are vague or lie in an unknown folder, a role that is not
 * installed may be what really reads it. Returns the plays that have such a role.
 */
function listRivalReaders(project: Project, namers: readonly Namer[]): readonly Play[] {
  if (!namers.every(({ isVague, isNamesake }) => isVague || isNamesake)) return [];
  return project.plays.filter((play) =>
    contentsOf(project, play).gaps.some(({ kind }) => kind === 'missing-role'),
  );
}

/** Merges the uses that a file has under its several paths. */
function joinUses(uses: readonly FileUse[]): FileUse | undefined {
  const [first] = uses;
  const isContent = uses.some(({ kind }) => kind === 'content');
  return (
    first && {
      ...first,
      users: [...new Set(uses.flatMap(({ users }) => users))],
      kind: isContent ? 'content' : first.kind,
    }
  );
}

/** Returns a function that gives the folders in which the relative names of a file may start. */
function openOrigins(
  project: Project,
  findDirect: (path: string) => FileUse | undefined,
): (file: string) => Origins {
  const { root, inventoryFolders } = project;
  const listAllFolders = once(() => [...new Set([root, ...listLoadedParents(project)])]);
  return oncePerKey((file): Origins => {
    const { users = [], role } = findDirect(file) ?? {};
    const folders = users.flatMap((user) => (isPlay(user) ? user.folder.path : []));
    const isOnlyUsedByPlays = folders.length > 0 && folders.length === users.length;
    return {
      role,
      outerRoles: role === undefined ? [] : listOuterRoles(project, role),
      folders: isOnlyUsedByPlays
        ? [...new Set([...folders, ...inventoryFolders])]
        : listAllFolders(),
    };
  });
}

/**
 * The plays that may use a file in `files/` or `templates/` beside their playbook through code that could not be read.
 * There are none if a namer ends in the very name of the file.
 */
function listUnseenReaders(
  project: Project,
  path: string,
  namers: readonly Namer[],
): readonly Play[] {
  if (namers.some(({ isByName }) => isByName)) return [];
  return project.plays.filter(
    (play) =>
      ['files', 'templates'].some((name) => isWithin(join(play.folder.path, name), path)) &&
      hasUnreadCode(project)(play),
  );
}

/** Whether a play has a role that is not installed, or a template or tasks that are encrypted. */
const hasUnreadCode = oncePerObject((project: Project) =>
  oncePerObject((play: Play): boolean => {
    // `gaps` are the roles and files that could not be read. A scope is the play's own tasks, or one use of a role.
    const { gaps, scopes } = contentsOf(project, play);
    const isUnread = (path: string): boolean => isUnreadCode(project, path);
    return (
      gaps.some(({ kind, isRole }) => isRole && kind !== 'templated') ||
      scopes.some((scope) => listFilesOfScope(project, scope).some(isUnread)) ||
      // A role also finds the templates beside the playbook.
      project.files.listFiles(join(play.folder.path, 'templates')).some(isUnread)
    );
  }),
);

/**
 * If the name is written in one play of a playbook, only that play uses the file. The `range` of a namer is the
 * top-level item of its file that has the name.
 */
function narrowToPlay(users: readonly FileUser[], { file, range }: Namer): readonly FileUser[] {
  const isAround = ({ node: { source, start } }: Play): boolean =>
    range !== undefined && source.path === file && range.start <= start && start < range.end;
  const enclosingPlays = users.filter((user) => isPlay(user) && isAround(user));
  return enclosingPlays.length === 0 ? users : enclosingPlays;
}
