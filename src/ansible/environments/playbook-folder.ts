/** Where the plays of an environment with its own `ansible.cfg` run. */
import { dirname } from 'node:path';
import { settings } from '../../formats/ansible-config/settings.js';
import type { Files } from '../files/files.js';
import type { Environment } from './environment.js';

/** Ansible finds an `ansible.cfg` by being started in its folder. Undefined for the settings in use. */
export function findPlaybookFolder(files: Files, { config }: Environment): string | undefined {
  if (config === undefined || config === files.config().file?.path) return undefined;
  return files.withConfig(config).config().get(settings.PLAYBOOK_DIR)?.value ?? dirname(config);
}
