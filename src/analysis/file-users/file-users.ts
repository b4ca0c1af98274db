/**
 * Who reaches a file: the plays that run, render or load it, and the variables that name it. It may
 * find too many, but never too few.
 */
import { basename, join } from 'node:path';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Play, Project } from '../playbooks/model.js';
import { isUnreadCode, listFilesOfScope } from '../playbooks/reads.js';
import { contentsOf } from '../playbooks/scopes.js';
import { openNamers, type Namer, type Origins } from './file-namers.js';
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

export type { FileUse, FileUser };
export { isPlay };

/** `sources` are the files of the inventory. The function takes the real path of a file or folder. */
export function openFileUses(
  project: Project,
  sources: readonly string[],
): (path: string) => FileUse | undefined {
  const { files, root } = project;
  const ownFiles = new Set(sources.map((path) => files.system.realPath(path)));
  const listPaths = (path: string): readonly string[] => [
    path,
    ...listLinkedPaths(files.all, root, path),
  ];
  const uses = new Map<string, FileUse | undefined>();
  const findDirect = (path: string): FileUse | undefined =>
    memo(uses, path, () =>
      ownFiles.has(path)
        ? { users: ['all'], kind: 'variables', role: undefined }
        : joinUses(listPaths(path).flatMap((own) => findDirectUse(project, own) ?? [])),
    );
  const listLoaded = (): readonly string[] => [
    ...ownFiles,
    ...listLoadedPaths(project).filter((path) => files.isOwn(path)),
  ];
  const listNamers = openNamers(files.all, root, listLoaded, openOrigins(project, findDirect));
  // The roles of a file that a play is known to run have their users already.
  const listUnknownCallers = (path: string): readonly string[] =>
    listRoleCallers(files.all, root, path).filter((caller) => findDirect(caller) === undefined);
  const mayBeUsed = ({ file }: Namer): boolean =>
    findDirect(file) !== undefined || listNamers(file).length + listUnknownCallers(file).length > 0;
  const find = (path: string): FileUse | undefined => {
    const direct = findDirect(path);
    // `{{ name }}.yml` fits the playbooks beside it, but does not mean them.
    if (direct?.kind === 'playbook' || direct?.kind === 'settings') return direct;
    const users = new Set(direct?.users);
    const ownPaths = listPaths(path);
    // A vague word mostly names the role that has the file.
    const counts = ({ isVague }: Namer): boolean => !isVague || direct === undefined;
    const namedIn = addUsers(users, new Set(ownPaths), {
      project,
      findDirect,
      listUnknownCallers,
      listNamers: (named) => listNamers(named).filter(counts),
    });
    if (users.size === 0) return undefined;
    const namers = ownPaths.flatMap(listNamers);
    const readsText = namers.some((namer) => namer.readsText && findDirect(namer.file));
    const kind = readsText ? 'content' : (direct?.kind ?? 'content');
    const listComputed = (): FileUse['computedNamers'] =>
      keepIfComputed(project, path, namers.filter(counts))?.filter(mayBeUsed);
    if (direct)
      return narrowReadme(project, path, { ...direct, users: [...users], kind }, listComputed);
    for (const play of listRivalReaders(project, namers)) users.add(play);
    return { users: [...users], kind, role: undefined, namedIn, computedNamers: listComputed() };
  };
  const answers = new Map<string, FileUse | undefined>();
  return (path) => memo(answers, path, find);
}

interface UserSearch {
  readonly project: Project;
  readonly findDirect: (path: string) => FileUse | undefined;
  readonly listNamers: (path: string) => readonly Namer[];
  readonly listUnknownCallers: (path: string) => readonly string[];
}

/** Adds the users of the files that name those of `chain`, directly or not. Returns the first such file that is known to be used. */
function addUsers(
  users: Set<FileUser>,
  chain: Set<string>,
  { project, findDirect, listNamers, listUnknownCallers }: UserSearch,
): string | undefined {
  let first: string | undefined;
  for (const named of chain) {
    const namers = listNamers(named);
    for (const play of listUnseenReaders(project, named, namers)) users.add(play);
    for (const caller of listUnknownCallers(named)) chain.add(caller);
    for (const namer of namers) {
      const use = findDirect(namer.file);
      if (use) first ??= namer.file;
      if (mayHaveOtherUsers(use)) chain.add(namer.file);
      for (const user of narrowToPlay(use?.users ?? [], namer)) users.add(user);
    }
  }
  return first;
}

/**
 * Undefined unless only computed names lead to a file. The fixed part of one, such as `'keys/'` in `'keys/' + item`, is
 * also found as a vague word.
 */
function keepIfComputed(
  project: Project,
  path: string,
  namers: readonly Namer[],
): readonly Namer[] | undefined {
  const placeOf = ({ file, range }: Namer): string => `${file} ${range?.start ?? ''}`;
  const computing = new Set(namers.filter(({ isComputed }) => isComputed).map(placeOf));
  const isComputed = (namer: Namer): boolean =>
    namer.isComputed || (namer.isVague && computing.has(placeOf(namer)));
  return namers.every(isComputed) && listUnseenReaders(project, path, namers).length === 0
    ? namers
    : undefined;
}

/** All that lies in `files/` and `templates/` counts for the plays of its role, but a README only if a task may name it. */
function narrowReadme(
  project: Project,
  path: string,
  use: FileUse,
  listComputed: () => FileUse['computedNamers'],
): FileUse | undefined {
  const isReadme = /^README(?:\.(?:md|rst|adoc|txt))?$/i.test(basename(path));
  if (!isReadme || use.kind !== 'content' || use.role === undefined) return use;
  const taskFiles = project.files.listFiles(join(use.role, 'tasks'));
  if (taskFiles.some((file) => isUnreadCode(project, file))) return use;
  const computedNamers = listComputed();
  return computedNamers?.length === 0 ? undefined : { ...use, computedNamers };
}

/** If the names that lead to a file are only guesses, a role that is not installed may be what really reads it. */
function listRivalReaders(project: Project, namers: readonly Namer[]): readonly Play[] {
  if (!namers.every(({ isVague, isNamesake }) => isVague || isNamesake)) return [];
  return project.plays.filter((play) =>
    contentsOf(project, play).gaps.some(({ kind }) => kind === 'missing-role'),
  );
}

/** A template of a role may be rendered from outside it too. */
function mayHaveOtherUsers(direct: FileUse | undefined): boolean {
  return direct === undefined || direct.kind === 'content';
}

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

function openOrigins(
  project: Project,
  findDirect: (path: string) => FileUse | undefined,
): (file: string) => Origins {
  const { root, inventoryFolders } = project;
  const everywhere = once(() => [
    ...new Set([root, ...inventoryFolders, ...project.plays.map(({ folder }) => folder.path)]),
  ]);
  const origins = new Map<string, Origins>();
  const findOrigins = (file: string): Origins => {
    const { users = [], role } = findDirect(file) ?? {};
    const folders = users.flatMap((user) => (isPlay(user) ? user.folder.path : []));
    const isOfPlays = folders.length > 0 && folders.length === users.length;
    return {
      role,
      outerRoles: role === undefined ? [] : listOuterRoles(project, role),
      folders: isOfPlays ? [...new Set([...folders, ...inventoryFolders])] : everywhere(),
    };
  };
  return (file) => memo(origins, file, findOrigins);
}

/** Code that was not read may use the `files` and `templates` beside the playbook that nothing names. */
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

/** A name in a play is not one of the other plays of its playbook. */
function narrowToPlay(users: readonly FileUser[], { file, range }: Namer): readonly FileUser[] {
  const isAround = ({ node: { source, start } }: Play): boolean =>
    range !== undefined && source.path === file && range.start <= start && start < range.end;
  const own = users.filter((user) => isPlay(user) && isAround(user));
  return own.length === 0 ? users : own;
}
