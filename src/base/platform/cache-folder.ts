/** Where the user's cache is. */
import { isAbsolute, join, resolve } from 'node:path';
import type { System } from './system.js';

const folderVariable = 'INVENTORY_SCRIPT_CACHE_DIR';

/** The folder of the cache; undefined if the environment does not define one. */
export function cacheFolder({ env, cwd }: System): string | undefined {
  const customFolder = env[folderVariable] ?? '';
  if (customFolder !== '') return resolve(cwd, customFolder);
  const cacheHome = env.XDG_CACHE_HOME ?? '';
  if (isAbsolute(cacheHome)) return join(cacheHome, 'inventory-script');
  const home = env.HOME ?? '';
  return isAbsolute(home) ? join(home, '.cache', 'inventory-script') : undefined;
}

/** Whether a file or folder with this owner and mode is closed to all other users. */
export function isPrivate(owner: number, mode: number): boolean {
  return owner === process.geteuid?.() && (mode & 0o077) === 0;
}
