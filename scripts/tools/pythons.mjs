/**
 * Finds the Python versions on this machine: on the PATH under versioned names, in the usual folders, and in pyenv.
 * Each is run once, which excludes broken shims and duplicates.
 */
import { execFile } from 'node:child_process';
import { readdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { foldersOnPath } from './on-path.mjs';

const probeScript =
  'import os, sys; print(sys.version_info[0], sys.version_info[1], sys.version_info[2], os.path.realpath(sys.executable))';

/** Caches the probe result of each executable by its path. */
const probes = new Map();

/** Returns one interpreter for each version from 3.`minMinor` up, newest first. */
export async function findPythons(minMinor) {
  const pythons = new Map();
  for (const path of await candidates()) {
    if (!probes.has(path)) probes.set(path, probe(path));
    const python = await probes.get(path);
    if (python === undefined || python.minor < minMinor || pythons.has(python.minor)) continue;
    pythons.set(python.minor, python);
  }
  return [...pythons.values()].sort((a, b) => b.minor - a.minor);
}

/** Filters interpreters by an inclusive range of minor versions. */
export function pythonsOf(pythons, minMinor, maxMinor) {
  return pythons.filter(({ minor }) => minor >= minMinor && minor <= maxMinor);
}

async function candidates() {
  const pyenvRoot = process.env.PYENV_ROOT ?? join(homedir(), '.pyenv');
  const pyenv = join(pyenvRoot, 'versions');
  const pyenvFolders = (await readdir(pyenv).catch(() => [])).map((name) =>
    join(pyenv, name, 'bin'),
  );
  const folders = new Set([
    '/usr/bin',
    '/usr/local/bin',
    ...foldersOnPath(),
    '/opt/homebrew/bin',
    ...pyenvFolders,
  ]);
  // The shims of pyenv are slow, and only lead to the versions that are already listed.
  folders.delete(join(pyenvRoot, 'shims'));
  const paths = [];
  for (const folder of folders) {
    const names = (await readdir(folder).catch(() => [])).filter((name) =>
      /^python3(\.\d+)?$/.test(name),
    );
    paths.push(...names.sort().map((name) => join(folder, name)));
  }
  return paths;
}

async function probe(path) {
  try {
    const { stdout } = await promisify(execFile)(path, ['-S', '-c', probeScript], {
      timeout: 10_000,
    });
    const [major, minor, micro, executable] = stdout.trim().split(' ');
    if (major !== '3') return undefined;
    return { path: executable, minor: Number(minor), version: `${major}.${minor}.${micro}` };
  } catch {
    return undefined;
  }
}
