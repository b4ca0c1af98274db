/** Checks the settings that Ansible has in the working directory. */
import { join } from 'node:path';
import {
  isWorldWritable,
  readAnsibleConfig,
  type AnsibleConfig,
} from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { System } from '../../base/platform/system.js';
import { pluginName } from '../../base/text/collection-names.js';
import type { CommandFor } from '../../base/text/own-command.js';
import { ok, type CheckResult } from './finding.js';
import { findProgram } from '../../base/platform/find-program.js';
import { findBesideWheel } from '../../base/platform/wheel.js';
import { findRefusedSetting } from '../../formats/ansible-config/refused-settings.js';
import { shortPluginName } from '../../base/text/ansible-names.js';

const program = 'ansible-config';
const configVariable = 'ANSIBLE_CONFIG';

/** Which plugins are enabled matters only to a typed inventory. */
export function inspectAnsible(
  system: System,
  command: CommandFor,
  hasTyped: boolean,
): readonly CheckResult[] {
  const ignored = inspectIgnoredConfig(system);
  if ((findBesideWheel(system, program) ?? findProgram(system, program)) === undefined) {
    return [
      ...ignored,
      {
        subject: 'ansible-settings',
        level: 'note',
        message: '`ansible-config` is not on the PATH, so the Ansible settings were not checked',
        remedy: `run \`${command('doctor')}\` on the machine where Ansible runs`,
      },
    ];
  }
  const config = readAnsibleConfig(system);
  const refused = findRefusedSetting(config);
  if (refused === undefined)
    return [inspectUnparsed(config), ...(hasTyped ? [inspectPlugins(config)] : []), ...ignored];
  return [
    ...ignored,
    {
      subject: 'ansible-settings',
      level: 'warning',
      message: `Ansible cannot read ${refused.path === undefined ? 'its settings' : `\`${refused.path}\``}: ${refused.reason}`,
      remedy: refused.help ?? 'correct the file, until `ansible-config dump` succeeds',
    },
  ];
}

function inspectUnparsed(config: AnsibleConfig): CheckResult {
  const setting = config.get(settings.INVENTORY_ANY_UNPARSED_IS_FAILED);
  if (setting?.value === true)
    return ok(
      'ansible-settings',
      `plays stop if Ansible cannot start or read an inventory (\`any_unparsed_is_failed\`, set in \`${setting.origin}\`)`,
    );
  return {
    subject: 'ansible-settings',
    level: 'warning',
    message:
      '`any_unparsed_is_failed` is not set: if Ansible cannot start or read an inventory, it continues without those hosts and exits with code 0',
    remedy:
      'add the line `any_unparsed_is_failed = true` to the section `[inventory]` of ansible.cfg',
  };
}

function inspectPlugins(config: AnsibleConfig): CheckResult {
  const setting = config.get(settings.INVENTORY_ENABLED);
  if (setting === undefined) return ok('enable-plugins', '`enable_plugins` has its default value');
  const names = setting.value.map(shortPluginName);
  const settingLabel = `\`enable_plugins\` (set in \`${setting.origin}\`)`;
  const usesPlugin = names.includes(pluginName);
  if (usesPlugin && names.slice(0, names.indexOf(pluginName)).includes('script'))
    return {
      subject: 'enable-plugins',
      level: 'warning',
      message: `${settingLabel} has \`script\` before \`${pluginName}\`, so the plugin does not get an executable inventory`,
      remedy: `move \`${pluginName}\` to the start of the list`,
    };
  if (!usesPlugin && !names.includes('script'))
    return {
      subject: 'enable-plugins',
      level: 'error',
      message: `${settingLabel} does not contain \`script\`, so Ansible cannot run the inventory`,
      remedy:
        'remove the setting; `plugin: inventory-script` already keeps other inventory plugins from reading the file',
    };
  const brokenFeatures = [
    names.includes('host_list') ? [] : '`-i web1,` (needs `host_list`)',
    names.includes('auto')
      ? []
      : 'inventories of other plugins, such as `constructed` (need `auto`)',
  ].flat();
  if (brokenFeatures.length === 0)
    return ok(
      'enable-plugins',
      `${settingLabel} contains \`${usesPlugin ? pluginName : 'script'}\``,
    );
  return {
    subject: 'enable-plugins',
    level: 'warning',
    message: `${settingLabel} breaks ${brokenFeatures.join(' and ')}`,
    remedy: usesPlugin
      ? 'add what is missing to the list'
      : 'remove the setting; `plugin: inventory-script` already keeps other inventory plugins from reading the file',
  };
}

/** Ansible ignores an `ansible.cfg` in a world-writable folder. */
function inspectIgnoredConfig(system: System): readonly CheckResult[] {
  const config = join(system.cwd, 'ansible.cfg');
  if (system.kindOf(config) !== 'file' || (system.env[configVariable] ?? '') !== '') return [];
  if (!isWorldWritable(system, system.cwd))
    return [ok('ansible-cfg', '`ansible.cfg` in the working directory is used')];
  return [
    {
      subject: 'ansible-cfg',
      level: 'error',
      message: `\`${system.cwd}\` is world-writable, so Ansible ignores its \`ansible.cfg\``,
      remedy: `run \`chmod o-w .\`, or set ${configVariable}=./ansible.cfg`,
    },
  ];
}
