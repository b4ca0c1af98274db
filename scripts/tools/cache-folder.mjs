/**
 * Folders for installed tools in the project's ignored `.cache/`. Each is built under a temporary name and renamed when complete, so
 * that concurrent runs do not interfere.
 */
import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The project's ignored folder for installed tools. */
export const cacheRoot = fileURLToPath(new URL('../../.cache', import.meta.url));

/**
 * Builds a folder under a temporary name, then renames it. If another run was faster and its folder
 * works, that one is kept.
 */
export async function buildFolder(folder, build, isUsable) {
  await sweep(dirname(folder));
  const staging = `${folder}.building-${process.pid}-${Date.now()}`;
  await mkdir(staging, { recursive: true });
  try {
    await build(staging);
    await rename(staging, folder).catch(async (error) => {
      if (!existsSync(folder)) throw error;
      if (await isUsable()) return;
      await rm(folder, { recursive: true, force: true });
      await rename(staging, folder);
    });
  } finally {
    await rm(staging, { recursive: true, force: true });
  }
}

/** Removes leftovers of interrupted runs that are older than an hour. */
async function sweep(cacheFolder) {
  for (const name of await readdir(cacheFolder).catch(() => [])) {
    const path = join(cacheFolder, name);
    const stats = name.includes('.building-') ? await stat(path).catch(() => undefined) : undefined;
    if (stats !== undefined && Date.now() - stats.mtimeMs > 3_600_000)
      await rm(path, { recursive: true, force: true });
  }
}
