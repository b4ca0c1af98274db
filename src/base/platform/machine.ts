/**
 * Operating system services that only some commands need: crash-safe files, the network, processes,
 * host and user names, and random values. They are available through `System.machine()`. Failures
 * are returned, not thrown, as in `base/platform/system.ts`.
 * Loads late: `--list` without a state needs neither network nor locks.
 */
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fstatSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmdirSync,
  statSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { isRunning, processSpace, readStatus } from './processes.js';
import {
  requestOverHttp,
  type HttpFailure,
  type HttpRequest,
  type HttpResponse,
} from './http-request.js';
import {
  attempt,
  metadataOf,
  setOwnership,
  setMode,
  overwrite,
  type FileMetadata,
  type WriteFailure,
} from './machine-files.js';
import { secretInput, type SecretInput } from './machine-secrets.js';
import { describeParent, type ParentProcess } from './parent-process.js';
import { runNow, type FinishedRun, type RunNowOptions } from './run-now.js';
import { holdSignals, type SignalHold } from './signals.js';
import { refuseUndecodable } from './undecodable.js';

export type { HttpFailure, HttpRequest, HttpResponse } from './http-request.js';
export { writeFailureOf, type FileMetadata, type WriteFailure } from './machine-files.js';
export type { SecretRead } from './machine-secrets.js';

/** A text, or bytes in pieces. */
export type FileContent = string | readonly Uint8Array[];

export interface Machine {
  /**
   * Creates a file with exactly these permissions and flushes it to disk. Never changes an existing
   * file, and leaves nothing behind on failure.
   */
  createDurably(path: string, content: FileContent, mode: number): WriteFailure | undefined;
  /** Atomically replaces `to` with `from`. */
  rename(from: string, to: string): WriteFailure | undefined;
  /** Makes the file `from` appear at `to`, where nothing may exist. `from` may keep its name too. */
  addName(from: string, to: string): WriteFailure | undefined;
  /** Removes a folder only if it is empty. */
  removeEmptyFolder(path: string): void;
  /** Removes a file. A missing file is not an error. */
  remove(path: string): WriteFailure | undefined;
  /** Flushes the entries of a folder to disk, if the file system supports that. */
  syncFolder(path: string): void;
  /** Returns the unresolved target of a symbolic link; undefined if the path is not a link. */
  linkTarget(path: string): string | undefined;
  /** Creates a symbolic link to `target` at `path`. Never replaces anything. */
  createLink(target: string, path: string): WriteFailure | undefined;
  /** Returns the metadata of a file, following links; undefined if it does not exist. */
  metadataOf(path: string): FileMetadata | undefined;
  /** Sets the owner, group and permissions of a file. */
  setOwnership(path: string, metadata: Omit<FileMetadata, 'links'>): WriteFailure | undefined;
  setMode(path: string, mode: number): WriteFailure | undefined;
  /**
   * Overwrites an existing file in place and flushes it to disk, keeping its metadata. If the disk
   * is full, the old content is kept.
   */
  overwrite(path: string, text: string): WriteFailure | undefined;
  /** Whether this user can execute a file. The executable bit alone does not guarantee that. */
  mayExecute(path: string): boolean;
  /** The content of `/proc/self/mountinfo` on Linux; empty on other systems. */
  mounts(): string;
  /** Sends a request and reads the whole response. Redirects are returned, not followed. */
  fetch(request: HttpRequest): Promise<HttpResponse | HttpFailure>;
  /** Reads all of standard input as text. */
  readInput(): string | WriteFailure;
  /** Reads all of standard input as bytes. An implementation that has only text returns that. */
  readInput(form: 'bytes'): Uint8Array | string | WriteFailure;
  /** Reads passwords and other secrets. */
  readonly secrets: SecretInput;
  /** The host name, and the name of the current user. */
  readonly host: string;
  readonly user: string;
  /** The number of that user; undefined on a system without such numbers. */
  readonly userId?: number | undefined;
  readonly processId: number;
  /** Identifies the PID namespace. Process IDs are comparable only within the same namespace. */
  readonly processSpace: string;
  /** Whether a process with this ID is running. */
  isRunning(processId: number): boolean;
  /** Tells apart the processes that have had this ID; undefined if the system does not. */
  startOf?(processId: number): string | undefined;
  /** A new UUID. */
  randomId(): string;
  /** A random number in the range [0, 1). */
  random(): number;
  /** The hexadecimal SHA-256 digest of a string's UTF-8 encoding. */
  sha256(text: string): string;
  sleep(milliseconds: number): Promise<void>;
  /** Delays the signals that end the process until the hold is released, or by at most `maxDelay` milliseconds. */
  holdSignals?(maxDelay?: number): SignalHold;
  /** Runs a program to its end, and blocks until then. */
  runNow?(program: string, args: readonly string[], options: RunNowOptions): FinishedRun;
  /** The process that has started this one; undefined if the system does not tell. */
  describeParent?(): ParentProcess | undefined;
}

/** The machine that this process runs on. */
export function nodeMachine(): Machine {
  const os = process.getBuiltinModule('node:os');
  // It is slow to load, and reading a state does not need it.
  const crypto = (): typeof import('node:crypto') => process.getBuiltinModule('node:crypto');
  const host = os.hostname();
  return {
    createDurably,
    rename: (from, to) =>
      attempt(() => {
        renameSync(from, to);
      }),
    addName,
    removeEmptyFolder: (path) => {
      attempt(() => {
        rmdirSync(path);
      });
    },
    remove,
    syncFolder,
    linkTarget,
    createLink: (target, path) =>
      attempt(() => {
        symlinkSync(target, path);
      }),
    metadataOf,
    setOwnership,
    setMode,
    overwrite,
    mayExecute: (path) =>
      attempt(() => {
        accessSync(path, constants.X_OK);
      }) === undefined,
    mounts,
    fetch: requestOverHttp,
    readInput,
    holdSignals,
    runNow,
    describeParent,
    secrets: secretInput,
    host,
    user: userName(),
    userId: process.geteuid?.(),
    processId: process.pid,
    processSpace: processSpace() ?? host,
    isRunning,
    startOf: (processId) => readStatus(processId)?.start,
    randomId: () => crypto().randomUUID(),
    random: Math.random,
    sha256: (text) => crypto().createHash('sha256').update(text).digest('hex'),
    sleep: (milliseconds) =>
      new Promise((resolve) => {
        setTimeout(resolve, milliseconds);
      }),
  };
}

function createDurably(path: string, content: FileContent, mode: number): WriteFailure | undefined {
  let descriptor: number | undefined;
  const openFailure = attempt(() => {
    refuseUndecodable(path);
    descriptor = openSync(
      path,
      constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL | constants.O_NOFOLLOW,
      mode,
    );
  });
  if (descriptor === undefined) return openFailure;
  const file = descriptor;
  const writeFailure =
    protect(file, mode) ??
    attempt(() => {
      for (const piece of typeof content === 'string' ? [content] : content)
        writeFileSync(file, piece);
      fsyncSync(file);
    });
  const closeFailure = attempt(() => {
    closeSync(file);
  });
  const failure = writeFailure ?? closeFailure;
  if (failure !== undefined) remove(path);
  return failure;
}

/**
 * Sets the permissions of an open file. Fails if the file system leaves it more accessible than
 * requested.
 */
function protect(file: number, mode: number): WriteFailure | undefined {
  let actualMode = 0;
  const failure = attempt(() => {
    if ((fstatSync(file).mode & 0o777) !== mode) fchmodSync(file, mode);
    actualMode = fstatSync(file).mode & 0o777;
  });
  return (
    failure ??
    ((actualMode & ~mode) === 0
      ? undefined
      : { failure: 'io-error', detail: 'the file system cannot restrict access to it' })
  );
}

function addName(from: string, to: string): WriteFailure | undefined {
  const failure = attempt(() => {
    refuseUndecodable(to);
    linkSync(from, to);
  });
  if (failure === undefined || failure.failure === 'exists') return failure;
  // FAT and the shared folders of virtual machines have no hard links. An empty file claims the name there.
  return attempt(() => {
    refuseUndecodable(to);
    closeSync(openSync(to, 'wx'));
    renameSync(from, to);
  });
}

function remove(path: string): WriteFailure | undefined {
  const failure = attempt(() => {
    unlinkSync(path);
  });
  return failure?.failure === 'missing' ? undefined : failure;
}

/** Ignores errors, because some file systems cannot sync a folder. */
function syncFolder(path: string): void {
  let descriptor: number | undefined;
  attempt(() => {
    descriptor = openSync(path, constants.O_RDONLY);
    fsyncSync(descriptor);
  });
  const opened = descriptor;
  if (opened !== undefined)
    attempt(() => {
      closeSync(opened);
    });
}

function linkTarget(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}

function mounts(): string {
  let text = '';
  attempt(() => {
    text = readFileSync('/proc/self/mountinfo', 'utf8');
  });
  return text;
}

function readInput(): string | WriteFailure;
function readInput(form: 'bytes'): Uint8Array | WriteFailure;
function readInput(form?: 'bytes'): Uint8Array | string | WriteFailure {
  let bytes = Buffer.of();
  const failure = attempt(() => {
    bytes = readFileSync(0);
  });
  return failure ?? (form === 'bytes' ? bytes : bytes.toString());
}

function userName(): string {
  try {
    return process.getBuiltinModule('node:os').userInfo().username;
  } catch {
    return String(process.getuid?.() ?? 'unknown');
  }
}

/**
 * Creates a folder and its parents, unless it exists. Node's `recursive` option is avoided: it
 * loops forever on file systems that refuse new folders (`/proc`, automounts), and reports a
 * read-only file system as a missing folder.
 */
export function makeFolders(path: string, mode = 0o777): void {
  refuseUndecodable(path);
  if (dirname(path) !== path && !existsSync(dirname(path))) makeFolders(dirname(path), mode);
  try {
    mkdirSync(path, { mode });
  } catch (error) {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) throw error;
  }
}
