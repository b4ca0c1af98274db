/** Installs ansible-lint into `.cache/ansible-lint/`, in a fixed version so that its findings stay the same. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheRoot } from './cache-folder.mjs';
import { installWithPip } from './pip-install.mjs';
import { findPythons } from './pythons.mjs';

const version = '26.11.0';

/** Returns its `bin` folder. It is installed in place, because its scripts contain absolute paths. */
export async function findAnsibleLint() {
  const folder = join(cacheRoot, 'ansible-lint', version);
  const marker = join(folder, 'complete');
  if (!existsSync(marker)) {
    const [python] = await findPythons(10);
    const install = python && (await installWithPip(folder, python, [`ansible-lint==${version}`]));
    if (install?.kind !== 'venv')
      throw new Error('ansible-lint needs Python 3.10 or newer with the module venv');
    writeFileSync(marker, '');
  }
  return join(folder, 'bin');
}
