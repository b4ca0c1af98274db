/** Installs ruff and mypy into `.cache/python-checkers/`, in fixed versions so that their findings stay the same. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { installIntoFolder, run } from './pip-install.mjs';
import { findPythons } from './pythons.mjs';

const requirements = ['ruff==0.17.8', 'mypy==2.5.0', 'types-PyYAML==6.0.12.20261223'];
const minMinor = 10;

/** Returns a function that runs a checker in a folder. Rejects if they cannot be installed. */
export async function findPythonCheckers() {
  const [python] = await findPythons(minMinor);
  if (python === undefined) throw new Error(`ruff and mypy need Python 3.${minMinor} or newer`);
  const name = [`python3.${python.minor}`, ...requirements].join('-').replaceAll('==', '-');
  const folder = join(cacheRoot, 'python-checkers', name);
  const install = (staging) => installIntoFolder(staging, python, requirements);
  if (!existsSync(folder)) await buildFolder(folder, install, () => true);
  const env = { ...process.env, PYTHONPATH: folder };
  return (checker, args, cwd) =>
    checker === 'ruff'
      ? run(join(folder, 'bin', 'ruff'), args, { cwd })
      : run(python.path, ['-m', 'mypy', ...args], { cwd, env });
}
