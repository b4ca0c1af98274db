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
import { readSourceNames, type SourceNames } from '../../ansible/file-use/source-names.js';
import { findKindOfSource } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { someNames } from '../../base/text/some-names.js';
import { readSettingsFile, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import type { CheckResult } from './finding.js';

/** A project can have several environments, so it is no problem in itself if the setting names another. */
export function inspectInventorySetting(
  files: Files,
  path: string,
  hostNames: readonly string[],
): readonly CheckResult[] {
  const { system } = files;
  const config = chooseConfig(files, path);
  const listed = config.get(settings.DEFAULT_HOST_LIST);
  if (listed === undefined || listed.value.length === 0) return reportUnset(files, config, path);
  const hosts = hostNames.filter((host) => !controllerNames.has(host));
  const name = displayName(system, path);
  const others = listStaticSources(files, listed.value);
  const report = (level: CheckResult['level'], message: string, remedy: string): CheckResult[] => [
    { subject: 'ansible-cfg', level, message, remedy },
  ];
  if (isNamedBy(system, listed.value, path)) {
    const old = others.filter(
      ({ names }) => hosts.length > 0 && hosts.every((host) => names.mentions('host_vars', host)),
    );
    if (old.length === 0) return [];
    return report(
      'warning',
      `Ansible reads \`${name}\` together with ${someNames(old.map((source) => source.name))}, which has all its hosts too`,
      'if that is the source of an import, remove it from the `inventory` setting or from its folder',
    );
  }
  const setting = findReplacingSetting(system, config, path);
  if (setting === undefined) return [];
  const isDefault = isInventoryName(basename(path)) && dirname(path) === system.cwd;
  const sharesHosts = others.some(({ names }) =>
    hosts.some((host) => names.mentions('host_vars', host)),
  );
  const isSuspect = isDefault || sharesHosts;
  if (!isSuspect && findFormat(system, setting.value) === 'typed') return [];
  const configFile = config.file?.path === setting.origin ? setting.origin : undefined;
  return report(
    isSuspect ? 'warning' : 'note',
    `without -i, Ansible ${sharesHosts ? 'still ' : ''}uses ${describeSetting(system, setting)}, and not \`${name}\``,
    configFile === undefined
      ? `to switch, set \`${setting.origin}\` to \`${name}\``
      : `to switch, set \`inventory = ${relativePath(dirname(configFile), path)}\` in the section \`[defaults]\` of \`${displayName(system, configFile)}\``,
  );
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

function listStaticSources(
  files: Files,
  sources: readonly string[],
): readonly { readonly name: string; readonly names: SourceNames }[] {
  return listSourceFiles(files.system, sources).flatMap((path) => {
    const read = files.read(path);
    return read.ok && findKindOfSource(read.value) === 'static'
      ? { name: read.value.name, names: readSourceNames(files, read.value) }
      : [];
  });
}
