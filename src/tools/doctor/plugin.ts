/**
 * Checks what the inventory plugin needs, if Ansible is set up to use it: the collection, the key
 * `plugin` and the program.
 */
import { basename, dirname, join } from 'node:path';
import { readAnsibleConfig, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { System } from '../../base/platform/system.js';
import { isCurrent, findNewerVersion } from '../../ansible/plugin-setup/install-collection.js';
import {
  collectionFolder,
  findInstalled,
  listCollectionsPaths,
} from '../../ansible/plugin-setup/locations.js';
import { collectionName } from '../../base/text/collection-names.js';
import {
  enablesPlugin,
  findPluginConfig,
  hasPluginKey,
  readPluginConfig,
  type PluginConfig,
} from '../../ansible/environments/plugin-use.js';
import type { Source } from '../../base/source/source.js';
import { displayName } from '../../base/source/display-name.js';
import { shellWord, fileWord } from '../../base/text/shell-word.js';
import { version } from '../../base/platform/version.js';
import { ok, type CheckResult } from './finding.js';
import {
  findProgramOfWheel,
  listPackageFolders,
} from '../../ansible/plugin-setup/python-packages.js';
import { inspectPluginProgram } from './plugin-program.js';
import { linkName } from './program-link.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { isInventoryName } from '../../inventory/load/recognize.js';

const executableSetting = {
  type: 'string',
  env: ['INVENTORY_SCRIPT_EXECUTABLE'],
  ini: ['inventory_script.executable'],
} as const;

interface InventoryFile extends Source {
  readonly playbookFolder: string | undefined;
}

/** Adds to the findings about the script, which alone needs a shebang and an executable bit. */
export function withPluginFindings(
  system: System,
  file: InventoryFile,
  ofScript: readonly CheckResult[],
): readonly CheckResult[] {
  const config = readAnsibleConfig(system);
  const pluginConfig = findPluginConfig(system, file.path);
  const isEnabled = enablesPlugin(config);
  if (!isEnabled && pluginConfig === undefined) return ofScript;
  const isClaimed = isEnabled && hasPluginKey(file.text);
  const copies = findCopies(system, config, file);
  if (copies.used === undefined && pluginConfig === undefined)
    return [...ofScript, reportMissing(system, file, runsAsScript(config, ofScript))];
  const collection = inspectCollection(system, copies, file);
  if (!isClaimed && pluginConfig === undefined) return [...ofScript, collection, unclaimed(file)];
  return [
    ...(isClaimed
      ? ofScript.filter((finding) => !isForScript(finding))
      : ofScript.map((finding) =>
          isForScript(finding) && finding.level !== 'ok'
            ? { ...finding, level: 'note' as const }
            : finding,
        )),
    ...(isClaimed ? [describeClaim(system, file)] : []),
    ...(pluginConfig === undefined ? [] : [describePluginConfig(system, pluginConfig, file)]),
    collection,
    inspectPluginProgram(system, file, {
      executable: pluginConfig?.executable ?? config.get(executableSetting)?.value,
      ofWheel: copies.used && findProgramOfWheel(system, copies.used),
    }),
  ];
}

function isForScript({ subject }: CheckResult): boolean {
  return subject === 'exec-bit' || subject === 'shebang';
}

/** Whether Ansible can run the inventory as a script if it cannot load the plugin. */
function runsAsScript(config: AnsibleConfig, ofScript: readonly CheckResult[]): boolean {
  const enabled = config.get(settings.INVENTORY_ENABLED)?.value.map(shortPluginName) ?? [];
  return (
    enabled.includes('script') &&
    ofScript.some(({ subject }) => subject === 'shebang') &&
    ofScript.filter(isForScript).every(({ level }) => level !== 'error')
  );
}

/** The link of `init --link` serves the inventory of the usual name beside it. */
function describeClaim(system: System, { path, name }: Source): CheckResult {
  const link = join(dirname(path), linkName);
  const isLinked =
    isInventoryName(basename(path)) &&
    system.machine().linkTarget(link) !== undefined &&
    system.kindOf(link) === 'file';
  const throughLink = isLinked ? `, also through the link \`${displayName(system, link)}\`` : '';
  return ok('plugin', `the inventory plugin reads \`${name}\`${throughLink}`);
}

function describePluginConfig(system: System, { path }: PluginConfig, file: Source): CheckResult {
  const name = displayName(system, path);
  return ok('plugin', `\`-i ${name}\` reads \`${file.name}\` through the inventory plugin`);
}

/** The error for a configuration file that leads to no inventory in its own folder. */
export function refusePluginConfig(
  system: System,
  { path, inventory }: PluginConfig,
): CheckResult | undefined {
  const refuse = (reason: string, remedy: string): CheckResult => ({
    subject: 'plugin',
    level: 'error',
    message: `\`${displayName(system, path)}\` is the plugin's configuration file for \`${displayName(system, inventory)}\`, ${reason}`,
    remedy,
  });
  if (system.realPath(dirname(path)) !== system.realPath(dirname(inventory)))
    return refuse('but is not in the same folder', 'move it next to the inventory');
  return system.kindOf(inventory) === 'file' && readPluginConfig(system, inventory) === undefined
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

/** The collections path that Ansible takes the collection from, and the one that pip filled. */
interface Copies {
  readonly used: string | undefined;
  readonly ofPip: string | undefined;
}

/** Ansible first looks next to the playbooks, but never next to the inventory. */
function findCopies(system: System, config: AnsibleConfig, file: InventoryFile): Copies {
  const nearby = join(file.playbookFolder ?? system.cwd, 'collections');
  const ofPip = findInstalled(system, listPackageFolders(system, config));
  const used = findInstalled(system, [nearby, ...listCollectionsPaths(system, config)]) ?? ofPip;
  return { used, ofPip };
}

function inspectCollection(system: System, { used, ofPip }: Copies, file: Source): CheckResult {
  if (used === undefined) return reportMissing(system, file, false);
  const folder = collectionFolder(used);
  const copy = `the collection \`${collectionName}\` in \`${displayName(system, used)}\``;
  const warn = (problem: string, remedy: string): CheckResult => ({
    subject: 'plugin',
    level: 'warning',
    message: `${copy} ${problem}`,
    remedy,
  });
  if (isCurrent(system, folder)) return ok('plugin', `${copy} is up to date`);
  const differs = 'differs from the one in this program';
  if (used === ofPip)
    return warn(differs, `install the wheel of inventory-script ${version} there`);
  if (ofPip !== undefined)
    return warn(
      `${differs}, and hides the one that pip installed`,
      `rm -r ${fileWord(displayName(system, folder))}`,
    );
  const newer = findNewerVersion(system, folder);
  const install = `\`inventory-script collection install ${shellWord(displayName(system, used))}\``;
  return newer === undefined
    ? warn(differs, `run ${install}`)
    : warn(`has the newer version ${newer}`, `update inventory-script, or run ${install}`);
}

function reportMissing(system: System, { path }: Source, scriptServes: boolean): CheckResult {
  const beside = findInstalled(system, [join(dirname(path), 'collections')]);
  const hint =
    beside === undefined
      ? ''
      : `; Ansible looks in \`${displayName(system, beside)}\` only for playbooks next to that folder, which \`--playbook-dir\` names`;
  const effect = scriptServes
    ? 'Ansible prints a warning and runs the inventory as a script'
    : 'the plugin cannot be loaded';
  return {
    subject: 'plugin',
    level: scriptServes ? 'note' : 'error',
    message: `the collection \`${collectionName}\` is not in Ansible's collections paths, so ${effect}${hint}`,
    remedy: 'run `inventory-script collection install`',
  };
}
