/** Which `ansible.cfg` gets new settings, and what could keep Ansible from using them. */
import { dirname, join } from 'node:path';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import { isWorldWritable, readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { overlay, type System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { shellWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import { findNearestConfig } from '../../ansible/environments/configured-sources.js';
import {
  describeSetting,
  findReplacingSetting,
} from '../../ansible/environments/inventory-setting.js';
import { isNewProject } from './is-new-project.js';
import { newProjectConfig, starterConfig } from './starter.js';

const configName = 'ansible.cfg';

/** The text of a new `ansible.cfg` in `folder`. Call it before the inventory is written. */
export function chooseSettings(system: System, folder: string): string {
  return isNewProject(system, folder) ? newProjectConfig : starterConfig;
}

/** Plays for an existing inventory run in the working directory, if only that has settings. */
export function choosePlayFolder(system: System, folder: string, hasInventory: boolean): string {
  const hasConfig = (each: string): boolean => system.kindOf(join(each, configName)) === 'file';
  return hasInventory && !hasConfig(folder) && hasConfig(system.cwd) ? system.cwd : folder;
}

/** The file that `ANSIBLE_CONFIG` names, which Ansible prefers, or else that of the folder. */
export function chooseConfig(system: System, folder: string): string {
  const named = system.env.ANSIBLE_CONFIG ?? '';
  const path = named === '' ? undefined : expandPath(system, system.cwd, named);
  const file = path && system.kindOf(path) === 'folder' ? join(path, configName) : path;
  return file !== undefined && system.kindOf(file) !== undefined ? file : join(folder, configName);
}

/** The warnings for a new `ansible.cfg` in `folder`. Call it before the file is written. */
export function warnOfNewConfig(system: System, folder: string): string {
  const show = (path: string): string => escapeControls(displayName(system, path));
  const name = show(join(folder, configName));
  const current = readAnsibleConfig(overlay(system, { cwd: folder })).file?.path;
  const keys = current === undefined ? [] : listKeys(system, current);
  const above = findNearestConfig(system, folder);
  const warnings = [
    current !== undefined &&
      keys.length > 0 &&
      chooseConfig(system, folder) === join(folder, configName) &&
      `Ansible reads only one file of settings, so \`${name}\` hides \`${escapeControls(current)}\`, which sets ${escapeControls(keys.join(', '))}; copy the settings that you need into \`${name}\``,
    above !== undefined &&
      `plays that run in \`${show(dirname(above))}\` read \`${show(above)}\` instead of \`${name}\``,
  ];
  return warnings.map((text) => (text ? `inventory-script: warning: ${text}\n` : '')).join('');
}

/** The warning for a new inventory at `path`, if the settings in its folder name another. */
export function warnOfOtherInventory(system: System, path: string): string {
  const config = readAnsibleConfig(overlay(system, { cwd: dirname(path) }));
  const setting = findReplacingSetting(system, config, path);
  if (setting === undefined) return '';
  const text = `commands without -i now use \`${displayName(system, path)}\`, but Ansible still uses ${describeSetting(system, setting)}; to convert that inventory, remove the new file and run \`inventory-script import -o inventory.yaml\``;
  return `inventory-script: warning: ${escapeControls(text)}\n`;
}

function listKeys(system: System, path: string): readonly string[] {
  const read = system.readFile(path);
  const text = 'bytes' in read ? decodeLeniently(read.bytes) : '';
  return [...new Set(text.match(/(?<=^[ \t]{0,8})\w+(?=[ \t]*[=:])/gm))];
}

/** Why Ansible does not read the file at `path` when it runs in `folder`, and the fix. */
export function explainIgnored(system: System, folder: string, path: string): string | undefined {
  const isNamed = (system.env.ANSIBLE_CONFIG ?? '') !== '' && path !== join(folder, configName);
  const used = readAnsibleConfig(overlay(system, { cwd: folder })).file?.path;
  if (isNamed || used === path || !isWorldWritable(system, folder)) return undefined;
  const word = shellWord(displayName(system, folder));
  return `Ansible ignores \`${escapeControls(displayName(system, path))}\`, because its folder is world-writable; run \`chmod o-w ${word}\``;
}
