/**
 * Checks what the inventory plugin needs, if Ansible is set up to use it: the collection, the key
 * `plugin` and the program.
 */
import { basename, dirname, join } from 'node:path';
import { readAnsibleConfig, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { System } from '../../base/platform/system.js';
import { isCurrent } from '../../ansible/plugin-setup/install-collection.js';
import {
  collectionFolder,
  findInstalled,
  listCollectionsPaths,
} from '../../ansible/plugin-setup/locations.js';
import { collectionName } from '../../base/text/collection-names.js';
import {
  enablesPlugin,
  findSmallFile,
  hasPluginKey,
  readSmallFile,
  type SmallFile,
} from '../discover/plugin-use.js';
import type { Source } from '../../base/source/source.js';
import { displayName } from '../../base/source/display-name.js';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import { shellWord } from '../../base/text/shell-word.js';
import { ok, type CheckResult } from './finding.js';
import { findProgram } from './find-program.js';

const executableSetting = {
  type: 'string',
  env: ['INVENTORY_SCRIPT_EXECUTABLE'],
  ini: ['inventory_script.executable'],
} as const;

interface PlayedFile extends Source {
  readonly playbookFolder: string | undefined;
}

/** Adds to the findings about the script, which alone needs a shebang and an executable bit. */
export function withPluginFindings(
  system: System,
  file: PlayedFile,
  ofScript: readonly CheckResult[],
): readonly CheckResult[] {
  const config = readAnsibleConfig(system);
  const smallFile = findSmallFile(system, file.path);
  const isEnabled = enablesPlugin(config);
  if (!isEnabled && smallFile === undefined) return ofScript;
  const isClaimed = isEnabled && hasPluginKey(file.text);
  const collection = inspectCollection(system, config, file);
  if (!isClaimed && smallFile === undefined) return [...ofScript, collection, unclaimed(file)];
  const isForScript = ({ subject }: CheckResult): boolean =>
    subject === 'exec-bit' || subject === 'shebang';
  return [
    ...(isClaimed
      ? ofScript.filter((finding) => !isForScript(finding))
      : ofScript.map((finding) =>
          isForScript(finding) && finding.level !== 'ok'
            ? { ...finding, level: 'note' as const }
            : finding,
        )),
    ...(isClaimed ? [ok('plugin', `the inventory plugin reads \`${file.name}\``)] : []),
    ...(smallFile === undefined ? [] : [describeSmallFile(system, smallFile, file)]),
    collection,
    inspectProgram(system, smallFile?.executable ?? config.get(executableSetting)?.value, file),
  ];
}

function describeSmallFile(system: System, { path }: SmallFile, file: Source): CheckResult {
  const name = displayName(system.cwd, path);
  return ok('plugin', `\`-i ${name}\` reads \`${file.name}\` through the inventory plugin`);
}

/** The error for a small file that does not lead to an inventory in its own folder. */
export function refuseSmallFile(
  system: System,
  { path, inventory }: SmallFile,
): CheckResult | undefined {
  const refuse = (reason: string, remedy: string): CheckResult => ({
    subject: 'plugin',
    level: 'error',
    message: `\`${displayName(system.cwd, path)}\` is the plugin's small file for \`${displayName(system.cwd, inventory)}\`, ${reason}`,
    remedy,
  });
  if (system.realPath(dirname(path)) !== system.realPath(dirname(inventory)))
    return refuse('but is not in the same folder', 'move it next to the inventory');
  return system.kindOf(inventory) === 'file' && readSmallFile(system, inventory) === undefined
    ? undefined
    : refuse('which is not an inventory', 'set its `inventory` to the name of the inventory file');
}

function unclaimed({ name }: Source): CheckResult {
  return {
    subject: 'plugin',
    level: 'warning',
    message: `the inventory plugin is enabled, but skips \`${name}\``,
    remedy: 'add `plugin: inventory-script` as the first key',
  };
}

/** Ansible first looks next to the playbooks, which may also be here or with the inventory. */
function inspectCollection(system: System, config: AnsibleConfig, file: PlayedFile): CheckResult {
  const nearby = [file.playbookFolder ?? system.cwd, system.cwd, dirname(file.path)].map((folder) =>
    join(folder, 'collections'),
  );
  const paths = [...nearby, ...listCollectionsPaths(system, config)];
  const path = findInstalled(system, paths);
  if (path === undefined)
    return {
      subject: 'plugin',
      level: 'error',
      message: `the collection \`${collectionName}\` is not in Ansible's collections paths, so the plugin cannot be loaded`,
      remedy: 'run `inventory-script collection install`',
    };
  const name = displayName(system.cwd, path);
  if (isCurrent(system, collectionFolder(path)))
    return ok('plugin', `the collection \`${collectionName}\` in \`${name}\` is up to date`);
  return {
    subject: 'plugin',
    level: 'warning',
    message: `the collection \`${collectionName}\` in \`${name}\` differs from the one in this program`,
    remedy: `run \`inventory-script collection install ${shellWord(name)}\``,
  };
}

/** The plugin tries the option `executable`, or else the shebang and then the PATH. */
function inspectProgram(
  system: System,
  executable: string | undefined,
  { text }: Source,
): CheckResult {
  const inShebang = (/^#!(.*)/.exec(text)?.[1] ?? '')
    .split(/\s+/)
    .filter((word) => basename(word).startsWith('inventory-script'));
  const program = (executable === undefined ? [...inShebang, 'inventory-script'] : [executable])
    .map((name) => (name.includes('/') ? expandPath(system, system.cwd, name) : name))
    .map((name) => findProgram(system, name))
    .find((path) => path !== undefined);
  if (program !== undefined) return ok('plugin', `the plugin runs \`${program}\``);
  return {
    subject: 'plugin',
    level: 'error',
    message: `the plugin cannot run \`${executable ?? 'inventory-script'}\``,
    remedy:
      executable === undefined
        ? 'add its folder to the PATH, or set INVENTORY_SCRIPT_EXECUTABLE to its path'
        : 'set the option `executable` to the path of the program',
  };
}
