/**
 * Installs the Ansible tools used by the guides into `.cache/ansible-tools/`, for
 * `npm run test:guides`.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheRoot } from './cache-folder.mjs';
import { installWithPip } from './pip-install.mjs';
import { findPythons } from './pythons.mjs';

const requirements = [
  'ansible-lint',
  'ansible-navigator',
  'ansible-runner',
  'molecule',
  'pre-commit',
];

/**
 * Returns the tools' `bin` folder. They are installed in place, because their scripts contain
 * absolute paths. Rejects if pip fails.
 */
export async function findAnsibleTools() {
  const folder = join(cacheRoot, 'ansible-tools');
  const marker = join(folder, 'complete');
  if (!existsSync(marker)) {
    const [python] = await findPythons(10);
    const install = python && (await installWithPip(folder, python, requirements));
    if (install?.kind !== 'venv')
      throw new Error('the guides need Python 3.10 or newer with the module venv');
    writeFileSync(marker, '');
  }
  return join(folder, 'bin');
}
