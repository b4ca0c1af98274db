/**
 * The file system, environment and clock as an object that is passed to functions, so that tests
 * can run in memory. Failures are returned, not thrown, including those for missing or unreadable
 * files. Services that only some commands need are behind `machine()`. Apart from these, only the
 * cache and the terminal (`cli/terminal/`) do their own I/O; `test/architecture.test.ts` lists all
 * exceptions.
 */
import {
  closeSync,
  constants,
  fstatSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  rmSync,
  statSync,
  unlinkSync,
  writeFileSync,
  type BigIntStats,
} from 'node:fs';
import { basename, dirname } from 'node:path';
import { nullInPath } from './machine-files.js';
import {
  makeFolders,
  nodeMachine,
  writeFailureOf,
  type Machine,
  type WriteFailure,
} from './machine.js';
import { terminationSignals } from './signals.js';
import { limitProcess, type ExceededLimit, type RunLimits } from './limit-process.js';
import { isUndecodable, refuseUndecodable, undecodablePath } from './undecodable.js';

/** Why a file could not be read. */
export type ReadFailure =
  | 'missing'
  | 'folder'
  | 'forbidden'
  | 'not-a-file'
  | 'too-large'
  | 'changed-while-read'
  | 'io-error';

export interface Unreadable {
  readonly failure: ReadFailure;
  readonly detail: string;
}

/**
 * Identifies a version of a file. If two stamps have the same `id`, the file is unchanged. The
 * exception is a second write within the same clock tick as `changedAt`, which may go unnoticed.
 */
export interface Stamp {
  /** The device, inode, size, mtime and ctime (in nanoseconds), joined into one string. */
  readonly id: string;
  /** The later of mtime and ctime, in milliseconds since 1970. */
  readonly changedAt: number;
}

/** The stamp is taken from the open file, before its bytes are read. */
export type FileRead = { readonly bytes: Uint8Array; readonly stamp: Stamp } | Unreadable;

export type { WriteFailure };

/** Options for running a program. `cwd` and `env` default to those of this process. */
export interface RunOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The program's standard input; empty by default. */
  readonly input?: string | undefined;
  /** True to return standard output as bytes in `output`, leaving `stdout` empty. */
  readonly asBytes?: boolean | undefined;
  /** Open files that the program inherits: its descriptor, from 3, mapped to that of this process. */
  readonly descriptors?: ReadonlyMap<number, number>;
  /** Called with the program's pipes before `run` returns. Replaces `input` and `stdout`. */
  readonly dialogue?: (stdin: InputPipe, stdout: OutputPipe) => void;
  /** Ends the program and its children at these limits. It then has no terminal. */
  readonly limits?: RunLimits | undefined;
}

/**
 * The standard input of a running program. Declared here so that library users do not need Node's
 * type definitions.
 */
export interface InputPipe {
  write(text: string): unknown;
  end(): unknown;
}

/** The standard output of a running program. */
export interface OutputPipe extends AsyncIterable<string | Uint8Array> {
  setEncoding(encoding: 'utf8'): this;
}

/**
 * The output and exit code of a program (128 if a signal ended it), or the reason why it could not
 * be started.
 */
export type ProgramRun =
  | {
      readonly exitCode: number;
      readonly stdout: string;
      readonly stderr: string;
      readonly output?: Uint8Array;
      /** The signal that ended it, such as `SIGKILL`. */
      readonly signal?: string;
      /** Set if the program was ended at one of its `limits`. */
      readonly exceeded?: ExceededLimit;
    }
  | { readonly failure: 'missing' | 'forbidden' | 'io-error'; readonly detail: string };

export interface System {
  readonly cwd: string;
  /** Set if a command has looked upward, and found its project in this folder above `cwd`. */
  readonly project?: string | undefined;
  /** Set in text for people: the files in this folder above `cwd` get relative names too. */
  readonly nearby?: string | undefined;
  /** Set in a review for people: the files of installed roles and collections outside the project get short names. */
  readonly shortensInstalled?: boolean | undefined;
  readonly env: Readonly<Record<string, string | undefined>>;
  /**
   * Reads a whole file. Fails if the file changes during the read, rather than returning mixed
   * content. With `maxBytes`, it may stop after that many bytes.
   */
  readFile(path: string, maxBytes?: number): FileRead;
  /** Returns the stamp of a file without reading it, or the reason why it cannot be read. */
  stampOf(path: string): Stamp | Unreadable;
  /** The names in a folder, sorted by code unit; undefined if it is not a readable folder. */
  listFolder(path: string): readonly string[] | undefined;
  /** Returns the type of the entry at a path, following links; undefined if it does not exist. */
  kindOf(path: string): 'file' | 'folder' | 'other' | undefined;
  /** Returns the permissions of a file; undefined if it does not exist. */
  modeOf(path: string): number | undefined;
  /** The path with all links resolved; the path itself if it does not exist. */
  realPath(path: string): string;
  /**
   * Creates a temporary file with these permissions; never changes an existing one. Returns undefined on
   * success. Users' files are written with `write-files.ts`.
   */
  createFile(path: string, text: string, mode: number): WriteFailure | undefined;
  /** Creates a folder and its parents, unless it exists. Returns undefined on success. */
  makeFolder(path: string): WriteFailure | undefined;
  /**
   * Creates an empty temporary folder that only this user can read, and returns its real path. The
   * folder is removed if a signal terminates the process.
   */
  makeTemporaryFolder(): { readonly path: string } | WriteFailure;
  /** Removes a folder recursively, ignoring errors. */
  removeFolder(path: string): void;
  /**
   * Runs a program and waits for it to exit. The program is looked up on the PATH of the
   * environment that it will run in. Never rejects.
   */
  run(program: string, args: readonly string[], options?: RunOptions): Promise<ProgramRun>;
  /** The current time, in milliseconds since 1970. */
  now(): number;
  /** Returns the services that only some commands need, loading them on the first call. */
  machine(): Machine;
}

/**
 * Returns a system that overrides some members, and delegates all others to `system` on each
 * access.
 */
export function overlay(system: System, changes: Partial<System>): System {
  return Object.create(system, Object.getOwnPropertyDescriptors(changes)) as System;
}

/**
 * Larger files are rejected: no inventory is that large, and the content may not fit in a string.
 */
export const maxFileBytes = 256 * 1024 * 1024;

/** The `System` of this process. */
export const nodeSystem: System = {
  get cwd() {
    return process.cwd();
  },
  get env() {
    return process.env;
  },
  readFile: (path, maxBytes = Infinity) =>
    withFile(path, (descriptor, stats) => readOpen(descriptor, stats, maxBytes)),
  stampOf: (path) => withFile(path, (_descriptor, stats) => stampFrom(stats)),
  modeOf(path) {
    try {
      return statSync(path).mode & 0o777;
    } catch {
      return undefined;
    }
  },
  listFolder(path) {
    try {
      return readdirSync(path).sort();
    } catch {
      return undefined;
    }
  },
  kindOf(path) {
    try {
      const stats = statSync(path, { throwIfNoEntry: false });
      if (stats === undefined) return isUndecodable(path) ? listedKind(path) : undefined;
      if (stats.isFile()) return 'file';
      return stats.isDirectory() ? 'folder' : 'other';
    } catch {
      return undefined;
    }
  },
  realPath(path) {
    try {
      return realpathSync.native(path);
    } catch {
      return path;
    }
  },
  createFile,
  makeFolder(path) {
    try {
      makeFolders(path);
      return undefined;
    } catch (error) {
      return writeFailureOf(error);
    }
  },
  makeTemporaryFolder() {
    // Install the handlers first, so that a signal right after the folder is created cannot leave
    // it behind.
    if (temporaryFolders.size === 0)
      for (const signal of terminationSignals) process.once(signal, cleanUpAndExit);
    try {
      const path = realpathSync.native(
        mkdtempSync(`${process.env.TMPDIR ?? '/tmp'}/inventory-script-`),
      );
      temporaryFolders.add(path);
      return { path };
    } catch (error) {
      removeSignalHandlers();
      return writeFailureOf(error);
    }
  },
  removeFolder(path) {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch {
      // Any leftovers are in the system's temporary folder.
    }
    if (temporaryFolders.delete(path)) removeSignalHandlers();
  },
  run,
  now: Date.now,
  machine: nodeMachine,
};

// A system that hides, adds or records files has its own `listFolder`, which lacks this mark.
Object.assign(Reflect.get(nodeSystem, 'listFolder'), { listsDisk: true });

/** The temporary folders that still exist. They may contain secrets. */
const temporaryFolders = new Set<string>();

/** The running programs with a `dialogue`. They work in the temporary folders, and would create them again. */
const partners = new Set<{ kill(signal: 'SIGKILL'): unknown }>();

function removeSignalHandlers(): void {
  if (temporaryFolders.size === 0)
    for (const signal of terminationSignals) process.off(signal, cleanUpAndExit);
}

/** Removes all temporary folders, then raises the signal again to terminate the process. */
function cleanUpAndExit(signal: NodeJS.Signals): void {
  for (const child of partners) child.kill('SIGKILL');
  for (const path of [...temporaryFolders]) nodeSystem.removeFolder(path);
  process.kill(process.pid, signal);
}

/** Loads `node:child_process` on demand, because it is slow to load. */
function run(
  program: string,
  args: readonly string[],
  { cwd, env, input, dialogue, limits, asBytes = false, descriptors }: RunOptions = {},
): Promise<ProgramRun> {
  return new Promise((resolve) => {
    const { spawn } = process.getBuiltinModule('node:child_process');
    if ([program, ...args, cwd ?? ''].some((text) => text.includes('\0'))) {
      resolve({ failure: 'io-error', detail: 'an argument cannot contain a NUL character' });
      return;
    }
    const child = spawn(program, args, {
      cwd,
      env: { ...(env ?? process.env) },
      stdio: [
        (input ?? dialogue) === undefined ? 'ignore' : 'pipe',
        'pipe',
        'pipe',
        ...inherit(descriptors),
      ],
      detached: limits !== undefined,
    });
    // Ignore write errors: if the program stops reading, its exit code shows the problem.
    child.stdin?.on('error', () => undefined);
    const stdoutChunks: Buffer[] = [];
    const stderrChunks: Buffer[] = [];
    if (dialogue && child.stdin && child.stdout) dialogue(child.stdin, child.stdout);
    else {
      child.stdin?.end(input);
      child.stdout?.on('data', (chunk: Buffer) => stdoutChunks.push(chunk));
    }
    child.stderr?.on('data', (chunk: Buffer) => stderrChunks.push(chunk));
    const findExceeded = limits && limitProcess(child, limits);
    child.on('error', (error) => {
      const { failure, detail } = writeFailureOf(error);
      resolve(
        failure === 'missing'
          ? { failure, detail: 'no such program' }
          : { failure: failure === 'exists' ? 'io-error' : failure, detail },
      );
    });
    if (dialogue) partners.add(child);
    child.on('close', (code, signal) => {
      partners.delete(child);
      const exceeded = findExceeded?.();
      const output = Buffer.concat(exceeded === undefined ? stdoutChunks : []);
      resolve({
        exitCode: code ?? 128,
        stdout: asBytes ? '' : output.toString(),
        stderr: Buffer.concat(stderrChunks).toString(),
        ...(asBytes ? { output } : {}),
        ...(signal && { signal }),
        ...(exceeded && { exceeded }),
      });
    });
  });
}

/** The entries of `stdio` after standard error. */
function inherit(descriptors: RunOptions['descriptors'] = new Map()): (number | 'ignore')[] {
  const length = [...descriptors.keys()].reduce((highest, next) => Math.max(highest, next), 2) - 2;
  return Array.from({ length }, (_, index) => descriptors.get(index + 3) ?? 'ignore');
}

/** The kind of an entry that its name does not lead to. Only the listing of its folder shows it. */
function listedKind(path: string): ReturnType<System['kindOf']> {
  const entries = readdirSync(dirname(path), { withFileTypes: true });
  const entry = entries.find(({ name }) => name === basename(path));
  return entry && (entry.isDirectory() ? 'folder' : 'file');
}

/**
 * Opens a regular file within the size limit and passes it to `use`. Never blocks on a named pipe.
 */
function withFile<T>(
  path: string,
  use: (descriptor: number, stats: BigIntStats) => T | Unreadable,
): T | Unreadable {
  let descriptor: number;
  try {
    descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  } catch (error) {
    return isUndecodable(path)
      ? { failure: 'io-error', detail: undecodablePath }
      : failureOf(error);
  }
  try {
    const stats = fstatSync(descriptor, { bigint: true });
    return refuse(stats) ?? use(descriptor, stats);
  } catch (error) {
    return failureOf(error);
  } finally {
    closeSync(descriptor);
  }
}

function refuse(stats: BigIntStats): Unreadable | undefined {
  if (stats.isDirectory()) return { failure: 'folder', detail: 'it is a folder' };
  if (!stats.isFile()) return { failure: 'not-a-file', detail: 'it is not a regular file' };
  if (stats.size <= BigInt(maxFileBytes)) return undefined;
  return {
    failure: 'too-large',
    detail: `it has ${stats.size} bytes, but the limit is ${maxFileBytes}`,
  };
}

function readOpen(descriptor: number, before: BigIntStats, maxBytes: number): FileRead {
  const bytes = new Uint8Array(Math.min(Number(before.size) + 1, maxBytes));
  let length = 0;
  for (;;) {
    const read = readSync(descriptor, bytes, length, bytes.length - length, null);
    length += read;
    if (read === 0 || length === bytes.length) break;
  }
  const after = fstatSync(descriptor, { bigint: true });
  if (
    length !== Math.min(Number(before.size), maxBytes) ||
    after.size !== before.size ||
    after.mtimeNs !== before.mtimeNs
  ) {
    return { failure: 'changed-while-read', detail: 'it changed while it was being read' };
  }
  return { bytes: bytes.subarray(0, length), stamp: stampFrom(before) };
}

function stampFrom({ dev, ino, size, mtimeNs, ctimeNs }: BigIntStats): Stamp {
  const latest = mtimeNs > ctimeNs ? mtimeNs : ctimeNs;
  return {
    id: [dev, ino, size, mtimeNs, ctimeNs].join(' '),
    changedAt: Number(latest / 1_000_000n),
  };
}

function failureOf(error: unknown): Unreadable {
  const { code, message } = error as NodeJS.ErrnoException;
  switch (code) {
    case 'ENOENT':
    case 'ENOTDIR':
      return { failure: 'missing', detail: 'no such file' };
    case 'EISDIR':
      return { failure: 'folder', detail: 'it is a folder' };
    case 'EACCES':
    case 'EPERM':
      return { failure: 'forbidden', detail: 'permission denied' };
    case 'ELOOP':
      return { failure: 'io-error', detail: 'its symbolic links form a cycle' };
    case 'ENAMETOOLONG':
      return { failure: 'io-error', detail: 'its path is too long' };
    case 'ERR_INVALID_ARG_VALUE':
      return { failure: 'missing', detail: nullInPath };
    default:
      return { failure: 'io-error', detail: message.replace(/, \w+(?: '.*')?$/s, '') };
  }
}

function createFile(path: string, text: string, mode: number): WriteFailure | undefined {
  let descriptor: number;
  try {
    refuseUndecodable(path);
    descriptor = openSync(path, 'wx', mode);
  } catch (error) {
    return writeFailureOf(error);
  }
  try {
    writeFileSync(descriptor, text);
    return undefined;
  } catch (error) {
    removeQuietly(path);
    return writeFailureOf(error);
  } finally {
    closeSync(descriptor);
  }
}

function removeQuietly(path: string): void {
  try {
    unlinkSync(path);
  } catch {
    // The caller reports the original write failure instead.
  }
}
