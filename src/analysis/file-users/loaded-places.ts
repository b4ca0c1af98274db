/**
 * Says for whom Ansible loads a file by its place in the project: a playbook for its plays, `roles/web/templates/` for
 * the plays that use the role, `group_vars/db.yml` for the hosts of `db`, and `ansible.cfg` and plugins for all plays
 * beside them. Files that only a name in a task or variable leads to are left to `file-users.ts`.
 */
import { basename, dirname, join } from 'node:path';
import { pushAll, addIfNew } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerKey, oncePerObject } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import { listNamedFiles } from '../playbooks/loaded-files.js';
import { listRoleFolders } from '../playbooks/locations.js';
import {
  type Play,
  type Project,
  type RoleUse,
  type Playbook,
  listPlayFolders,
  listPlaybookFiles,
} from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import { listRequirements, readRequired } from '../playbooks/requirements.js';
import { listNamesakes } from '../playbooks/tracked-roles.js';
import { contentsOf, linksOf, listLinkedRoles } from '../playbooks/scopes.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import type { Namer } from './file-namers.js';
import { listPluginsBeside, listPluginFolders } from './plugin-folders.js';
import {
  hidesRoles,
  listPossibleUsers,
  listRoleParents,
  type SearchingPlay,
} from './unknown-roles.js';
import { hasVariablesName } from '../playbooks/all-files.js';

/** A play, the group or host (`owner`) of a file in `group_vars` or `host_vars`, or all hosts. */
export type FileUser = Play | { readonly kind: VarsKind; readonly owner: string } | 'all';

export interface FileUse {
  readonly users: readonly FileUser[];
  /** What the file is to Ansible. `content` is copied, rendered or run as it is, so its layout matters too. */
  readonly kind: 'playbook' | 'tasks' | 'variables' | 'settings' | 'content';
  /** The folder of the role that has it. */
  readonly role?: string | undefined;
  /** Set by `file-users.ts` if no play loads the file: another file, which is in use and may name this one. */
  readonly namedIn?: string | undefined;
  /** The places that name the file, if all of them compute the name. Its users may then all pick other files. */
  readonly computedNamers?: readonly Namer[] | undefined;
}

/** The use of one file, or of a folder with all that is in it. */
type LoadedPlace = Omit<FileUse, 'users'> & { readonly users: Set<FileUser> };

/** For whom Ansible loads the file at a real path, and as what. Undefined if it does not load the file by its place. */
export function findDirectUse(project: Project, path: string): FileUse | undefined {
  const { files } = project;
  const { places } = listPlaces(project);
  const usesAround = listUsesAround(project)(path);
  // The path is a folder if it is a link or a submodule. It then stands for all that is in it.
  const usesInside = files.isFolder(path)
    ? [...places].flatMap(([loadedPath, uses]) => (isWithin(path, loadedPath) ? uses : []))
    : [];
  const allUses = [...usesAround, ...usesInside];
  const users = [...new Set(allUses.flatMap((use) => [...use.users]))];
  const owner = findVarsOwner(project, path);
  if (owner !== undefined) return { users: [owner, ...users], kind: 'variables' };
  const [first] = allUses;
  if (first === undefined) return isUnreadPlaybook(project, path) ? unreadPlaybook : undefined;
  // A file of requirements stays `settings`, even if a name such as `{{ os }}-{{ release }}.yml` happens to fit it, as
  // it fits `galaxy-requirements.yml`.
  if (usesAround.some(({ kind }) => kind === 'settings') && readRequired(files, path).size > 0)
    return { users, kind: 'settings' };
  // A folder counts as `content`, and so does a file with any such use. Otherwise the nearest use gives the kind.
  const isContent = usesInside.length > 0 || allUses.some(({ kind }) => kind === 'content');
  const role = allUses.find((use) => use.role !== undefined)?.role;
  return { users, kind: isContent ? 'content' : first.kind, role };
}

/** Returns a function that lists the uses of a path itself, and then those of the folders above it. */
const listUsesAround = oncePerObject((project: Project) => {
  const list: (path: string) => readonly LoadedPlace[] = oncePerKey((path) => [
    ...(listPlaces(project).places.get(path) ?? []),
    ...listUsesAsUnknownRole(project, path),
    ...(dirname(path) === path ? [] : list(dirname(path))),
  ]);
  return list;
});

/**
 * A play may use roles whose names only a run knows, as with `include_role: {name: "{{ app }}"}`. If `part` is a folder
 * such as `roles/web/tasks`, this gives the plays that may use `roles/web` in that way.
 */
function listUsesAsUnknownRole(project: Project, part: string): readonly LoadedPlace[] {
  const { playsByRolesFolder } = listPlaces(project);
  const kind = playsByRolesFolder.size === 0 ? undefined : findKindOfPart(basename(part));
  if (kind === undefined) return [];
  const role = dirname(part);
  const users = new Set(listPossibleUsers(project, playsByRolesFolder, role));
  return users.size === 0 ? [] : [{ users, kind, role }];
}

/** The playbooks, and the files of tasks and variables. In a role, other files than YAML and JSON are left out. */
export function listLoadedPaths(project: Project): readonly string[] {
  const { files } = project;
  return [...listPlaces(project).places].flatMap(([path, uses]) => {
    if (uses.every(({ kind }) => kind === 'content' || kind === 'settings')) return [];
    if (!files.isFolder(path)) return path;
    return files.listFiles(path).filter(hasVariablesName);
  });
}

const unreadPlaybook: FileUse = { users: ['all'], kind: 'playbook' };

/** Whether a file is a playbook that could not be read, or whose imports all lead nowhere. `gaps` records both. */
function isUnreadPlaybook({ gaps, files }: Project, path: string): boolean {
  return gaps.some(({ span: { source } }) => files.realPath(source.path) === path);
}

/** The group or host of a file in a `group_vars` or `host_vars` that Ansible reads. */
function findVarsOwner(project: Project, path: string): FileUser | undefined {
  const { plays, inventoryFolders, files } = project;
  const { kind, home, inner } = classifyPath(project, path);
  if (kind !== 'group_vars' && kind !== 'host_vars') return undefined;
  const [entry = ''] = inner.split(/[/\\]/);
  const isLoadedName = basename(path) === entry || hasVariablesName(path);
  const isInLoadedFolder =
    inventoryFolders.some((folder) => files.realPath(folder) === home) ||
    plays.some(({ folder }) => folder.path === home);
  return isLoadedName && isInLoadedFolder
    ? { kind, owner: entry.replace(/\.(?:ya?ml|json)$/, '') }
    : undefined;
}

const pluginFolder = /^(?:library|module_utils|plugins|\w+_plugins)$/;

/** What the files in this folder of a role are. Undefined if Ansible ignores the folder. */
function findKindOfPart(name: string): FileUse['kind'] | undefined {
  if (/^(?:tasks|handlers|meta)$/.test(name)) return 'tasks';
  if (/^(?:defaults|vars)$/.test(name)) return 'variables';
  return /^(?:templates|files)$/.test(name) || pluginFolder.test(name) ? 'content' : undefined;
}

/**
 * Collects all that the plays load. `places` maps real paths to their uses. `playsByRolesFolder` has the plays that may
 * use any role in a folder, because one of their `gaps` may hide roles. A gap is a role or file that could not be read.
 */
const listPlaces = oncePerObject((project: Project) => {
  const { files } = project;
  const places = new Map<string, LoadedPlace[]>();
  const playsByRolesFolder = new Map<string, SearchingPlay[]>();
  // A path has at most one use of each kind, which collects all its users.
  const add: Add = (path, kind, users, role) => {
    const uses = memo(places, files.realPath(path), () => []);
    const place = uses.find((use) => use.kind === kind) ?? { users: new Set(), kind, role };
    if (!uses.includes(place)) uses.push(place);
    for (const user of users) place.users.add(user);
  };
  const playsOfRoles = new Map<string, Set<Play>>();
  for (const { path, plays } of project.playbooks) add(path, 'playbook', plays);
  for (const play of project.plays) {
    for (const path of listPlaybookFiles(play)) add(path, 'playbook', [play]);
    // There is one scope for the play's own tasks, and one for each `use` of a role.
    const { scopes, gaps } = contentsOf(project, play);
    for (const path of scopes.flatMap(({ taskFiles }) => taskFiles)) add(path, 'tasks', [play]);
    const roles = [
      ...scopes.flatMap(({ use }) => use?.role.path ?? []),
      ...followNamesakes(project, play),
    ];
    for (const role of roles) memo(playsOfRoles, role, () => new Set()).add(play);
    if (gaps.some(hidesRoles))
      for (const [parent, hasOnlyRoles] of listRoleParents(project, play.folder))
        memo(playsByRolesFolder, files.realPath(parent), () => []).push({ play, hasOnlyRoles });
    // A missing role would be used if it appeared on the search path.
    for (const { name } of gaps.filter(({ kind }) => kind === 'missing-role'))
      for (const parent of listRoleFolders(files.system, play.folder))
        add(join(parent, name), 'content', [play], join(parent, name));
  }
  // Each folder of a role, such as `tasks` or `templates`, counts for all plays that use the role.
  for (const [role, plays] of playsOfRoles)
    for (const name of files.listNames(role)) {
      const kind = findKindOfPart(name);
      // The plugins of a role stay loaded for the rest of a run.
      const users = pluginFolder.test(name) ? withPlaysOfSameRun(project, plays) : plays;
      if (kind !== undefined) add(join(role, name), kind, users, role);
    }
  // The files of `vars_files` and `include_vars`.
  for (const { paths, plays } of listNamedFiles(project))
    for (const path of paths) add(path, 'variables', plays);
  addSettingsAndPlugins(project, add);
  return { places, playsByRolesFolder };
});

/**
 * The folders of the project that have the name of a role which the play misses, and the roles that these use in turn.
 * The machine that deploys may have another search path, and find the role there.
 */
function followNamesakes(project: Project, play: Play): ReadonlySet<string> {
  const toUses = (gap: Gap): readonly RoleUse[] =>
    listNamesakes(project.files, gap, play.folder).map((role) => ({
      role,
      how: 'roles',
      node: play.node,
      vars: [],
    }));
  const paths = new Set<string>();
  const uses = contentsOf(project, play).gaps.flatMap(toUses);
  // The loop also visits the uses that it appends.
  for (const use of uses) {
    if (!addIfNew(paths, use.role.path)) continue;
    // The roles that this role depends on or includes, and those of them that are missing.
    const links = linksOf(project, play, use);
    pushAll(uses, [...listLinkedRoles(links), ...links.gaps.flatMap(toUses)]);
  }
  return paths;
}

type Add = (
  path: string,
  kind: LoadedPlace['kind'],
  users: Iterable<FileUser>,
  role?: string,
) => void;

/** The settings and plugins with which Ansible runs. */
function addSettingsAndPlugins(project: Project, add: Add): void {
  for (const folder of listPlayFolders(project)) {
    const plays = withPlaysOfSameRun(
      project,
      new Set(project.plays.filter((play) => play.folder === folder)),
    );
    for (const path of listPluginFolders(project, folder)) add(path, 'content', plays);
    for (const path of listRequirements(project.files, folder)) add(path, 'settings', plays);
    if (folder.config.file) add(folder.config.file.path, 'settings', plays);
  }
  // A playbook that only imports others has plugins too.
  for (const { path, plays } of project.playbooks)
    for (const plugins of listPluginsBeside(project, dirname(path))) add(plugins, 'content', plays);
  // The plugins and settings that read the inventory affect all hosts.
  for (const folder of project.inventoryFolders.map(project.openFolder)) {
    for (const path of listPluginFolders(project, folder))
      // Such as `vars_plugins` or `plugins/inventory`.
      if (/(?:vars|inventory)(?:_plugins)?$/.test(path)) add(path, 'content', ['all']);
    if (folder.config.file) add(folder.config.file.path, 'settings', ['all']);
  }
}

/** The plays, and those that run in a playbook with one of them. */
function withPlaysOfSameRun(project: Project, plays: ReadonlySet<Play>): readonly Play[] {
  const playbooks = new Set([...plays].flatMap((play) => listPlaybooks(project, play)));
  return [...new Set([...plays, ...[...playbooks].flatMap((playbook) => playbook.plays)])];
}

/** How Ansible itself loads a file. Undefined for a file that only a task or a template names. */
export function findLoadedUse(project: Project, path: string): FileUse | undefined {
  return findDirectUse(project, project.files.realPath(path));
}

/** The plays that load a playbook, a file of tasks or variables, or the role around a file. */
export function listLoadingPlays(project: Project, path: string): readonly Play[] {
  return findLoadedUse(project, path)?.users.filter(isPlay) ?? [];
}

/** The playbooks that run a play, also through imports. */
export function listPlaybooks(project: Project, user: FileUser): readonly Playbook[] {
  return (indexPlaybooks(project).get(user) ?? []).map(({ playbook }) => playbook);
}

const indexPlaybooks = oncePerObject(({ playbooks }: Project) =>
  groupedBy(
    playbooks.flatMap((playbook) => playbook.plays.map((play) => ({ play, playbook }))),
    ({ play }): FileUser => play,
  ),
);

export function isPlay(user: FileUser): user is Play {
  return typeof user === 'object' && 'node' in user;
}
