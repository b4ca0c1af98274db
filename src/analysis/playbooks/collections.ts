/**
 * Finds the collections that a playbook can use. They are searched in this order:
 * - installed ones, in `collections/` beside the playbook or on the path of the settings;
 * - *source collections*: folders with a `galaxy.yml`, such as the repository that holds the playbook;
 * - those among Ansible's Python packages.
 */
import { basename, dirname, join, resolve, sep } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { listCollectionsPaths } from '../../ansible/plugin-setup/locations.js';
import type { PlaybookFolder } from './model.js';
import { runFolder } from '../../base/source/display-name.js';

/** Returns a function that computes something once for each folder of playbooks. */
export function oncePerFolder<T>(
  compute: (system: System, folder: PlaybookFolder) => T,
): (system: System, folder: PlaybookFolder) => T {
  const bySystem = oncePerObject((system: System) =>
    oncePerObject((folder: PlaybookFolder) => compute(system, folder)),
  );
  return (system, folder) => bySystem(system)(folder);
}

/**
 * The folder in which our CI job has installed the requirements, if any. We search it after the folders of Ansible,
 * which never sees it.
 */
export function listGalaxyFolders(
  system: System,
  kind: 'roles' | 'collections',
): readonly string[] {
  const home = system.env.INVENTORY_SCRIPT_GALAXY_DIR;
  return home ? [resolve(system.cwd, home, kind)] : [];
}

/**
 * The folders named `ansible_collections` in which collections may be installed. If the playbook at hand is imported,
 * `run.start` is the folder of the one that is run.
 */
const listCollectionFolders = oncePerFolder((system, { path, config, run }) =>
  [
    ...[run?.start ?? [], path].flat().map((folder) => join(folder, 'collections')),
    ...listCollectionsPaths(system, config),
    ...listGalaxyFolders(system, 'collections'),
  ].map((folder) => join(folder, 'ansible_collections')),
);

/** The paths in a folder, with hidden ones. */
export function listInFolder(system: System, folder: string): readonly string[] {
  return (system.listFolder(folder) ?? []).map((name) => join(folder, name));
}

/** The paths in a folder, without hidden ones. */
export function listVisible(system: System, folder: string): readonly string[] {
  return listInFolder(system, folder).filter((path) => !basename(path).startsWith('.'));
}

/** Paths such as `…/ansible_collections/acme/web`. */
export const listInstalledCollections = oncePerFolder((system, folder) =>
  listCollectionFolders(system, folder)
    .flatMap((parent) => listVisible(system, parent))
    .flatMap((namespace) => listVisible(system, namespace))
    .filter((path) => /[/\\]\w+[/\\]\w+$/.test(path)),
);

/** The installed collections and the source collections, each with a name such as `acme.web`. */
export const listCollections = oncePerFolder((system, folder) => [
  ...listInstalledCollections(system, folder).map((path) => ({
    name: path.split(sep).slice(-2).join('.'),
    path,
  })),
  ...[...listSourceCollections(system, folder)].map(([name, path]) => ({ name, path })),
]);

/**
 * Maps the names of source collections to their folders. Such a folder is at or above the playbook or the working
 * directory, or lies directly in the working directory.
 */
export const listSourceCollections = oncePerFolder(
  (system, { path }): ReadonlyMap<string, string> => {
    const start = runFolder(system);
    const inside = listInFolder(system, start);
    const folders = new Set([...pathAndParents(path), ...pathAndParents(start), ...inside]);
    const collections = new Map<string, string>();
    for (const folder of folders) {
      const name = readCollectionName(system, folder);
      if (name !== undefined && !collections.has(name)) collections.set(name, folder);
    }
    return collections;
  },
);

/** Enough for the keys, which come first in every `galaxy.yml`. */
const maxStart = 64 * 1024;

/** The text of the first bytes of a file. It is empty if the file cannot be read. */
export function readStart(system: System, path: string, length: number): string {
  const read = system.kindOf(path) === 'file' ? system.readFile(path) : undefined;
  return read && 'bytes' in read ? decodeLeniently(read.bytes.subarray(0, length)) : '';
}

/** The name in the `galaxy.yml` of a folder, such as `acme.web`. */
export function readCollectionName(system: System, folder: string): string | undefined {
  const text = readStart(system, join(folder, 'galaxy.yml'), maxStart);
  const [namespace, name] = [/^namespace: *["']?(\w+)/m, /^name: *["']?(\w+)/m].map(
    (key) => key.exec(text)?.[1],
  );
  return namespace && name && `${namespace}.${name}`;
}

/** The folder of a collection such as `acme.web`. Its sources stand in for one that is not installed. */
export function findCollection(
  system: System,
  folder: PlaybookFolder,
  name: string,
): string | undefined {
  if (!/^\w+\.\w+$/.test(name)) return undefined;
  const home =
    findInstalled(system, folder, name) ?? listSourceCollections(system, folder).get(name);
  // Every role searches `ansible.legacy`, which is no folder. Looking for the Python packages is slow.
  if (home !== undefined || isBuiltinCollection(name)) return home;
  return findIn(system, folder.listPackaged(), name);
}

export function isBuiltinCollection(name: string): boolean {
  return /^ansible\.(?:builtin|legacy)$/.test(name);
}

function findInstalled(system: System, folder: PlaybookFolder, name: string): string | undefined {
  return findIn(system, listCollectionFolders(system, folder), name);
}

function findIn(system: System, parents: readonly string[], name: string): string | undefined {
  return parents
    .map((parent) => join(parent, ...name.split('.')))
    .find((candidate) => system.kindOf(candidate) === 'folder');
}

/** The file of a playbook with a name such as `acme.web.deploy`. */
export function findCollectionPlaybook(
  system: System,
  folder: PlaybookFolder,
  name: string,
): string | undefined {
  // `acme.web.db.setup.yml` gives `acme.web`, `db.setup` and `.yml`, and means the file `playbooks/db/setup.yml`.
  const [, collection, rest = '', extension] = /^(\w+\.\w+)\.([\w.]+?)(\.ya?ml)?$/.exec(name) ?? [];
  const home = collection && findCollection(system, folder, collection);
  if (home === undefined) return undefined;
  const stem = join(home, 'playbooks', ...rest.split('.'));
  return (extension === undefined ? ['.yml', '.yaml'] : [extension])
    .map((end) => stem + end)
    .find((path) => system.kindOf(path) === 'file');
}

/**
 * The name of the installed collection that holds a playbook. Undefined if there is none, or if that name leads to
 * another copy.
 */
export function findCollectionAround(
  system: System,
  folder: PlaybookFolder,
  playbook: string,
): string | undefined {
  // For `/x/ansible_collections/acme/web/playbooks/site.yml`, the name is `acme.web`, and the enclosing folder is
  // `/x/ansible_collections/acme/web`. `home` is the folder in which Ansible would find that name.
  const parts = dirname(playbook).split(sep);
  const index = parts.indexOf('ansible_collections');
  if (index < 0 || index + 3 > parts.length) return undefined;
  const name = parts.slice(index + 1, index + 3).join('.');
  const home = findInstalled(system, folder, name) ?? findIn(system, folder.listPackaged(), name);
  const enclosing = parts.slice(0, index + 3).join(sep);
  return home !== undefined && system.realPath(home) === system.realPath(enclosing)
    ? name
    : undefined;
}
