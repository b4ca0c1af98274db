/**
 * The sources that Ansible's `inventory` setting lists: which of them are in our format, and which
 * others Ansible reads together with an inventory.
 * Loads late: most runs name their inventory, or have it in the working directory.
 */
import { basename, dirname, join, resolve } from 'node:path';
import {
  type Setting,
  readAnsibleConfig,
  readSettingsFile,
} from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { recognizeFile } from '../../inventory/load/recognize.js';
import type { Files } from '../files/files.js';
import type { Environment } from './environment.js';
import { readPluginConfig } from './plugin-use.js';
import { listSourceFiles, readIgnoredNames } from './source-folders.js';

/**
 * The absolute paths of the listed typed inventories, in Ansible's order. One in an inner
 * folder is no candidate for the default inventory.
 */
export function findConfiguredInventories(system: System): readonly string[] {
  const sources = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  const listed = new Set(sources.map((source) => resolve(source)));
  const isOuter = (file: string): boolean => listed.has(resolve(file)) || listed.has(dirname(file));
  return listTypedSources(system, listSourceFiles(system, sources).filter(isOuter));
}

/** The typed inventories that these sources are, hold or stand for. */
export function listTypedSources(system: System, sources: readonly string[]): readonly string[] {
  const files = listSourceFiles(system, sources).flatMap((file) =>
    // A link to this program reads the inventory beside it.
    /[\\/]inventory-script$/.test(system.realPath(file))
      ? inventoryNames.map((name) => join(dirname(file), name))
      : [followPluginFile(system, file)],
  );
  return [...new Set(files)].filter(
    (file) => system.kindOf(file) === 'file' && recognizeFile(system, file) === 'marked',
  );
}

/**
 * Puts the inventory that the link of `init --link` serves in the place of that link. Git usually ignores the link,
 * so a revision or a fresh clone lacks it.
 */
export function throughProgramLink(system: System, environment: Environment): Environment {
  const follow = (source: string): string => {
    if (basename(system.realPath(source)) !== 'inventory-script') return source;
    if (system.kindOf(source) === 'folder') return source;
    const beside = inventoryNames.map((name) => join(dirname(source), name));
    return beside.find((path) => system.kindOf(path) === 'file') ?? source;
  };
  return { ...environment, sources: [...new Set(environment.sources.map(follow))] };
}

/** The first source of Ansible's `inventory` setting that does not exist, with the origin of the setting. */
export function findMissingSource(system: System): Setting<string> | undefined {
  const setting = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST);
  const value = setting?.value.find((source) => system.kindOf(source) === undefined);
  return setting && value !== undefined ? { ...setting, value } : undefined;
}

/** The plugin's configuration file stands for its inventory. */
function followPluginFile(system: System, path: string): string {
  return readPluginConfig(system, path)?.inventory ?? path;
}

/**
 * The display names of the sources that are listed together with the inventory at `path`, by the
 * settings in use or by the `ansible.cfg` nearest to it.
 */
export function findOtherSources(system: System, path: string): readonly string[] {
  const nearest = findNearestConfig(system, path);
  const configs = [
    readAnsibleConfig(system),
    ...(nearest ? [readSettingsFile(system, nearest)] : []),
  ];
  const isOwn = (file: string): boolean =>
    system.realPath(followPluginFile(system, file)) === system.realPath(path) ||
    (dirname(file) === dirname(path) && /[\\/]inventory-script$/.test(system.realPath(file)));
  return configs.flatMap((config) => {
    const sources = config.get(settings.DEFAULT_HOST_LIST)?.value ?? [];
    const files = listSourceFiles(system, sources, readIgnoredNames(config));
    const others = files.some(isOwn) ? files.filter((file) => !isOwn(file)) : [];
    return others.map((file) => displayName(system, file));
  });
}

/** The `ansible.cfg` in the folder of an inventory, or in the nearest folder above it. */
export function findNearestConfig(system: System, inventory: string): string | undefined {
  return pathAndParents(dirname(inventory))
    .map((folder) => join(folder, 'ansible.cfg'))
    .find((file) => system.kindOf(file) === 'file');
}

export function hasInventorySetting(system: System): boolean {
  return readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST) !== undefined;
}

/** Where the plays of an environment run. Ansible finds an `ansible.cfg` by being started in its folder. Undefined for the settings in use. */
export function findPlaybookFolder(files: Files, { config }: Environment): string | undefined {
  if (config === undefined || config === files.config().file?.path) return undefined;
  return files.withConfig(config).config().get(settings.PLAYBOOK_DIR)?.value ?? dirname(config);
}
