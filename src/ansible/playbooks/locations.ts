/** Where Ansible looks for the roles and collections of a playbook. */
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import { readSettingsFile, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { listCollectionsPaths } from '../plugin-setup/locations.js';
import type { PlaybookFolder, Role } from './model.js';
import type { ProjectFiles } from './project-files.js';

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

/** If the working directory has no settings of the project, the nearest above the playbook count. */
export function openPlaybookFolder(
  system: System,
  path: string,
  root: string,
  config: AnsibleConfig,
): PlaybookFolder {
  const hasOwn =
    system.env.ANSIBLE_CONFIG !== undefined ||
    (config.file !== undefined && isWithin(root, system.realPath(config.file.path)));
  const home = pathAndParents(hasOwn ? root : path).find(
    (folder) => isWithin(root, folder) && system.kindOf(join(folder, 'ansible.cfg')) === 'file',
  );
  if (hasOwn || home === undefined) return { path, config, workingFolders: [system.cwd] };
  const nearest = readSettingsFile(system, join(home, 'ansible.cfg'));
  return {
    path,
    config: { file: nearest.file, get: (setting) => config.get(setting) ?? nearest.get(setting) },
    workingFolders: [system.cwd, home],
  };
}

/** The value of `roles_path`. */
export function listRolesPaths(system: System, config: AnsibleConfig): readonly string[] {
  return (
    config.get(rolesPath)?.value ?? [
      join(expandPath(system, system.cwd, system.env.ANSIBLE_HOME ?? '~/.ansible'), 'roles'),
      '/usr/share/ansible/roles',
      '/etc/ansible/roles',
    ]
  );
}

/** Returns a function that computes something once for each folder of playbooks. */
function oncePerFolder<T>(
  compute: (system: System, folder: PlaybookFolder) => T,
): (system: System, folder: PlaybookFolder) => T {
  const bySystem = oncePerObject((system: System) =>
    oncePerObject((folder: PlaybookFolder) => compute(system, folder)),
  );
  return (system, folder) => bySystem(system)(folder);
}

/** The folders that hold nothing but roles, in Ansible's order. */
export const listRoleFolders = oncePerFolder((system, { path, config }) =>
  [join(path, 'roles'), ...listRolesPaths(system, config)].filter(
    (folder) => system.kindOf(folder) === 'folder',
  ),
);

export const listCollectionFolders = oncePerFolder((system, { path, config }) =>
  [join(path, 'collections'), ...listCollectionsPaths(system, config)].map((folder) =>
    join(folder, 'ansible_collections'),
  ),
);

/** The folder of an installed collection such as `acme.web`. */
export function findCollection(
  files: ProjectFiles,
  folder: PlaybookFolder,
  name: string,
): string | undefined {
  if (!/^\w+\.\w+$/.test(name)) return undefined;
  return listCollectionFolders(files.system, folder)
    .map((parent) => join(parent, ...name.split('.')))
    .find((candidate) => files.system.kindOf(candidate) === 'folder');
}

export interface RoleSearch {
  readonly folder: PlaybookFolder;
  /** The keyword `collections`. */
  readonly collections: readonly string[];
  /** The role that names the other as a dependency. */
  readonly parent?: Role | undefined;
}

/** An empty folder, such as a submodule that is not checked out, is not a role. */
export function findRole(files: ProjectFiles, name: string, search: RoleSearch): Role | undefined {
  const { folder, collections, parent } = search;
  const isRole = (path: string): boolean => files.listNames(path).length > 0;
  const qualified = /^(\w+\.\w+)\.([\w.]+)$/.exec(name);
  for (const collection of qualified === null ? collections : [qualified[1] ?? '']) {
    const home = findCollection(files, folder, collection);
    const path = home && join(home, 'roles', ...(qualified?.[2] ?? name).split('.'));
    if (path !== undefined && isRole(path)) return { name, path, collection };
  }
  const roleFolders = listRoleFolders(files.system, folder);
  const others = [...(parent ? [dirname(parent.path)] : []), folder.path, ...folder.workingFolders];
  for (const place of [...roleFolders, ...others]) {
    const path = resolve(place, name);
    if (!isRole(path)) continue;
    const isPlain = !isAbsolute(name) && !name.includes('..');
    const shortName = isPlain && !name.startsWith('roles/') ? name : basename(path);
    return { name: shortName, path: files.system.realPath(path), collection: undefined };
  }
  return undefined;
}
