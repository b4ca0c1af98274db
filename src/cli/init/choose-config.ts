/** Which `ansible.cfg` gets new settings, and what could keep Ansible from using them. */
import { dirname, join } from 'node:path';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import {
  isWorldWritable,
  readAnsibleConfig,
  readSettingsFile,
} from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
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

export const configName = 'ansible.cfg';

/** The text of a new `ansible.cfg` in `folder`. Call it before the inventory is written. */
export function chooseSettings(system: System, folder: string): string {
  return isNewProject(system, folder) ? newProjectConfig : starterConfig;
}

/** Plays for an existing inventory run in the working directory, if only that has settings. */
export function choosePlayFolder(system: System, folder: string): string {
  const hasConfig = (each: string): boolean => system.kindOf(join(each, configName)) === 'file';
  return !hasConfig(folder) && hasConfig(system.cwd) ? system.cwd : folder;
}

/** The file that `ANSIBLE_CONFIG` names, which Ansible prefers, or else that of the folder. */
export function chooseConfig(system: System, folder: string): string {
  const named = system.env.ANSIBLE_CONFIG ?? '';
  const path = named === '' ? undefined : expandPath(system, system.cwd, named);
  const file = path && system.kindOf(path) === 'folder' ? join(path, configName) : path;
  return file !== undefined && system.kindOf(file) !== undefined ? file : join(folder, configName);
}

/** Settings of the user or of the machine. Ansible reads only one file, so a new `ansible.cfg` would hide them. */
export interface HiddenConfig {
  readonly path: string;
  /** The names of the settings. Their values may be secret. */
  readonly keys: readonly string[];
}

/** Undefined if `folder` has an `ansible.cfg`, or if a new one would hide no setting. */
export function findHiddenConfig(system: System, folder: string): HiddenConfig | undefined {
  const own = join(folder, configName);
  if (system.kindOf(own) !== undefined || chooseConfig(system, folder) !== own) return undefined;
  const path = readAnsibleConfig(overlay(system, { cwd: folder })).file?.path;
  const keys = path === undefined ? [] : listKeys(system, path);
  return path === undefined || keys.length === 0 ? undefined : { path, keys };
}

/** Says why no `ansible.cfg` is written, with the lines of `[inventory]` that the hidden file lacks; '' if there are none. */
export function adviseOnHidden(
  system: System,
  { path, keys }: HiddenConfig,
  pluginLines: readonly string[] = [],
): string {
  const isSet = readSettingsFile(system, path).get(settings.INVENTORY_ANY_UNPARSED_IS_FAILED);
  const lines = [...(isSet ? [] : ['any_unparsed_is_failed = true']), ...pluginLines];
  if (lines.length === 0) return '';
  const cause = `wrote no \`${configName}\`, because it would hide \`${path}\`, which sets ${keys.join(', ')}`;
  return `inventory-script: ${escapeControls(cause)}; add to the section \`[inventory]\` of that file:\n${lines.map((line) => `  ${line}\n`).join('')}`;
}

/** The warning for a new `ansible.cfg` in `folder`, if a folder above has one. Call it before the file is written. */
export function warnOfNewConfig(system: System, folder: string): string {
  const show = (path: string): string => escapeControls(displayName(system, path));
  const above = findNearestConfig(system, folder);
  if (above === undefined) return '';
  return `inventory-script: warning: plays that run in \`${show(dirname(above))}\` read \`${show(above)}\` instead of \`${show(join(folder, configName))}\`\n`;
}

/** The warning for a new inventory at `path`, if the settings in its folder name another. */
export function warnOfOtherInventory(system: System, path: string): string {
  const config = readAnsibleConfig(overlay(system, { cwd: dirname(path) }));
  const setting = findReplacingSetting(system, config, path);
  if (setting === undefined) return '';
  const text = `commands without -i now use \`${displayName(system, path)}\`, but Ansible still uses ${describeSetting(system, setting)}; to convert that inventory, remove the new file and run \`inventory-script import\``;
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
