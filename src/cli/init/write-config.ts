/**
 * The `ansible.cfg` of `init` without `--plugin`. An existing file is never edited, and none is written that
 * would hide the settings of the user or of the machine. A new file enables the plugin if its collection
 * can be installed. Otherwise Ansible runs the inventory as a script, which is no failure.
 */
import { join } from 'node:path';
import { readAnsibleConfig, readSettingsFile } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { overlay, type System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import { runInstall } from '../commands/collection.js';
import { failureMessage } from '../terminal/report-failure.js';
import {
  adviseOnHidden,
  chooseSettings,
  configName,
  findHiddenConfig,
  warnOfNewConfig,
} from './choose-config.js';
import { createStarter, nothingDone, type Report } from './report.js';
import { pluginSettings } from './starter.js';

const scriptServes =
  'inventory-script: warning: the inventory plugin is not set up, so Ansible runs the inventory as a script; to try again, run `inventory-script init --plugin`\n';

/** Call it before the inventory is written. */
export async function writeConfig(
  system: System,
  folder: string,
  wantsPlugin: boolean,
): Promise<Report> {
  const hidden = findHiddenConfig(system, folder);
  if (hidden !== undefined) return { ...nothingDone, stderr: adviseOnHidden(system, hidden) };
  const path = join(folder, configName);
  if (system.kindOf(path) !== undefined) return checkExisting(system, path);
  const warnings = warnOfNewConfig(system, folder);
  const base = chooseSettings(system, folder);
  const config = readAnsibleConfig(overlay(system, { cwd: folder }));
  const installed = wantsPlugin
    ? await runInstall(system, config, { keepsNewer: true })
    : undefined;
  const text = installed?.exitCode === 0 ? base + pluginSettings : base;
  const written = await createStarter(system, path, text, 0o644);
  if (installed === undefined) return { ...written, stderr: warnings + written.stderr };
  const fallback = installed.exitCode === 0 ? '' : scriptServes;
  return {
    exitCode: written.exitCode,
    stdout: written.stdout + installed.stdout,
    stderr: warnings + written.stderr + installed.stderr + fallback,
  };
}

function checkExisting(system: System, path: string): Report {
  const stops = readSettingsFile(system, path).get(settings.INVENTORY_ANY_UNPARSED_IS_FAILED);
  if (stops?.value === true) return nothingDone;
  return failureMessage(
    `\`${escapeControls(displayName(system, path))}\` already exists; add the line \`any_unparsed_is_failed = true\` to its section \`[inventory]\``,
  );
}
