/**
 * Seals a complete cache file by setting its mtime to a fixed amount before its ctime. Any later
 * write breaks the seal. So does restoring the mtime, because that updates the ctime, which
 * programs cannot set.
 */
import type { Disk, OpenFile } from './disk.js';

/** Longer than the error of any file system clock. */
const backdateMilliseconds = 10_000;

/** How long it may take to rename the file: two ticks of a coarse clock. */
const toleranceMilliseconds = 8;

/** Seals a file that is open for writing; false if this fails. */
export function seal(disk: Disk, descriptor: number): boolean {
  const changedAt = disk.changedAt(descriptor);
  return changedAt !== undefined && disk.setTime(descriptor, changedAt - backdateMilliseconds);
}

/**
 * Whether a file is unchanged since it was sealed. Returns false if the machine has restarted since
 * `createdAt`, because a crash may have lost some of the file's data.
 */
export function isSealed(
  disk: Disk,
  file: OpenFile,
  createdAt: number,
  currentTime: number,
): boolean {
  const age = currentTime - createdAt;
  const drift = file.changedAt - backdateMilliseconds - file.modifiedAt;
  return drift > -1 && drift < toleranceMilliseconds && age >= 0 && age < disk.uptime();
}
