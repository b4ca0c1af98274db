/** What `eject` prints at the end: its result, what is different now, and the steps that remain. */
import { dirname, join, resolve } from 'node:path';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { relativePath } from '../../base/source/relative-path.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { counted } from '../../base/text/counted.js';
import { someNames } from '../../base/text/some-names.js';
import { escapeControls } from '../../base/text/terminal.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { Ejected } from '../../tools/eject/eject.js';
import { hostsFile } from '../../tools/eject/write/layout.js';

export interface Written extends Ejected {
  readonly inventory: OpenInventory;
  /** The folder as the user has named it. */
  readonly output: string;
}

export function describeResult(system: System, written: Written): string {
  const { plan, notes, output } = written;
  const others = plan.files.length - 1;
  const files = others === 0 ? '' : ` and ${counted(others, 'variables file')}`;
  const groups = plan.groups.filter(({ name }) => name !== 'all' && name !== 'ungrouped');
  const counts = `${counted(plan.typed.hosts.length, 'host')}, ${counted(groups.length, 'group')}`;
  return [
    `wrote ${join(output, hostsFile)}${files}: ${counts}; verified: every host keeps its groups and variables`,
    ...notes.map(({ text }) => text),
    '',
    'Next:',
    ...listNextSteps(system, written).map((step) => `  ${step}`),
  ]
    .map((line) => `${escapeControls(line)}\n`)
    .join('');
}

function listNextSteps(
  system: System,
  { inventory, output, plan, otherSources, readsOriginals }: Written,
): readonly string[] {
  const config = inventory.files.config();
  const base = config.file === undefined ? system.cwd : dirname(config.file.path);
  const sources = [resolve(system.cwd, output, hostsFile), ...otherSources];
  const enabled = config.get(settings.INVENTORY_ENABLED)?.value.map(shortPluginName);
  const folders = (readsOriginals ? [...plan.copied.all, ...plan.copied.pruned] : []).map(
    ({ owner }) => displayName(system, join(dirname(inventory.path), `${owner.kind}_vars`)),
  );
  return [
    `set \`inventory = ${sources.map((path) => relativePath(base, path)).join(',')}\` in ansible.cfg, or pass that to -i`,
    ...(enabled?.includes('yaml') === false ? ['add `yaml` to `enable_plugins`'] : []),
    ...(folders.length === 0
      ? []
      : [
          `remove all variables files in ${someNames(folders)}, unless other inventories need them; beside the playbooks, they win over your edits in ${output}`,
        ]),
    `remove ${displayName(system, inventory.path)} once nothing uses it`,
  ];
}
