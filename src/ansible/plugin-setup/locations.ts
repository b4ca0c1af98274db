/** The places where Ansible looks for the collection. */
import { basename, dirname, join } from 'node:path';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { System } from '../../base/platform/system.js';
import { collectionName } from '../../base/text/collection-names.js';
import { findCoreVersion, isOldCore } from './python-packages.js';

const rootName = 'ansible_collections';

/** Ansible before 2.19 also reads the setting under its plural name. */
const withPluralName = {
  type: 'pathspec',
  env: ['ANSIBLE_COLLECTIONS_PATHS', ...settings.COLLECTIONS_PATHS.env],
  ini: ['defaults.collections_paths', ...settings.COLLECTIONS_PATHS.ini],
} as const;

const homeSetting = { type: 'path', env: ['ANSIBLE_HOME'], ini: ['defaults.home'] } as const;

/** The folder below which Ansible looks for roles, plugins and collections by default. */
export function findAnsibleHome(system: System, config: AnsibleConfig): string {
  return config.get(homeSetting)?.value ?? expandPath(system, system.cwd, '~/.ansible');
}

/** The collections paths that Ansible searches, in order. New collections go to the first. */
export function listCollectionsPaths(system: System, config: AnsibleConfig): readonly string[] {
  const paths = readPaths(system, config) ?? [
    join(findAnsibleHome(system, config), 'collections'),
    '/usr/share/ansible/collections',
  ];
  return paths.map(withoutRootName);
}

/** The plural name counts unless the installed version is known to ignore it. */
function readPaths(system: System, config: AnsibleConfig): readonly string[] | undefined {
  const current = config.get(settings.COLLECTIONS_PATHS);
  const older = config.get(withPluralName);
  const version = older?.origin === current?.origin ? undefined : findCoreVersion(system);
  return (version === undefined || isOldCore(version) ? older : current)?.value;
}

/** Like Ansible, accepts a collections path that ends in `ansible_collections`. */
export function withoutRootName(path: string): string {
  return basename(path) === rootName ? dirname(path) : path;
}

/** The folder of the collection below a collections path. */
export function collectionFolder(collectionsPath: string): string {
  return join(collectionsPath, rootName, ...collectionName.split('.'));
}

/** The first of the collections paths that has the collection, which is the one Ansible uses. */
export function findInstalled(system: System, paths: readonly string[]): string | undefined {
  return paths.find((path) => system.kindOf(collectionFolder(path)) === 'folder');
}
