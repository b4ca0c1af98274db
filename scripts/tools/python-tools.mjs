/** Installs Python programs in place, each set in its own folder of `.cache/`, because their scripts contain absolute paths. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheRoot } from './cache-folder.mjs';
import { installWithPip } from './pip-install.mjs';
import { findPythons } from './pythons.mjs';

/** Returns the `bin` folder of a virtual environment with these packages. Rejects if pip fails. */
export async function findPythonTools(name, requirements) {
  const folder = join(cacheRoot, name);
  const marker = join(folder, 'complete');
  if (!existsSync(marker)) {
    const [python] = await findPythons(10);
    const install = python && (await installWithPip(folder, python, requirements));
    if (install?.kind !== 'venv')
      throw new Error(`${name} needs Python 3.10 or newer with the module venv`);
    writeFileSync(marker, '');
  }
  return join(folder, 'bin');
}

/** What Galaxy runs on an upload, and the libraries of Ansible's `validate-modules`. */
export function findGalaxyImporter() {
  return findPythonTools('galaxy-importer', [
    'galaxy-importer',
    'voluptuous',
    'antsibull-docs-parser',
  ]);
}

/** The installers of wheels, and the check of their platform tag. */
export function findWheelTools() {
  return findPythonTools('wheel-tools', ['auditwheel', 'pip', 'pipx', 'uv']);
}

/** Without a version, the newest. */
export function findPreCommit(version) {
  return findPythonTools(`pre-commit-${version ?? 'newest'}`, [
    version === undefined ? 'pre-commit' : `pre-commit==${version}`,
  ]);
}
