/**
 * Finds the tools that build and test release artefacts: rpm, and an emulator for the other
 * architecture. Missing programs are unpacked from Debian packages into `.cache/`, which changes
 * nothing on the machine.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { debianPackages, unpackDebian } from './debian-packages.mjs';
import { programOnPath } from './on-path.mjs';

/** The path of `rpm` or `rpmbuild`, and the environment that it needs. Rejects if it is not available. */
export async function findRpm(program) {
  const command = programOnPath(program);
  if (command !== undefined) return { command, env: {} };
  const folder = await unpackOnce('rpm', () => debianPackages('rpm'));
  const data = Object.entries({
    RPM_CONFIGDIR: join(folder, 'usr/lib/rpm'),
    MAGIC: join(folder, 'usr/lib/file/magic.mgc'),
  }).filter(([, path]) => existsSync(path));
  return {
    command: join(folder, 'usr/bin', program),
    env: { LD_LIBRARY_PATH: libraryPath(folder), ...Object.fromEntries(data) },
  };
}

/**
 * Finds QEMU for the other architecture (arm64 on x64, and vice versa). Returns that `arch`, and
 * the `command`, `args` and `env` that run a binary.
 */
export async function findEmulator() {
  const [arch, debianArch, cpu] =
    process.arch === 'x64' ? ['arm64', 'arm64', 'aarch64'] : ['x64', 'amd64', 'x86_64'];
  const folder = await unpackOnce('qemu', async () => [
    ...(await debianPackages('qemu-user')),
    ...['libc6', 'libstdc++6', 'libgcc-s1'].map((library) => `${library}-${debianArch}-cross`),
  ]);
  const program = `qemu-${cpu}`;
  return {
    arch,
    command: programOnPath(program) ?? join(folder, 'usr/bin', program),
    env: { LD_LIBRARY_PATH: libraryPath(folder) },
    args: ['-L', join(folder, `usr/${cpu}-linux-gnu`)],
  };
}

function libraryPath(folder) {
  return ['usr/lib', 'lib']
    .map((path) => join(folder, path))
    .filter((path) => existsSync(path))
    .flatMap((path) => readdirSync(path).map((name) => join(path, name)))
    .join(':');
}

/** Unpacks Debian packages into `.cache/NAME/` unless they are there, and returns that folder. */
export async function unpackOnce(name, listPackages) {
  const folder = join(cacheRoot, name);
  if (!existsSync(folder))
    await buildFolder(
      folder,
      async (scratch) => unpackDebian(scratch, await listPackages()),
      () => true,
    );
  return folder;
}
