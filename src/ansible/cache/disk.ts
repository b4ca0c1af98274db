/**
 * Access to the cache's own folder, separate from `base/platform/system.ts` because that is observed while an inventory loads. Nothing here throws: if
 * an operation fails, the result is undefined or false, and the caller continues without a cache. Since the cache
 * contains inventory data, only folders and files that no other user can access are used.
 */
import {
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  unlinkSync,
  type Stats,
} from 'node:fs';
import { join } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { isPrivate } from '../../base/platform/cache-folder.js';
import { makeFolders, nodeMachine } from '../../base/platform/machine.js';
import { writeWhole } from '../../base/platform/write-whole.js';

interface PrivateFile {
  readonly bytes: Buffer;
  /** The time of the last write, in milliseconds since 1970. */
  readonly modifiedAt: number;
}

export interface FileInFolder {
  readonly path: string;
  readonly name: string;
  readonly size: number;
  readonly modifiedAt: number;
}

export type FolderStatus = Result<'usable' | 'missing'>;

export interface Disk {
  /** Whether a folder exists. Fails with the reason if it does, but is not private to the user. */
  folderStatus(path: string): FolderStatus;
  /** Creates a folder that only the user can access, and its parents. */
  makeFolder(path: string): void;
  /** Reads a file that only the user can access; never follows a link. */
  read(path: string): PrivateFile | undefined;
  /** Atomically replaces a file with one that only the user can access. */
  write(path: string, content: readonly Uint8Array[]): void;
  /** Whether a folder exists and belongs to the user. */
  ownsFolder(path: string): boolean;
  remove(path: string): boolean;
  /** Removes a folder with its content; false if it does not exist. */
  removeTree(path: string): boolean;
  /** Lists the files in a folder, sorted by name. */
  list(folder: string): readonly FileInFolder[];
  /** Whether a process with this ID is running on this machine. */
  isRunning(processId: number): boolean;
}

/** An unfinished file is named `NAME.PROCESS.RANDOM.part`, so that `tidy.ts` can tell whether its writer has died. */
export const partEnding = '.part';

/** The disk of this machine. */
export const nodeDisk: Disk = {
  folderStatus(path) {
    // The folder is usually missing, and an exception would cost a millisecond.
    const stats = attempt(() => statSync(path, { throwIfNoEntry: false }));
    return stats === undefined ? ok('missing') : statusFromStats(stats);
  },
  makeFolder(path) {
    attempt(() => {
      makeFolders(path, 0o700);
    });
  },
  read(path) {
    const descriptor = attempt(() =>
      openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK),
    );
    if (descriptor === undefined) return undefined;
    return attempt(() => {
      try {
        const stats = fstatSync(descriptor);
        return stats.isFile() && isPrivate(stats.uid, stats.mode)
          ? { bytes: readFileSync(descriptor), modifiedAt: stats.mtimeMs }
          : undefined;
      } finally {
        closeSync(descriptor);
      }
    });
  },
  write(path, content) {
    const scratch = `${path}.${process.pid}.${Math.random().toString(36).slice(2)}${partEnding}`;
    writeWhole(nodeMachine(), { path, content, mode: 0o600, scratch });
  },
  ownsFolder: (path) =>
    attempt(() => statSync(path, { throwIfNoEntry: false }))?.uid === process.geteuid?.(),
  remove: (path) =>
    succeeds(() => {
      unlinkSync(path);
    }),
  removeTree: (path) =>
    succeeds(() => {
      rmSync(path, { recursive: true });
    }),
  list(folder) {
    const names = attempt(() => readdirSync(folder)) ?? [];
    return names.sort().flatMap((name) => {
      const path = join(folder, name);
      const stats = attempt(() => lstatSync(path));
      return stats?.isFile() === true
        ? [{ path, name, size: stats.size, modifiedAt: stats.mtimeMs }]
        : [];
    });
  },
  isRunning: (processId) => nodeMachine().isRunning(processId),
};

/** Whether a folder exists, and only the user can access it. */
export function isUsableFolder(disk: Disk, path: string): boolean {
  const status = disk.folderStatus(path);
  return status.ok && status.value === 'usable';
}

function statusFromStats(stats: Stats): FolderStatus {
  if (!stats.isDirectory()) return fail('it is not a folder');
  if (stats.uid !== process.geteuid?.()) return fail('it belongs to another user');
  return isPrivate(stats.uid, stats.mode)
    ? ok('usable')
    : fail('other users can access it; run `chmod 700` on it, or remove it');
}

function attempt<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}

function succeeds(act: () => void): boolean {
  return (
    attempt(() => {
      act();
      return true;
    }) ?? false
  );
}
