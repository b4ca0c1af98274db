/**
 * The only module that uses chokidar: calls back when something happens to the given paths.
 * Loads late: only `--watch` needs chokidar.
 */
import { basename, dirname, join } from 'node:path';
import { watch } from 'chokidar';
import type { System } from '../../base/platform/system.js';

/** Stops watching. */
export type StopWatching = () => Promise<void>;

export interface WatchTargets {
  /** Files and folders to watch for being changed, replaced, created or removed. */
  readonly paths: readonly string[];
  /** Folders to watch for added or removed entries. */
  readonly folders: readonly string[];
}

/**
 * Starts watching. Once the promise has resolved, `onEvent` is called for every change. The parent
 * folders are watched, so that files can be replaced or recreated. If a folder does not exist, its
 * nearest existing ancestor is watched instead. Calls `onError` whenever watching fails.
 */
export async function watchFiles(
  system: System,
  { paths, folders }: WatchTargets,
  onEvent: () => void,
  onError: () => void,
): Promise<StopWatching> {
  const watched = new Set<string>();
  const relevant = new Set<string>();
  const listed = new Set<string>();
  for (const path of [...paths, ...paths.map((path) => system.realPath(path))])
    add(system, path, watched, relevant);
  for (const path of folders) {
    const folder = system.realPath(path);
    if (system.kindOf(folder) === 'folder') {
      watched.add(folder);
      listed.add(folder);
    } else add(system, path, watched, relevant);
  }
  const isIgnored = (path: string): boolean =>
    !watched.has(path) && !relevant.has(path) && !listed.has(dirname(path));
  const watcher = watch([...watched], {
    depth: 0,
    ignoreInitial: true,
    followSymlinks: false,
    ignored: isIgnored,
  });
  await new Promise<void>((resolve) => {
    watcher
      .on('all', onEvent)
      .on('ready', resolve)
      .on('error', () => {
        onError();
        resolve();
      });
  });
  return () => watcher.close();
}

/**
 * Watches the nearest existing folder above `path`, and marks the entry that leads to `path` as
 * relevant.
 */
function add(system: System, path: string, watched: Set<string>, relevant: Set<string>): void {
  let name = path;
  while (system.kindOf(dirname(name)) !== 'folder' && dirname(name) !== name) name = dirname(name);
  const folder = system.realPath(dirname(name));
  watched.add(folder);
  relevant.add(join(folder, basename(name)));
}
