/** Compares Ansible's `inventory` setting with a file that we have found: whether Ansible reads it too. */
import { basename, dirname, isAbsolute, join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { hasShebang } from '../../base/text/shebang.js';
import { someNames } from '../../base/text/some-names.js';
import {
  readSettingsFile,
  type AnsibleConfig,
  type Setting,
} from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isForeignData, isInventoryName } from '../../inventory/load/recognize.js';
import { listTypedSources } from './configured-sources.js';
import { readLeniently } from './source-format.js';

type InventorySetting = Setting<readonly string[]>;

/** Whether one of the sources is the file at `path`, holds it, or stands for it. */
export function isNamedBy(system: System, sources: readonly string[], path: string): boolean {
  const target = system.realPath(path);
  return (
    sources.some((source) => isWithin(system.realPath(source), target)) ||
    listTypedSources(system, sources).some((typed) => system.realPath(typed) === target)
  );
}

/** The setting, if it makes Ansible read other sources instead of the file at `path`. */
export function findReplacingSetting(
  system: System,
  config: AnsibleConfig,
  path: string,
): InventorySetting | undefined {
  const setting = config.get(settings.DEFAULT_HOST_LIST);
  const sources = setting?.value ?? [];
  if (sources.length === 0 || isNamedBy(system, sources, path)) return undefined;
  return sources.some((source) => isWrapper(system, source, path)) ? undefined : setting;
}

/** Whether a source is a script that seems to start this program with the inventory at `path`. */
export function isWrapper(system: System, source: string, path: string): boolean {
  const { text } = readLeniently(system, source);
  const [firstLine = ''] = text.split('\n', 1);
  if (!hasShebang(text) || firstLine.includes('inventory-script')) return false;
  // Other scripts that name the file may generate hosts from it.
  const isOurs = (): boolean => !isForeignData(readLeniently(system, path).text);
  return text.includes('inventory-script') || (text.includes(basename(path)) && isOurs());
}

/** Whether a search should skip a file with our usual name: it holds other data, and an `ansible.cfg` above it names the inventory. */
export function isReplacedData(system: System, path: string): boolean {
  if (!isInventoryName(basename(path)) || !isForeignData(readLeniently(system, path).text))
    return false;
  const configs = pathAndParents(dirname(path))
    .map((folder) => readSettingsFile(system, join(folder, 'ansible.cfg')))
    .filter((config) => config.get(settings.DEFAULT_HOST_LIST) !== undefined);
  return (
    configs.length > 0 &&
    configs.every((config) => findReplacingSetting(system, config, path) !== undefined)
  );
}

/** Such as "`hosts.ini` (from `ansible.cfg`)". */
export function describeSetting(system: System, { value, origin }: InventorySetting): string {
  const show = (path: string): string => (isAbsolute(path) ? displayName(system, path) : path);
  return `${someNames(value.map(show))} (from \`${show(origin)}\`)`;
}
