/**
 * Finds out whether Ansible reads an inventory through the plugin: because its settings enable the
 * plugin, or because a configuration file next to the inventory names it.
 */
import { dirname, join, resolve } from 'node:path';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import {
  readAnsibleConfig,
  readSettingsFile,
  type AnsibleConfig,
} from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { findEntry } from '../../formats/yaml/node.js';
import { parseDocument } from '../../formats/yaml/read/parse.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { pluginName } from '../../base/text/collection-names.js';

/** The plugin's configuration file, from which Ansible's `auto` plugin loads ours. */
export interface PluginConfig {
  readonly path: string;
  /** The absolute path of the inventory that it stands for, which may not exist. */
  readonly inventory: string;
  /** An absolute path, or a name on the PATH. */
  readonly executable: string | undefined;
}

export function enablesPlugin(config: AnsibleConfig): boolean {
  return config.get(settings.INVENTORY_ENABLED)?.value.includes(pluginName) === true;
}

/** Whether the text has `plugin: inventory-script` at its top level, in block or flow style. */
export function hasPluginKey(text: string): boolean {
  const { root } = parseDocument({ path: '', name: '', text }).value;
  if (root?.kind !== 'map') return /^plugin:\s+["']?inventory-script["']?\s*(?:#.*)?$/m.test(text);
  const value = findEntry(root, 'plugin')?.value;
  return value?.kind === 'string' && value.value === 'inventory-script';
}

/** Also accepts an `ansible.cfg` in a folder above the inventory, from where plays may run. */
export function mayUsePlugin(system: System, inventory: string): boolean {
  if (enablesPlugin(readAnsibleConfig(system))) return true;
  for (let folder = dirname(inventory); ; folder = dirname(folder)) {
    if (enablesPlugin(readSettingsFile(system, join(folder, 'ansible.cfg')))) return true;
    if (folder === dirname(folder)) return findPluginConfig(system, inventory) !== undefined;
  }
}

/** The plugin's first configuration file that stands for the inventory at this absolute path. */
export function findPluginConfig(system: System, inventory: string): PluginConfig | undefined {
  const folder = dirname(inventory);
  return (system.listFolder(folder) ?? [])
    .map((name) => join(folder, name))
    .filter((path) => /\.ya?ml$/.test(path) && path !== inventory)
    .map((path) => readPluginConfig(system, path))
    .find((file) => file?.inventory === inventory);
}

/** Undefined if the file at this absolute path is not a configuration file of the plugin. */
export function readPluginConfig(system: System, path: string): PluginConfig | undefined {
  const read = system.readFile(path);
  const text = 'bytes' in read ? decodeLeniently(read.bytes) : '';
  if (!text.includes(pluginName)) return undefined;
  const { root } = parseDocument({ path, name: path, text }).value;
  const readOption = (key: string): string | undefined => {
    const value = root?.kind === 'map' ? findEntry(root, key)?.value : undefined;
    return value?.kind === 'string' ? value.value : undefined;
  };
  if (readOption('plugin') !== pluginName) return undefined;
  const folder = dirname(path);
  const name =
    readOption('inventory') ??
    inventoryNames.find(
      (each) => join(folder, each) !== path && system.kindOf(join(folder, each)) === 'file',
    );
  const executable = readOption('executable');
  return {
    path,
    inventory: resolve(folder, name ?? inventoryNames[0]),
    executable: executable?.includes('/') ? expandPath(system, folder, executable) : executable,
  };
}
