/** What `eject` prints at the end: its result, what is different now, and the steps that remain. */
import { dirname, join, resolve } from 'node:path';
import { enablesPlugin } from '../../ansible/environments/plugin-use.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { relativePath } from '../../base/source/relative-path.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { pluginName } from '../../base/text/collection-names.js';
import { counted } from '../../base/text/counted.js';
import { someNames } from '../../base/text/some-names.js';
import { joinEscaped } from '../../base/text/terminal.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { Ejected } from '../../tools/eject/eject.js';
import { findConfiguredFolder } from '../../tools/eject/project-reads.js';

export interface Written extends Ejected {
  readonly inventory: OpenInventory;
  /** The folder, or with `--keep-files` the file, as the user has named it. */
  readonly output: string;
}

export function describeResult(system: System, written: Written): string {
  const { plan, notes } = written;
  const others = plan.files.length - 1;
  const files = others === 0 ? '' : ` and ${counted(others, 'variables file')}`;
  const groups = plan.groups.filter(({ name }) => name !== 'all' && name !== 'ungrouped');
  const counts = `${counted(plan.typed.hosts.length, 'host')}, ${counted(groups.length, 'group')}`;
  return joinEscaped([
    `wrote ${resultFile(written)}${files}: ${counts}; verified: every host keeps its groups and variables`,
    ...(plan.kept?.length
      ? ['group_vars and host_vars are unchanged, and Ansible goes on loading them']
      : []),
    ...notes.map(({ text }) => text),
    '',
    'Next:',
    ...listNextSteps(system, written).map((step) => `  ${step}`),
  ]);
}

/** The inventory file of the result, as the user would name it. */
function resultFile({ plan, output }: Written): string {
  return plan.kept === undefined ? join(output, plan.hostsFile) : output;
}

function listNextSteps(system: System, written: Written): readonly string[] {
  const { inventory, output, plan, readsOriginals } = written;
  const enabling = listPluginSteps(inventory.files.config());
  const typedName = displayName(system, inventory.path);
  const sharedFolder = findSharedFolder(system, written);
  if (sharedFolder !== undefined) {
    const files = inventory.sourceFiles
      .filter(({ path }) => findConfiguredFolder(inventory, path) === sharedFolder)
      .map(({ path }) => displayName(system, path));
    return [
      ...enabling,
      `remove ${files.join(', ')} before the next play: Ansible's \`inventory\` setting names the folder ${displayName(system, sharedFolder) || '.'}, so it reads both inventories until then`,
    ];
  }
  const folders = (readsOriginals ? [...plan.copied.all, ...plan.copied.pruned] : []).map(
    ({ owner }) => displayName(system, join(dirname(inventory.path), `${owner.kind}_vars`)),
  );
  return [
    `set \`inventory = ${listNewSources(system, written).join(',')}\` in ansible.cfg, or pass that to -i`,
    ...enabling,
    ...(folders.length === 0
      ? []
      : [
          `remove all variables files in ${someNames(folders)}, unless other inventories need them; beside the playbooks, they win over your edits in ${output}`,
        ]),
    `remove ${typedName} once nothing uses it`,
  ];
}

/** Without the collection, Ansible warns about our plugin in every run. */
function listPluginSteps(config: AnsibleConfig): readonly string[] {
  const enabled = config.get(settings.INVENTORY_ENABLED)?.value.map(shortPluginName);
  return [
    ...(enabled?.includes('yaml') === false ? ['add `yaml` to `enable_plugins`'] : []),
    ...(enablesPlugin(config)
      ? [
          `remove \`${pluginName}\` from \`enable_plugins\`, unless another typed inventory needs it`,
        ]
      : []),
  ];
}

/** The folder in Ansible's settings that has both the typed inventory and the file of `--keep-files`. */
function findSharedFolder(
  system: System,
  { inventory, output, plan }: Written,
): string | undefined {
  if (plan.kept === undefined) return undefined;
  const folder = findConfiguredFolder(inventory, resolve(system.cwd, output));
  return folder === findConfiguredFolder(inventory, inventory.path) ? folder : undefined;
}

/** The items of the new `inventory` setting, relative to `ansible.cfg`. */
function listNewSources(system: System, written: Written): readonly string[] {
  const { file } = written.inventory.files.config();
  const base = file === undefined ? system.cwd : dirname(file.path);
  const sources = [resolve(system.cwd, resultFile(written)), ...written.otherSources];
  return sources.map((path) => relativePath(base, path));
}
