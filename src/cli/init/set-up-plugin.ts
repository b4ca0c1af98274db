/**
 * `init --plugin`: enables the inventory plugin in the settings that Ansible reads in a folder, and
 * installs the collection where Ansible looks for it from there. Existing settings are kept.
 */
import { addOption, editOption } from '../../formats/ansible-config/add-option.js';
import { readAnsibleConfig, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { writeFiles } from '../../base/platform/write-files.js';
import { overlay, type System } from '../../base/platform/system.js';
import { enablingLine, pluginName } from '../../base/text/collection-names.js';
import { enablesPlugin } from '../../ansible/environments/plugin-use.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import { runInstall } from '../commands/collection.js';
import type { TextResult } from '../terminal/output.js';
import {
  adviseOnHidden,
  chooseConfig,
  findHiddenConfig,
  warnOfNewConfig,
  explainIgnored,
  type HiddenConfig,
} from './choose-config.js';
import { openConfig, withStop } from './edit-config.js';
import { pluginLines, pluginSettings } from './starter.js';

/** `folder` is the absolute path of the folder in which plays run. A new file of settings starts with `base`. */
export async function setUpPlugin(
  system: System,
  folder: string,
  base: string,
): Promise<TextResult> {
  const hidden = findHiddenConfig(system, folder);
  if (hidden !== undefined) return await installWithoutSettings(system, folder, hidden);
  const path = chooseConfig(system, folder);
  const name = escapeControls(displayName(system, path));
  const isNew = system.kindOf(path) === undefined;
  const warnings = isNew ? warnOfNewConfig(system, folder) : '';
  const written = isNew
    ? await createConfig(system, path, name, base)
    : await extendConfig(system, path, name);
  const config = readAnsibleConfig(overlay(system, { cwd: folder }));
  const installed = await runInstall(system, config, { keepsNewer: true });
  const problem = written.ok
    ? (explainIgnored(system, folder, path) ?? explainOverride(config))
    : `\`${name}\` cannot be written: ${written.error}; its section \`[inventory]\` needs the line \`${enablingLine}\``;
  return {
    exitCode: problem === undefined ? installed.exitCode : 1,
    stdout: (written.ok ? written.value : '') + installed.stdout,
    stderr: `${problem ? `inventory-script: ${problem}\n` : warnings}${installed.stderr}`,
  };
}

/** Fails unless the settings that stay in effect already enable the plugin. */
async function installWithoutSettings(
  system: System,
  folder: string,
  hidden: HiddenConfig,
): Promise<TextResult> {
  const config = readAnsibleConfig(overlay(system, { cwd: folder }));
  const installed = await runInstall(system, config, { keepsNewer: true });
  const isEnabled = enablesPlugin(config);
  const listed = config.get(settings.INVENTORY_ENABLED)?.value;
  const line = listed
    ? `enable_plugins = ${escapeControls([pluginName, ...listed].join(', '))}`
    : enablingLine;
  return {
    exitCode: isEnabled ? installed.exitCode : 1,
    stdout: installed.stdout,
    stderr: adviseOnHidden(system, hidden, isEnabled ? [] : [line]) + installed.stderr,
  };
}

function explainOverride(config: AnsibleConfig): string | undefined {
  const origin = config.get(settings.INVENTORY_ENABLED)?.origin;
  return origin === undefined || enablesPlugin(config)
    ? undefined
    : `${escapeControls(origin)} overrides \`enable_plugins\`; remove it, or put \`${pluginName}\` first in its list`;
}

async function createConfig(
  system: System,
  path: string,
  name: string,
  base: string,
): Promise<Result<string>> {
  const failure = await writeFiles(system, [{ path, text: base + pluginSettings }]);
  return failure === undefined ? ok(`wrote ${name}\n`) : fail(failure.detail);
}

/** Adds the settings that the file lacks, and reports them. */
async function extendConfig(system: System, path: string, name: string): Promise<Result<string>> {
  const draft = openConfig(system, path);
  if (!draft.ok) return draft;
  const { config, before } = draft.value;
  let text = withStop(draft.value);
  let report = text === draft.value.text ? '' : `set any_unparsed_is_failed in ${name}\n`;
  if (!enablesPlugin(config)) {
    text =
      editOption(text, 'inventory', 'enable_plugins', (names) => `${pluginName}, ${names}`) ??
      pluginLines.reduceRight((earlier, line) => addOption(earlier, 'inventory', line), text);
    report += `enabled ${pluginName} in ${name}\n`;
  }
  if (report === '') return ok(`${name} already enables the plugin\n`);
  const failure = await writeFiles(system, [{ path, text, replaces: true, before }]);
  return failure === undefined ? ok(report) : fail(failure.detail);
}
