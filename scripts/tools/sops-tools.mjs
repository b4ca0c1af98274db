/** Installs sops and age from conda-forge, and the collection `community.sops`, which the PyPI package `ansible` ships. */
import { existsSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { programOnPath } from './on-path.mjs';
import { installIntoFolder, run } from './pip-install.mjs';
import { findPythons } from './pythons.mjs';

const collection = join('ansible_collections', 'community', 'sops');

/** Returns a folder for the PATH, and one for `collections_path`. Rejects if either cannot be installed. */
export async function findSopsTools() {
  const [tools, collections] = await Promise.all([
    findInstalled('sops', join('bin', 'sops'), installPrograms),
    findInstalled('sops-collection', collection, installCollection),
  ]);
  return { programs: join(tools, 'bin'), collections };
}

async function findInstalled(name, content, install) {
  const folder = join(cacheRoot, name);
  const isInstalled = () => existsSync(join(folder, content));
  if (isInstalled()) return folder;
  process.stderr.write(`${name}: installing into .cache/${name} …\n`);
  await buildFolder(folder, install, isInstalled);
  return folder;
}

async function installPrograms(folder) {
  const conda = programOnPath('micromamba') ?? programOnPath('conda');
  if (conda === undefined) throw new Error('install `micromamba` to have sops and age installed');
  await rm(folder, { recursive: true });
  const packages = ['--override-channels', '-c', 'conda-forge', 'go-sops', 'age'];
  const { code, stderr } = await run(conda, ['create', '-y', '-p', folder, ...packages]);
  if (code !== 0) throw new Error(`cannot install sops and age: ${stderr.slice(-500)}`);
}

/** Only the newest Python gets the newest collection. The rest of the package is large, and is dropped. */
async function installCollection(folder) {
  const [python] = await findPythons(12);
  if (python === undefined) throw new Error('`community.sops` needs Python 3.12 or newer');
  const whole = join(folder, 'package');
  await installIntoFolder(whole, python, ['--no-deps', 'ansible']);
  await cp(join(whole, collection), join(folder, collection), { recursive: true });
  await rm(whole, { recursive: true });
}
