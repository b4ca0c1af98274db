/** Checks whether Ansible's `inventory` setting names a typed inventory, or still the one that it was imported from. */
import { basename, dirname, join } from 'node:path';
import { findNearestConfig } from '../../ansible/environments/configured-sources.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import {
  describeSetting,
  findReplacingSetting,
  isNamedBy,
} from '../../ansible/environments/inventory-setting.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { readSourceNames, type SourceNames } from '../../analysis/vars-use/source-names.js';
import { findKindOfSource } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { readSettingsFile, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import type { CheckResult } from './finding.js';
import { orderSources } from './source-order.js';

/** A project can have several environments, so it is no problem in itself if the setting names another. */
export function inspectInventorySetting(
  inventory: OpenInventory,
  path: string,
): readonly CheckResult[] {
  const { files } = inventory;
  const { system } = files;
  const config = chooseConfig(files, path);
  const listed = config.get(settings.DEFAULT_HOST_LIST);
  if (listed === undefined || listed.value.length === 0) return reportUnset(files, config, path);
  if (isNamedBy(system, listed.value, path))
    return inspectOldSources(inventory, path, listed.value);
  const hosts = inventory.listHosts().filter((host) => !controllerNames.has(host));
  const name = displayName(system, path);
  const others = listStaticSources(inventory, listed.value);
  const setting = findReplacingSetting(system, config, path);
  if (setting === undefined) return [];
  const isDefault = isInventoryName(basename(path)) && dirname(path) === system.cwd;
  const sharesHosts = others.some(({ names }) =>
    hosts.some((host) => names.mentions('host_vars', host)),
  );
  const isSuspect = isDefault || sharesHosts;
  if (!isSuspect && findFormat(system, setting.value) === 'typed') return [];
  const configFile = config.file?.path === setting.origin ? setting.origin : undefined;
  const sources = sharesHosts ? orderSources(inventory, path, setting.value).sources : [path];
  return [
    {
      subject: 'ansible-cfg',
      level: isSuspect ? 'warning' : 'note',
      message: `without -i, Ansible ${sharesHosts ? 'still ' : ''}uses ${describeSetting(system, setting)}, and not \`${name}\``,
      remedy:
        configFile === undefined
          ? `to switch, set \`${setting.origin}\` to \`${sources.map((source) => displayName(system, source)).join(',')}\``
          : `to switch, set \`inventory = ${sources.map((source) => relativePath(dirname(configFile), source)).join(',')}\` in the section \`[defaults]\` of \`${displayName(system, configFile)}\``,
    },
  ];
}

/**
 * Warns if Ansible reads the sources of an import together with its result. Hosts may have come and gone since,
 * so it is enough that those sources have most of the hosts, or a disabled one.
 */
function inspectOldSources(
  inventory: OpenInventory,
  path: string,
  configured: readonly string[],
): readonly CheckResult[] {
  const { system } = inventory.files;
  const sources = listStaticSources(inventory, configured);
  const enabled = new Set(inventory.listHosts());
  const names = inventory.loaded?.inventory.allHosts?.map(({ name }) => name) ?? [...enabled];
  const hosts = names.filter((host) => !controllerNames.has(host));
  const shared = hosts.filter((host) =>
    sources.some((source) => source.names.mentions('host_vars', host)),
  );
  const disabled = shared.filter((host) => !enabled.has(host));
  if (disabled.length === 0 && shared.length <= hosts.length / 2) return [];
  const old = sources
    .filter((source) => shared.some((host) => source.names.mentions('host_vars', host)))
    .map(({ name }) => name);
  const effect =
    disabled.length === 0
      ? 'a host that you disable or delete comes back'
      : `the disabled ${someNames(disabled)} ${agreeing(disabled, 'comes', 'come')} back`;
  return [
    {
      subject: 'ansible-cfg',
      level: 'warning',
      message: `Ansible reads \`${displayName(system, path)}\` together with ${someNames(old)}, which ${agreeing(old, 'lists', 'list')} its hosts too, so ${effect}`,
      remedy: `if the inventory was imported from there, ${adviseSetting(inventory, path, configured)}`,
    },
  ];
}

/** The scripts and plugins of a folder were not imported, so the setting must go on naming them. */
function adviseSetting(
  inventory: OpenInventory,
  path: string,
  configured: readonly string[],
): string {
  const { system } = inventory.files;
  const show = (paths: readonly string[]): readonly string[] =>
    paths.map((source) => displayName(system, source));
  const folder = configured.find(
    (source) => system.kindOf(source) === 'folder' && isNamedBy(system, [source], path),
  );
  const { sources, overtaken, enclosed } = orderSources(
    inventory,
    path,
    folder === undefined ? configured : [folder],
  );
  const names = show(sources)
    .map((name) => `\`${name}\``)
    .join(', then ');
  const replaced = folder === undefined ? 'the present sources' : 'the folder';
  const clauses = [`name ${names} instead of ${replaced} in Ansible's \`inventory\` setting`];
  if (folder !== undefined && overtaken.length > 0)
    clauses.push(
      `removing the old sources is not enough, because the name of the new file sorts on the other side of ${someNames(show(overtaken))}`,
    );
  if (enclosed.length > 0)
    clauses.push(
      `check the values that ${someNames(show(enclosed))} ${agreeing(enclosed, 'sets', 'set')}, because old sources were read both before and after that`,
    );
  return clauses.join('; ');
}

/** Many projects always pass `-i`, so this is only a note. */
function reportUnset(
  { system }: Files,
  { file }: AnsibleConfig,
  path: string,
): readonly CheckResult[] {
  if (system.realPath(path) === system.realPath('/etc/ansible/hosts')) return [];
  const own =
    file !== undefined &&
    basename(file.path) === 'ansible.cfg' &&
    isWithin(dirname(file.path), path)
      ? file.path
      : join(system.cwd, 'ansible.cfg');
  return [
    {
      subject: 'ansible-cfg',
      level: 'note',
      message:
        'no `inventory` is set, so without -i, Ansible looks for hosts only in `/etc/ansible/hosts`',
      remedy: `pass -i, or set \`inventory = ${relativePath(dirname(own), path)}\` in the section \`[defaults]\` of \`${displayName(system, own)}\``,
    },
  ];
}

/** The settings in use if they name an inventory, or else those nearest to it. */
function chooseConfig(files: Files, path: string): AnsibleConfig {
  const nearest = findNearestConfig(files.system, path);
  return nearest === undefined || files.config().get(settings.DEFAULT_HOST_LIST) !== undefined
    ? files.config()
    : readSettingsFile(files.system, nearest);
}

/** The files that the typed inventory includes do not count. */
function listStaticSources(
  { files, sourceFiles }: OpenInventory,
  sources: readonly string[],
): readonly { readonly name: string; readonly names: SourceNames }[] {
  const included = new Set(sourceFiles.map(({ path }) => files.system.realPath(path)));
  return listSourceFiles(files.system, sources).flatMap((path) => {
    if (included.has(files.system.realPath(path))) return [];
    const read = files.read(path);
    return read.ok && findKindOfSource(read.value) === 'static'
      ? { name: read.value.name, names: readSourceNames(files, read.value) }
      : [];
  });
}
