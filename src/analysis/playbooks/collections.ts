/** Where the collections of a playbook are: installed, beside it, the very repository that holds it, or among Ansible's Python packages. */
import { dirname, join, resolve, sep } from 'node:path';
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

/** Where a CI job has installed the requirements. It is searched after Ansible's own folders, and Ansible never sees it. */
export function listGalaxyFolders(
  system: System,
  kind: 'roles' | 'collections',
): readonly string[] {
  const home = system.env.INVENTORY_SCRIPT_GALAXY_DIR;
  return home ? [resolve(system.cwd, home, kind)] : [];
}

const listCollectionFolders = oncePerFolder((system, { path, config, run }) =>
  [
    ...[run?.start ?? [], path].flat().map((folder) => join(folder, 'collections')),
    ...listCollectionsPaths(system, config),
    ...listGalaxyFolders(system, 'collections'),
  ].map((folder) => join(folder, 'ansible_collections')),
);

export function listVisible(system: System, folder: string): readonly string[] {
  return (system.listFolder(folder) ?? []).flatMap((name) =>
    name.startsWith('.') ? [] : join(folder, name),
  );
}

export const listInstalledCollections = oncePerFolder((system, folder) =>
  listCollectionFolders(system, folder)
    .flatMap((parent) => listVisible(system, parent))
    .flatMap((namespace) => listVisible(system, namespace))
    .filter((path) => /[/\\]\w+[/\\]\w+$/.test(path)),
);

/** Those that are installed, and those whose sources stand in for them. */
export const listCollections = oncePerFolder((system, folder) => [
  ...listInstalledCollections(system, folder).map((path) => ({
    name: path.split(sep).slice(-2).join('.'),
    path,
  })),
  ...[...listSourceCollections(system, folder)].map(([name, path]) => ({ name, path })),
]);

/** The collections whose sources hold the folder or the working directory, or lie directly in the latter, by their names. */
export const listSourceCollections = oncePerFolder(
  (system, { path }): ReadonlyMap<string, string> => {
    const start = runFolder(system);
    const inside = (system.listFolder(start) ?? []).map((name) => join(start, name));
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

/** Such as `acme.web`, from the `galaxy.yml` in the folder. */
export function readCollectionName(system: System, folder: string): string | undefined {
  const path = join(folder, 'galaxy.yml');
  const read = system.kindOf(path) === 'file' ? system.readFile(path) : undefined;
  if (read === undefined || !('bytes' in read)) return undefined;
  const text = decodeLeniently(read.bytes.subarray(0, maxStart));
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
  return (
    findInstalled(system, folder, name) ??
    listSourceCollections(system, folder).get(name) ??
    // Every role searches `ansible.legacy`, which is no folder.
    (/^ansible\.(?:builtin|legacy)$/.test(name)
      ? undefined
      : findIn(system, folder.listPackaged(), name))
  );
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
  const [, collection, rest = '', extension] = /^(\w+\.\w+)\.([\w.]+?)(\.ya?ml)?$/.exec(name) ?? [];
  const home = collection && findCollection(system, folder, collection);
  if (home === undefined) return undefined;
  const stem = join(home, 'playbooks', ...rest.split('.'));
  return (extension === undefined ? ['.yml', '.yaml'] : [extension])
    .map((end) => stem + end)
    .find((path) => system.kindOf(path) === 'file');
}

/** The installed collection that holds a playbook, if `folder` finds that very copy under its name. */
export function findCollectionAround(
  system: System,
  folder: PlaybookFolder,
  playbook: string,
): string | undefined {
  const parts = dirname(playbook).split(sep);
  const index = parts.indexOf('ansible_collections');
  if (index < 0 || index + 3 > parts.length) return undefined;
  const name = parts.slice(index + 1, index + 3).join('.');
  const home = findInstalled(system, folder, name) ?? findIn(system, folder.listPackaged(), name);
  const own = parts.slice(0, index + 3).join(sep);
  return home !== undefined && system.realPath(home) === system.realPath(own) ? name : undefined;
}
