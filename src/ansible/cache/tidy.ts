/** Names the entries of the cache and limits its size: removes old entries, and leftovers of runs that died. */
import { shortHash } from '../../base/data/short-hash.js';
import { partEnding, type Disk, type FileInFolder } from './disk.js';

/** The maximum size of all entries together, in bytes. */
export const maxFolderBytes = 1024 ** 3;

/** The maximum size of an entry; larger output is not cached. */
export const maxEntryBytes = maxFolderBytes / 2;

/** The maximum size of Ansible's replies together, which have a folder of their own. */
export const maxReplyBytes = 128 * 1024 ** 2;

/** An entry is removed a week after it was written. */
export const maxAgeSeconds = 7 * 24 * 60 * 60;

const entryEnding = '.entry';

/**
 * An unfinished entry counts as abandoned after this long without a write, even if its process is
 * still running.
 */
const abandonedMilliseconds = 60 * 60 * 1000;

/** The file name of the entry with this name. */
export function entryFile(name: string): string {
  return `${name}${entryEnding}`;
}

/** The file name of an output of the inventory at `path`. Two keys with the same hash only replace each other's entry. */
export function outputFile(path: string, key: string): string {
  return entryFile(`${hashText(path)}-${hashText(key)}`);
}

/** The outputs of the inventory at `path`, whatever options and version wrote them, and of those whose path has the same hash. */
export function outputsOf(disk: Disk, folder: string, path: string): readonly FileInFolder[] {
  const prefix = `${hashText(path)}-`;
  return entriesIn(disk, folder).filter(({ name }) => name.startsWith(prefix));
}

function hashText(text: string): string {
  return shortHash(text).toString(16).padStart(8, '0');
}

export function isTooOld(modifiedAt: number, currentTime: number): boolean {
  return Math.abs(currentTime - modifiedAt) > maxAgeSeconds * 1000;
}

/** The entries in a folder, the oldest first. */
export function entriesIn(disk: Disk, folder: string): readonly FileInFolder[] {
  const entries = disk.list(folder).filter((file) => file.name.endsWith(entryEnding));
  return entries.sort((a, b) => a.modifiedAt - b.modifiedAt);
}

/**
 * Removes abandoned files and entries that are too old, then removes the oldest entries until the total size is within `limit`.
 */
export function tidyFolder(
  disk: Disk,
  folder: string,
  currentTime: number,
  limit = maxFolderBytes,
): void {
  for (const file of disk.list(folder))
    if (isObsolete(disk, file, currentTime)) disk.remove(file.path);
  const entries = entriesIn(disk, folder);
  let total = entries.reduce((sum, entry) => sum + entry.size, 0);
  for (const { path, size } of entries) {
    if (total <= limit) break;
    disk.remove(path);
    total -= size;
  }
}

/** Removes all entries and unfinished files; returns what was removed. */
export function clearFolder(disk: Disk, folder: string): readonly FileInFolder[] {
  const endings = [entryEnding, partEnding];
  return disk
    .list(folder)
    .filter(
      ({ name, path }) => endings.some((ending) => name.endsWith(ending)) && disk.remove(path),
    );
}

function isObsolete(disk: Disk, { name, modifiedAt }: FileInFolder, currentTime: number): boolean {
  if (name.endsWith(entryEnding)) return isTooOld(modifiedAt, currentTime);
  if (!name.endsWith(partEnding)) return false;
  const processId = Number(name.split('.').at(-3));
  return !disk.isRunning(processId) || currentTime - modifiedAt > abandonedMilliseconds;
}
