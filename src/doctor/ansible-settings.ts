/**
 * Checks Ansible's settings for the inventory, as `ansible-config` prints them in the working
 * directory.
 */
import { join } from 'node:path';
import type { System } from '../platform/system.js';
import type { CommandFor } from '../text/own-command.js';
import { ok, type CheckResult } from './finding.js';
import { findProgram } from './source-file.js';

interface DumpedSetting {
  readonly name: string;
  readonly value: unknown;
  readonly origin?: string;
}

const configVariable = 'ANSIBLE_CONFIG';

export async function inspectAnsible(
  system: System,
  command: CommandFor,
): Promise<readonly CheckResult[]> {
  const ignored = inspectIgnoredConfig(system);
  if (findProgram(system, 'ansible-config') === undefined) {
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
  const run = await system.run('ansible-config', ['dump', '--only-changed', '--format', 'json'], {
    env: { ...system.env, ANSIBLE_NOCOLOR: '1' },
    cwd: system.cwd,
  });
  const settings = 'failure' in run ? undefined : parseSettings(run.stdout);
  if (settings === undefined) {
    const reason = 'failure' in run ? run.detail : (run.stderr.trim().split('\n').at(-1) ?? '');
    return [
      ...ignored,
      {
        subject: 'ansible-settings',
        level: 'warning',
        message: `cannot read the Ansible settings from \`ansible-config dump\`: ${reason}`,
        remedy: 'run it manually and fix the problem that it reports',
      },
    ];
  }
  return [inspectUnparsed(settings), inspectPlugins(settings), ...ignored];
}

/**
 * Parses the settings that differ from Ansible's defaults, skipping any warnings before the JSON.
 */
function parseSettings(text: string): readonly DumpedSetting[] | undefined {
  try {
    const settings: unknown = JSON.parse(text.slice(Math.max(0, text.indexOf('['))));
    return Array.isArray(settings)
      ? settings.filter(
          (setting): setting is DumpedSetting =>
            typeof (setting as Partial<DumpedSetting> | null)?.name === 'string',
        )
      : undefined;
  } catch {
    return undefined;
  }
}

function inspectUnparsed(settings: readonly DumpedSetting[]): CheckResult {
  const setting = settings.find((setting) => setting.name === 'INVENTORY_ANY_UNPARSED_IS_FAILED');
  if (setting?.value === true)
    return ok(
      'ansible-settings',
      `plays stop if the inventory fails (\`any_unparsed_is_failed\`, set in \`${setting.origin ?? ''}\`)`,
    );
  return {
    subject: 'ansible-settings',
    level: 'warning',
    message:
      '`any_unparsed_is_failed` is not set: if the inventory fails, Ansible continues without hosts and exits with code 0',
    remedy:
      'add the line `any_unparsed_is_failed = true` to the section `[inventory]` of ansible.cfg',
  };
}

function inspectPlugins(settings: readonly DumpedSetting[]): CheckResult {
  const setting = settings.find((setting) => setting.name === 'INVENTORY_ENABLED');
  const names = Array.isArray(setting?.value)
    ? setting.value.map((plugin) => String(plugin).replace(/^ansible\.(?:builtin|legacy)\./, ''))
    : undefined;
  if (names === undefined) return ok('enable-plugins', '`enable_plugins` has its default value');
  const settingLabel = `\`enable_plugins\` (set in \`${setting?.origin ?? ''}\`)`;
  if (!names.includes('script'))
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
    return ok('enable-plugins', `${settingLabel} contains \`script\``);
  return {
    subject: 'enable-plugins',
    level: 'warning',
    message: `${settingLabel} breaks ${brokenFeatures.join(' and ')}`,
    remedy:
      'remove the setting; `plugin: inventory-script` already keeps other inventory plugins from reading the file',
  };
}

const writableByAll = 0o002;

/** Ansible ignores an `ansible.cfg` in a world-writable folder. */
function inspectIgnoredConfig(system: System): readonly CheckResult[] {
  const config = join(system.cwd, 'ansible.cfg');
  if (system.kindOf(config) !== 'file' || (system.env[configVariable] ?? '') !== '') return [];
  if (((system.machine().modeOf(system.cwd) ?? 0) & writableByAll) === 0)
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
