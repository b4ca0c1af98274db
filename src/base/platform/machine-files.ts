/**
 * Reads and sets the owner, group and permissions of files, and overwrites files while preserving
 * that metadata. Failures are returned, not thrown.
 */
import {
  chmodSync,
  chownSync,
  closeSync,
  constants,
  fsyncSync,
  ftruncateSync,
  openSync,
  readFileSync,
  statSync,
  writeSync,
} from 'node:fs';

/** The reason why a file or folder could not be created or replaced. */
export interface WriteFailure {
  readonly failure: 'exists' | 'missing' | 'forbidden' | 'io-error';
  readonly detail: string;
  /** True if the file was left partly written, with neither its old nor its new content. */
  readonly isTorn?: boolean;
}

/** The ownership, permissions and link count of a file. */
export interface FileMetadata {
  /** The permissions, including the setuid, setgid and sticky bits. */
  readonly mode: number;
  /** The user ID and group ID. */
  readonly owner: number;
  readonly group: number;
  /** The number of hard links. */
  readonly links: number;
}

/** Returns the metadata of a file, following links; undefined if it does not exist. */
export function metadataOf(path: string): FileMetadata | undefined {
  let metadata: FileMetadata | undefined;
  attempt(() => {
    const { mode, uid, gid, nlink } = statSync(path);
    metadata = { mode: mode & 0o7777, owner: uid, group: gid, links: nlink };
  });
  return metadata;
}

/**
 * Sets the owner, group and permissions of a file. The owner is set first, because changing it
 * clears the setuid and setgid bits.
 */
export function setOwnership(
  path: string,
  { owner, group, mode }: Omit<FileMetadata, 'links'>,
): WriteFailure | undefined {
  return attempt(() => {
    const stats = statSync(path);
    if (stats.uid !== owner || stats.gid !== group) chownSync(path, owner, group);
    chmodSync(path, mode);
    if ((statSync(path).mode & 0o7777) !== mode)
      throw Object.assign(new Error('permission denied'), { code: 'EPERM' });
  });
}

export function setMode(path: string, mode: number): WriteFailure | undefined {
  return attempt(() => {
    chmodSync(path, mode);
  });
}

/**
 * Overwrites an existing file in place. The part beyond the old length is written first, so that a
 * full disk is detected while the old content is still intact.
 */
export function overwrite(path: string, text: string): WriteFailure | undefined {
  let descriptor: number | undefined;
  const openFailure = attempt(() => {
    descriptor = openSync(path, constants.O_RDWR | constants.O_NOFOLLOW);
  });
  if (descriptor === undefined) return openFailure;
  const file = descriptor;
  const bytes = Buffer.from(text, 'utf8');
  let old: Buffer | undefined;
  const failure = attempt(() => {
    const before = readFileSync(file);
    old = before;
    writeAt(file, bytes.subarray(before.length), before.length);
    fsyncSync(file);
    writeAt(file, bytes.subarray(0, before.length), 0);
    ftruncateSync(file, bytes.length);
    fsyncSync(file);
  });
  const before = old;
  const isTorn =
    failure !== undefined &&
    before !== undefined &&
    attempt(() => {
      writeAt(file, before, 0);
      ftruncateSync(file, before.length);
      fsyncSync(file);
    }) !== undefined;
  const closeFailure = attempt(() => {
    closeSync(file);
  });
  return isTorn ? { ...failure, isTorn } : (failure ?? closeFailure);
}

function writeAt(file: number, bytes: Uint8Array, position: number): void {
  for (let done = 0; done < bytes.length;)
    done += writeSync(file, bytes, done, bytes.length - done, position + done);
}

/**
 * Replaces Node's message for a path with a NUL character, because that message refers to Node's
 * API.
 */
export const nullInPath = 'a path cannot contain a NUL character';

/** Runs a file system operation and returns its failure, or undefined on success. */
export function attempt(act: () => void): WriteFailure | undefined {
  try {
    act();
    return undefined;
  } catch (error) {
    return writeFailureOf(error);
  }
}

/** Converts a file system error to a `WriteFailure`. Rethrows any other error. */
export function writeFailureOf(error: unknown): WriteFailure {
  const { code, message } = error as NodeJS.ErrnoException;
  switch (code) {
    case undefined:
      throw error;
    case 'EEXIST':
      return { failure: 'exists', detail: 'it already exists' };
    case 'ENOENT':
    case 'ENOTDIR':
      return { failure: 'missing', detail: 'no such folder' };
    case 'EACCES':
    case 'EPERM':
      return { failure: 'forbidden', detail: 'permission denied' };
    case 'ERR_INVALID_ARG_VALUE':
      return { failure: 'missing', detail: nullInPath };
    case 'EROFS':
      return { failure: 'forbidden', detail: 'the file system is read-only' };
    case 'ENOSPC':
      return { failure: 'io-error', detail: 'no space left on the device' };
    case 'EDQUOT':
      return { failure: 'io-error', detail: 'the disk quota is exceeded' };
    default:
      return { failure: 'io-error', detail: message.replace(/, \w+(?: '.*')?$/s, '') };
  }
}
