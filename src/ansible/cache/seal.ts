/**
 * Seals a complete cache file by setting its mtime to a fixed amount before its ctime. Any later
 * write breaks the seal. So does restoring the mtime, because that updates the ctime, which
 * programs cannot set.
 */
import type { Disk, OpenFile } from './disk.js';

/** Longer than the error of any file system clock. */
const backdateMilliseconds = 10_000;

/** How long it may take to set the time: two ticks of a coarse clock. */
const toleranceMilliseconds = 8;

/** An attempt fails if the last change was too long ago, and is itself a change. */
const maxAttempts = 5;

/** Seals an open file that has its final name. If this fails, readers verify the whole file. */
export function seal(disk: Disk, descriptor: number): void {
  let changedAt = disk.changedAt(descriptor);
  for (let attempt = 0; attempt < maxAttempts && changedAt !== undefined; attempt++) {
    const modifiedAt = changedAt - backdateMilliseconds;
    if (!disk.setTime(descriptor, modifiedAt)) return;
    changedAt = disk.changedAt(descriptor);
    if (changedAt !== undefined && fitsSeal({ changedAt, modifiedAt })) return;
  }
}

/**
 * Whether a file is unchanged since it was sealed. Returns false if the machine has restarted since
 * then, because a crash may have lost some of the file's data.
 */
export function isSealed(disk: Disk, file: OpenFile, currentTime: number): boolean {
  const age = currentTime - file.changedAt;
  return fitsSeal(file) && age > -toleranceMilliseconds && age < disk.uptime();
}

function fitsSeal({ changedAt, modifiedAt }: Pick<OpenFile, 'changedAt' | 'modifiedAt'>): boolean {
  const drift = changedAt - backdateMilliseconds - modifiedAt;
  return drift > -1 && drift < toleranceMilliseconds;
}
