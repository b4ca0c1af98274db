/**
 * Access to the cache's own folder, separate from `base/platform/system.ts` because it works on open files. Nothing here throws: if
 * an operation fails, the result is undefined or false, and the caller continues without a cache. Since the cache
 * contains inventory data, only folders and files that no other user can access are used.
 */
import {
  closeSync,
  constants,
  fstatSync,
  futimesSync,
  lstatSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  unlinkSync,
  writeSync,
  type Stats,
} from 'node:fs';
import { join } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { isPrivate } from '../../base/platform/cache-folder.js';
import { isRunning, makeFolders } from '../../base/platform/machine.js';

/** A file that is open for reading. */
export interface OpenFile {
  readonly descriptor: number;
  readonly size: number;
  /** The time of the last write, in milliseconds since 1970, with fractions. */
  readonly modifiedAt: number;
  /** The time of the last change to the file or its metadata. */
  readonly changedAt: number;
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
  /** Opens a file that only the user can access; never follows a link. */
  open(path: string): OpenFile | undefined;
  /** Fills `target` from a position in the file; false if there is not enough data. */
  readAt(descriptor: number, target: Uint8Array, position: number): boolean;
  /** Creates a file that only the user can access, open for writing. */
  create(path: string): number | undefined;
  /** Whether a folder exists and belongs to the user. */
  ownsFolder(path: string): boolean;
  write(descriptor: number, bytes: Uint8Array): boolean;
  /** The time of the last change to an open file or its metadata. */
  changedAt(descriptor: number): number | undefined;
  /** Sets the time of the last write. */
  setTime(descriptor: number, modifiedAt: number): boolean;
  close(descriptor: number): void;
  /** Atomically replaces one file with another. */
  rename(from: string, to: string): boolean;
  remove(path: string): boolean;
  /** Removes a folder with its content; false if it does not exist. */
  removeTree(path: string): boolean;
  /** Lists the files in a folder, sorted by name. */
  list(folder: string): readonly FileInFolder[];
  /** How long the machine has been running, in milliseconds. */
  uptime(): number;
  /** Whether a process with this ID is running on this machine. */
  isRunning(processId: number): boolean;
}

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
  open(path) {
    const descriptor = attempt(() =>
      openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK),
    );
    if (descriptor === undefined) return undefined;
    const stats = attempt(() => fstatSync(descriptor));
    if (stats?.isFile() === true && isPrivate(stats.uid, stats.mode))
      return { descriptor, size: stats.size, modifiedAt: stats.mtimeMs, changedAt: stats.ctimeMs };
    nodeDisk.close(descriptor);
    return undefined;
  },
  readAt(descriptor, target, position) {
    for (let done = 0; done < target.length;) {
      const from = done;
      const read =
        attempt(() => readSync(descriptor, target, from, target.length - from, position + from)) ??
        0;
      if (read === 0) return false;
      done += read;
    }
    return true;
  },
  create(path) {
    return attempt(() =>
      openSync(
        path,
        constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL | constants.O_NOFOLLOW,
        0o600,
      ),
    );
  },
  ownsFolder: (path) =>
    attempt(() => statSync(path, { throwIfNoEntry: false }))?.uid === process.geteuid?.(),
  write(descriptor, bytes) {
    for (let done = 0; done < bytes.length;) {
      const from = done;
      const bytesWritten = attempt(() => writeSync(descriptor, bytes, from)) ?? 0;
      if (bytesWritten === 0) return false;
      done += bytesWritten;
    }
    return true;
  },
  changedAt: (descriptor) => attempt(() => fstatSync(descriptor).ctimeMs),
  setTime: (descriptor, modifiedAt) =>
    succeeds(() => {
      futimesSync(descriptor, modifiedAt / 1000, modifiedAt / 1000);
    }),
  close(descriptor) {
    attempt(() => {
      closeSync(descriptor);
    });
  },
  rename: (from, to) =>
    succeeds(() => {
      renameSync(from, to);
    }),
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
  uptime: () => process.getBuiltinModule('node:os').uptime() * 1000,
  isRunning,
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
