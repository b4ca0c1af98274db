/**
 * Finds a role by its name, where Ansible looks for it: in collections, in `roles/` beside the playbook, in
 * `roles_path`, beside the role that depends on it, beside the playbook, and in the working directory.
 */
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { once } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Span } from '../../base/source/source.js';
import {
  readAnsibleConfig,
  skipsConfigIn,
  startWithConfig,
  type AnsibleConfig,
} from '../../formats/ansible-config/read-config.js';
import type { Files } from '../../ansible/files/files.js';
import { listPackageFolders } from '../../ansible/plugin-setup/python-packages.js';
import {
  findCollection,
  listGalaxyFolders,
  listSourceCollections,
  oncePerFolder,
} from './collections.js';
import type { PlaybookFolder, Role } from './model.js';
import type { ProjectFiles } from './project-files.js';
import { findAnsibleHome } from '../../ansible/plugin-setup/locations.js';

const rolesPath = {
  type: 'pathspec',
  env: ['ANSIBLE_ROLES_PATH'],
  ini: ['defaults.roles_path'],
} as const;

export const privateRoleVars = {
  type: 'boolean',
  env: ['ANSIBLE_PRIVATE_ROLE_VARS'],
  ini: ['defaults.private_role_vars'],
} as const;

/**
 * Pairs a folder of playbooks with its settings. If the `ansible.cfg` in use is not one of the project, the nearest one
 * at or above the folder counts.
 */
export function openPlaybookFolder(
  all: Files,
  path: string,
  project: Pick<PlaybookFolder, 'root' | 'inventoryFolders'>,
): PlaybookFolder {
  const { system, machine } = all;
  const { file } = all.config();
  const keepsConfig =
    system.env.ANSIBLE_CONFIG !== undefined ||
    (file !== undefined && isWithin(project.root, system.realPath(file.path)));
  const nearest = (keepsConfig ? [] : pathAndParents(path))
    .filter((folder) => isWithin(project.root, folder))
    .map((folder) => join(folder, 'ansible.cfg'))
    .find(
      (candidate) =>
        system.kindOf(candidate) === 'file' && !skipsConfigIn(system, dirname(candidate)),
    );
  const config =
    nearest === undefined ? all.config() : readAnsibleConfig(startWithConfig(system, nearest));
  // `machine` is the real file system, while `system` may show a Git revision, which lacks a virtual environment in the
  // project.
  const listPackaged = once(() =>
    listPackageFolders(machine, config)
      .map((folder) => join(folder, 'ansible_collections'))
      .filter((folder) => machine.kindOf(folder) === 'folder')
      .map((folder) => machine.realPath(folder)),
  );
  return { ...project, path, config, listPackaged };
}

/** The value of `roles_path`. */
export function listRolesPaths(system: System, config: AnsibleConfig): readonly string[] {
  return (
    config.get(rolesPath)?.value ?? [
      join(findAnsibleHome(system, config), 'roles'),
      '/usr/share/ansible/roles',
      '/etc/ansible/roles',
    ]
  );
}

/** The folders that hold nothing but roles, in Ansible's order. */
export const listRoleFolders = oncePerFolder((system, { path, config }) =>
  [
    join(path, 'roles'),
    ...listRolesPaths(system, config),
    ...listGalaxyFolders(system, 'roles'),
  ].filter((folder) => system.kindOf(folder) === 'folder'),
);

/** The folders of a role from which Ansible loads files by itself. */
export const roleParts = ['tasks', 'handlers', 'defaults', 'vars', 'meta'] as const;

/**
 * Whether a folder has YAML files in `tasks/`, `defaults/`, `vars/`, `meta/` or `handlers/`. This check is needed
 * because `roles_path` can name any folder, such as `/`.
 */
export function hasRoleFiles(system: System, path: string): boolean {
  return roleParts.some((part) =>
    system
      .listFolder(join(path, part))
      ?.some((name) => /^main(?:\.json)?$|^[^.].*\.ya?ml$/.test(name)),
  );
}

/** What decides, besides its name, which role is meant. */
export interface RoleSearch {
  readonly folder: PlaybookFolder;
  /** The keyword `collections`. */
  readonly collections: readonly string[];
  /** Set for a dependency: the role that depends on it. */
  readonly parent?: Role | undefined;
  /** True for `include_role`, whose role is looked up while the play runs. */
  readonly isIncluded?: boolean;
  /** Evaluates a name that Ansible needs while it loads the play. */
  readonly resolve?: ((name: string, span: Span) => string) | undefined;
}

/** An empty folder, such as a submodule that is not checked out, is not a role. */
export function findRole(files: ProjectFiles, name: string, search: RoleSearch): Role | undefined {
  const { folder, parent, isIncluded } = search;
  const { system } = files;
  // The *default collection* is the first in which Ansible looks for a short name. Importing a playbook of a collection
  // changes the default. An entry of `roles` sees the default at the time when its play is loaded (`atLoad`). An
  // include is looked up later, and sees the default after all plays are loaded (`atEnd`).
  const defaultCollection = isIncluded === true ? folder.run?.atEnd : folder.run?.atLoad;
  const isRole = (path: string): boolean => files.listNames(path).length > 0;
  // `acme.web.proxy` names the collection `acme.web`, and the role `proxy` in it.
  const [, namedCollection, shortName = name] = /^(\w+\.\w+)\.([\w.]+)$/.exec(name) ?? [];
  const findInCollections = (collections: readonly string[]): Role | undefined => {
    for (const collection of collections) {
      const home = findCollection(system, folder, collection);
      const path = home && join(home, 'roles', ...shortName.split('.'));
      if (path !== undefined && isRole(path)) return { name, path, collection, defaultCollection };
    }
    return undefined;
  };
  // Collections come first: the one that the name gives, or for a short name those that the play or role searches.
  const inCollection = findInCollections(
    namedCollection === undefined ? listSearched(search) : [namedCollection],
  );
  if (inCollection !== undefined) return inCollection;
  // Then the folders of roles, and last those of the depending role, the playbook and the working directory.
  const lastResorts = [...(parent ? [dirname(parent.path)] : []), folder.path, folder.config.start];
  for (const place of [...listRoleFolders(system, folder), ...lastResorts]) {
    const path = resolve(place, name);
    if (!isRole(path)) continue;
    return {
      name: nameOfRole(name, path),
      path: system.realPath(path),
      defaultCollection,
    };
  }
  // A playbook in the source folder of a collection may name its roles, which Ansible finds once that is installed.
  const sources = /^\w+$/.test(name) ? [...listSourceCollections(system, folder)] : [];
  return findInCollections(
    sources.flatMap(([collection, home]) => (isWithin(home, folder.path) ? collection : [])),
  );
}

/** A role that is written as a path has the name of its folder. */
export function nameOfRole(written: string, path: string): string {
  const isPath = isAbsolute(written) || written.includes('..') || written.startsWith('roles/');
  return isPath ? basename(path) : written;
}

/**
 * The collections in which Ansible looks for a short name. The keyword `collections` does not count for dependencies.
 */
function listSearched({
  folder: { run },
  collections,
  parent,
  isIncluded,
}: RoleSearch): readonly string[] {
  if (parent !== undefined) return [parent.collection ?? [], parent.defaultCollection ?? []].flat();
  // Ansible puts the default collection in front of the list in `collections` when it loads the play. So an include
  // gets the later default, `atEnd`, only if there is no such list.
  const defaultCollection =
    isIncluded === true && collections.length === 0 ? run?.atEnd : run?.atLoad;
  return defaultCollection === undefined || collections.includes(defaultCollection)
    ? collections
    : [defaultCollection, ...collections];
}
