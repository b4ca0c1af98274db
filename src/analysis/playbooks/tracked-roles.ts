/**
 * Guesses where a role is that Ansible's search path lacks. If `playbooks/site.yml` names the role `web`, and
 * `roles_path` is not set, the guess is `roles/web`: the machine that deploys may well have another search path.
 *
 * A role is guessed if it is the only one of that name that the project tracks in Git, and no file of requirements
 * names it. Roles in tests and in other projects do not count. If there is none, the role that holds the playbook may
 * be meant, as in a repository that is itself a role.
 *
 * A guess is never silent: it prints a notice, unless the output of the command names the guess itself.
 */
import { basename, dirname, isAbsolute, join } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { createIgnoreTest } from '../../ansible/files/ignored-paths.js';
import { findEnclosingRole, goesByName } from './enclosing-role.js';
import { listRoleFolders, nameOfRole, type RoleSearch } from './locations.js';
import type { PlaybookFolder, Role } from './model.js';
import { findNeededSetting, linkAsRole, notifyOfGuess } from './needed-setting.js';
import { hasOwnInventory } from '../../ansible/environments/playbook-owners.js';
import type { Gap, ProjectFiles } from './project-files.js';
import { walkProject } from './project-walk.js';
import { isRequirements, listRequirements, readRequired } from './requirements.js';
import { looksLikeRole } from '../../ansible/files/role-folder.js';

/**
 * Guesses the role for a name that `findRole` does not find. Its `needs` is the setting with which Ansible would find
 * it.
 */
export function guessRole(files: ProjectFiles, name: string, search: RoleSearch): Role | undefined {
  const { system } = files;
  const { folder } = search;
  // `acme.web` for `acme.web.proxy`. A file of requirements may name the collection in place of the role.
  const collection = /^\w+\.\w+(?=\.)/.exec(name)?.[0] ?? name;
  const requiresRole = (path: string): boolean => {
    const required = readRequired(files, path);
    return required.has(name) || required.has(collection);
  };
  // Most missing roles are listed in the nearest requirements. Looking there first spares the walk of the project.
  if (listRequirements(files, folder).some(requiresRole)) return undefined;
  // An empty folder on the search path is a submodule that is not checked out.
  if (listRoleFolders(system, folder).some((home) => system.kindOf(join(home, name))))
    return undefined;
  const [tracked, secondOfName] = listTrackedRoles(files, name, search);
  const role = tracked ?? guessEnclosingRole(files, name, search);
  // There is no guess if no role was found, if no setting would make Ansible find it, or if two roles have the name.
  if (role?.needs === undefined || secondOfName !== undefined) return undefined;
  // The role may still be meant to be installed, by requirements elsewhere in the project.
  const { requirements, isComplete } = indexProject(files, folder.root);
  const isRequiredByProject = (path: string): boolean =>
    requiresRole(path) && !isForeign(files, path, folder);
  if (!isComplete || requirements.some(isRequiredByProject)) return undefined;
  notifyOfGuess(system, role.needs);
  guessesOf(files).set(role, { name, search });
  return role;
}

/**
 * The role whose folder has the playbook, if it goes by this name. It does not count if it asks for the name itself (as
 * the `parent`), since a role cannot depend on itself.
 */
function guessEnclosingRole(
  files: ProjectFiles,
  name: string,
  { folder, parent }: RoleSearch,
): Role | undefined {
  const path = findEnclosingRole(files, folder);
  if (path === undefined || path === parent?.path) return undefined;
  // `listTrackedRoles` uses the same cache. The leading line break keeps this key apart from its keys.
  const [role] = memo(rolesByQuestion(folder), `\n${name}`, () => {
    const needs = linkAsRole(files.system, path, name, folder.config);
    return goesByName(files, path, name) ? [{ name, path, needs }] : [];
  });
  return role;
}

/** The roles that were guessed so far, each with the name and search that led to it. */
export const guessesOf = oncePerObject(
  (_files: ProjectFiles) => new Map<Role, { readonly name: string; readonly search: RoleSearch }>(),
);

/**
 * The roles of the project that have the name of a missing role, which `gap` describes. Of a path such as
 * `/srv/ansible/roles/web`, only `web` counts.
 */
export function listNamesakes(
  files: ProjectFiles,
  gap: Gap,
  folder: PlaybookFolder,
): readonly Role[] {
  if (gap.isRole !== true || gap.kind === 'templated') return [];
  return listTrackedRoles(files, gap.name.replace(/^.*\broles\//, ''), { folder, collections: [] });
}

/** The roles of the project to which some search path would give this name. */
function listTrackedRoles(
  files: ProjectFiles,
  name: string,
  { folder, collections, parent }: RoleSearch,
): readonly Role[] {
  // A name with `.` or `..` among its folders, or an absolute one, does not depend on the search path.
  if (isAbsolute(name) || /(?:^|\/)\.\.?(?:\/|$)/.test(name)) return [];
  const { root, config } = folder;
  const { roles, isTracked } = indexProject(files, root);
  // Whether a short name is looked up in a collection: in that of the calling role, or else in those of the play.
  const searches = (collection: string): boolean =>
    parent === undefined ? collections.includes(collection) : parent.collection === collection;
  // What the folder of the role may be called: `base` for `os/base`, and `proxy` for `acme.web.proxy`.
  const folderNames = new Set([basename(name), name.slice(name.lastIndexOf('.') + 1)]);
  return memo(rolesByQuestion(folder), [name, parent?.collection, ...collections].join('\n'), () =>
    [...folderNames]
      .flatMap((folderName) => roles.get(folderName) ?? [])
      .flatMap((path): Role | [] => {
        // The setting, such as a `roles_path`, with which Ansible would find this folder under the name.
        const needs = findNeededSetting(files.system, path, { name, config, searches });
        if (needs === undefined || !isWithin(root, needs.folder)) return [];
        if (!isRole(files, path) || isForeign(files, path, folder) || !isTracked(path)) return [];
        return { name: nameOfRole(name, path), path, collection: needs.collection, needs };
      }),
  );
}

/** Caches the roles that were found for a name, so that equal calls give the same objects. */
const rolesByQuestion = oncePerObject(
  (_folder: PlaybookFolder) => new Map<string, readonly Role[]>(),
);

interface ProjectIndex {
  /** Maps a name to the folders of that name which look like a role, as one with `tasks/main.yml` does. */
  readonly roles: ReadonlyMap<string, readonly string[]>;
  readonly requirements: readonly string[];
  /** False if the walk stopped at its limit, so that any role may have a namesake. */
  readonly isComplete: boolean;
  /** True for a folder of `roles` unless Git ignores it. A new role counts before `git add`. */
  readonly isTracked: (role: string) => boolean;
}

/** Walks the project once, and notes its roles and files of requirements. */
function indexProject(files: ProjectFiles, root: string): ProjectIndex {
  const { all } = files;
  // `keep(owner, key, compute)` is a cache.
  return all.keep(indexProject, root, () => {
    const matchesGitIgnore = createIgnoreTest(all, [root]);
    // In a Git revision, what is only installed on this machine counts as ignored too.
    const isIgnored = (path: string): boolean =>
      all.revision?.isInstalled?.(path) === true || pathAndParents(path).some(matchesGitIgnore);
    // `enters` says which folders the walk enters. It skips `files/` and `templates/`, but notes them in
    // `contentFolders`, since a role may have nothing else.
    const contentFolders: string[] = [];
    const enters = (folder: string): boolean => {
      if (roleContent.test(folder)) contentFolders.push(folder);
      // Collections that Git ignores are installed ones, and hold no tracked role.
      return basename(folder) === 'ansible_collections'
        ? !isIgnored(folder)
        : !hasName(folder, /^(?:templates|files|tests|molecule)$/);
    };
    const walk = walkProject(all, root, enters);
    // Maps the folder of each role to the files and folders that make it look like one.
    // That folder is two levels above `web/tasks/main.yml`, and one above `web/files`.
    const filesOfRoles = groupedBy(
      [...walk.files.filter((path) => roleFile.test(path)), ...contentFolders],
      (path) => dirname(roleFile.test(path) ? dirname(path) : path),
    );
    return {
      roles: groupedBy([...filesOfRoles.keys()], (path) => basename(path)),
      requirements: walk.files.filter(
        (path) => isRequirements(files, root, path) && !roleFile.test(path),
      ),
      isComplete: walk.isComplete,
      isTracked: (role) => filesOfRoles.get(role)?.some((path) => !isIgnored(path)) === true,
    };
  });
}

/** Matches a file in a part of a role, such as `web/tasks/main.yml` or `web/library/probe.py`. */
const roleFile =
  /[/\\](?:(?:tasks|defaults|vars|meta|handlers)[/\\][^/\\]+\.ya?ml|(?:library|\w+_plugins)[/\\][^/\\]+)$/;
/** Matches `roles/web/files` and `roles/os/base/templates`. */
const roleContent = /[/\\]roles(?:[/\\][^/\\]+){1,2}[/\\](?:files|templates)$/;

/**
 * Whether a folder has one of these names. One directly in `roles/` does not count, since it is a role whatever its
 * name.
 */
function hasName(folder: string, names: RegExp): boolean {
  return names.test(basename(folder)) && basename(dirname(folder)) !== 'roles';
}

/** Each folder in `roles/` is a role, or a group of roles as in `roles/os/base`. */
function isRole({ system }: ProjectFiles, path: string): boolean {
  const parent = dirname(path);
  const isInGroup = basename(dirname(parent)) === 'roles' && !looksLikeRole(system, parent);
  return basename(parent) === 'roles' || isInGroup || looksLikeRole(system, path);
}

/**
 * Whether a path belongs to tests or to another project. Each folder above the path is asked, except those that are
 * above the playbook too. For `site.yml` and `legacy/roles/web`, these are `legacy/roles` and `legacy`.
 */
function isForeign({ all, system }: ProjectFiles, path: string, folder: PlaybookFolder): boolean {
  const ownFolders = [folder.path, system.realPath(folder.config.start)];
  const isOtherProject = (parent: string): boolean =>
    system.kindOf(join(parent, 'ansible.cfg')) === 'file' ||
    // Without an `ansible.cfg`, a folder is another project if it is named `test` or has an inventory. A folder that
    // holds an inventory of this run never is.
    (!folder.inventoryFolders.some((inUse) => isWithin(parent, system.realPath(inUse))) &&
      (hasName(parent, /^test$/) || hasOwnInventory(all, parent)));
  return pathAndParents(dirname(path))
    .filter((parent) => !ownFolders.some((inUse) => isWithin(parent, inUse)))
    .some((parent) => all.keep(folder, parent, () => isOtherProject(parent)));
}
