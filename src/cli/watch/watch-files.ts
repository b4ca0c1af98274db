/** Calls back when something happens to the given paths. The caller finds out what has changed. */
import { watch, type FSWatcher } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { System } from '../../base/platform/system.js';

type StopWatching = () => void;

interface WatchTargets {
  /** Files and folders to watch for being changed, replaced, created or removed. */
  readonly paths: readonly string[];
  /** Folders to watch for added or removed entries. */
  readonly folders: readonly string[];
}

/** The names that matter in each watched path. `all` stands for every event there. */
type WatchedNames = Map<string, Set<string> | 'all'>;

/**
 * Watches the paths as they are now. An event may have created or replaced a folder, so the caller
 * must start again after each. Calls `onError` whenever watching fails.
 */
export function watchFiles(
  system: System,
  targets: WatchTargets,
  onEvent: () => void,
  onError: () => void,
): StopWatching {
  const watchers: FSWatcher[] = [];
  for (const [path, names] of listWatchedNames(system, targets)) {
    const listener = (_: string, name: string | null): void => {
      // The removal of the watched folder itself is reported under its own name.
      if (names === 'all' || name === null || names.has(name) || name === basename(path)) onEvent();
    };
    try {
      watchers.push(watch(path, listener).on('error', onError));
    } catch {
      onError();
    }
  }
  return () => {
    for (const watcher of watchers) watcher.close();
  };
}

function listWatchedNames(system: System, { paths, folders }: WatchTargets): WatchedNames {
  const watched: WatchedNames = new Map();
  for (const path of [...paths, ...folders]) {
    const target = system.realPath(path);
    addToNearestFolder(system, path, watched);
    addToNearestFolder(system, target, watched);
    // The folder sees no event if the file is written under another name, such as outside a container.
    if (system.kindOf(target) === 'file') watched.set(target, 'all');
  }
  for (const path of folders)
    if (system.kindOf(path) === 'folder') watched.set(system.realPath(path), 'all');
  return watched;
}

/** Watches the nearest existing folder above `path` for the entry that leads to `path`. */
function addToNearestFolder(system: System, path: string, watched: WatchedNames): void {
  let entry = path;
  while (system.kindOf(dirname(entry)) !== 'folder' && dirname(entry) !== entry)
    entry = dirname(entry);
  const folder = system.realPath(dirname(entry));
  const names = watched.get(folder) ?? new Set();
  if (names !== 'all') watched.set(folder, names.add(basename(entry)));
}
