/**
 * The files that Ansible reads in a folder with the user's settings.
 * Loads late: `--list` needs no reader of `ansible.cfg`.
 */
import type { System } from '../../base/platform/system.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { listSourceFiles, readIgnoredNames } from './source-folders.js';

export function listConfiguredFiles(system: System, folder: string): readonly string[] {
  return listSourceFiles(system, [folder], readIgnoredNames(readAnsibleConfig(system)));
}
