/** Installs a real NetBox from PyPI, and PostgreSQL and Redis from conda-forge, into `.cache/netbox/`. */
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { programOnPath } from './on-path.mjs';
import { installIntoFolder, run } from './pip-install.mjs';
import { findPythons } from './pythons.mjs';

export const netboxVersion = '4.7.3';

const listRequirements = `
from importlib.metadata import requires
print('\\n'.join(line for line in requires('netbox') if 'extra ==' not in line))
`;

/** Returns the interpreter, its folder of packages, and the folder with the two servers. */
export async function findNetbox() {
  const [python] = await findPythons(12);
  if (python === undefined) throw new Error('NetBox needs Python 3.12 or newer');
  const [packages, servers] = await Promise.all([installNetbox(python), installServers()]);
  return { python: python.path, packages, servers };
}

async function installNetbox(python) {
  const folder = join(cacheRoot, 'netbox', `${netboxVersion}-python3.${python.minor}`);
  if (existsSync(folder)) return folder;
  process.stderr.write(`netbox: installing ${netboxVersion} into .cache/netbox …\n`);
  const build = async (staging) => {
    await installIntoFolder(staging, python, ['--no-deps', `netbox==${netboxVersion}`]);
    const listed = await run(python.path, ['-c', listRequirements], {
      env: { PYTHONPATH: staging },
    });
    // NetBox asks for the variant of psycopg that needs a compiler. `nb_inventory` needs pytz.
    const requirements = listed.stdout.replace('psycopg[c,', 'psycopg[binary,').trim().split('\n');
    await installIntoFolder(staging, python, [...requirements, 'pytz']);
  };
  await buildFolder(folder, build, () => true);
  return folder;
}

/** PostgreSQL stores its own path, so it cannot be built under a temporary name. */
async function installServers() {
  const folder = join(cacheRoot, 'netbox', 'servers');
  const marker = join(folder, 'complete');
  if (existsSync(marker)) return join(folder, 'bin');
  const conda = programOnPath('micromamba') ?? programOnPath('conda');
  if (conda === undefined) throw new Error('install `micromamba`, to get PostgreSQL and Redis');
  process.stderr.write('netbox: installing PostgreSQL and Redis into .cache/netbox …\n');
  await rm(folder, { recursive: true, force: true });
  const from = ['--override-channels', '-c', 'conda-forge', 'postgresql', 'redis-server'];
  const { code, stderr } = await run(conda, ['create', '-y', '-p', folder, ...from]);
  if (code !== 0) throw new Error(`cannot install PostgreSQL and Redis: ${stderr.slice(-500)}`);
  await writeFile(marker, '');
  return join(folder, 'bin');
}
