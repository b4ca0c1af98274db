/**
 * The sources of an import that names none.
 * Loads late: only `import` needs it.
 */
import { isAbsolute } from 'node:path';
import { describeSetting } from '../../ansible/environments/inventory-setting.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { suggestImports } from '../../ansible/environments/suggest-environments.js';
import { Misuse } from '../arguments/misuse.js';

/** Those of Ansible's `inventory` setting, also if the result of an earlier import is nearby. Throws a `Misuse` without any. */
export function findDefaultSources(system: System): readonly string[] {
  const setting = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST);
  const missing = 'import requires -i SOURCE or --json FILE';
  if (setting === undefined || setting.value.length === 0) {
    const choices = suggestImports(system);
    throw new Misuse(choices === undefined ? missing : `${missing}; ${choices}`);
  }
  if (findFormat(system, setting.value) === 'typed')
    throw new Misuse(
      `${missing}, because Ansible already reads a typed inventory in ${describeSetting(system, setting)}`,
    );
  return setting.value.map((path) => (isAbsolute(path) ? displayName(system, path) : path));
}
