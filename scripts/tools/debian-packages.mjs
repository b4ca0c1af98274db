/**
 * Uses Debian packages without installing them: apt downloads them, and they are unpacked into a folder. That needs no root and
 * changes nothing on the machine.
 */
import { execFile } from 'node:child_process';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

const execute = promisify(execFile);

/** The package, even if it is installed, and its missing dependencies. Rejects if the machine has no apt or if there is no such package. */
export async function debianPackages(name) {
  try {
    return await simulate(name);
  } catch (error) {
    if (process.getuid?.() !== 0) throw reasonOf(error);
    await execute('apt-get', ['update', '-qq']).catch(() => undefined);
    return await simulate(name).catch((retryError) => Promise.reject(reasonOf(retryError)));
  }
}

/** Downloads packages and unpacks them into a folder. */
export async function unpackDebian(folder, packages) {
  const debs = join(folder, 'debs');
  await mkdir(debs, { recursive: true });
  try {
    await execute('apt-get', ['download', '-qq', ...packages], { cwd: debs });
    for (const deb of await readdir(debs)) await execute('dpkg', ['-x', join(debs, deb), folder]);
  } catch (error) {
    throw reasonOf(error);
  } finally {
    await rm(debs, { recursive: true, force: true });
  }
}

async function simulate(name) {
  const { stdout } = await execute('apt-get', [
    'install',
    '--simulate',
    '--reinstall',
    '--no-install-recommends',
    name,
  ]);
  return [...stdout.matchAll(/^Inst (\S+)/gm)].map(([, dependency]) => dependency);
}

function reasonOf(error) {
  if (error.code === 'ENOENT') return new Error('apt: not available on this machine');
  const line = String(error.stderr ?? error.message)
    .trim()
    .split('\n')
    .find((text) => text.startsWith('E:'));
  return new Error(`apt: ${line?.slice(3) ?? error.message.split('\n')[0]}`);
}
