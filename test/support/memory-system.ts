/**
 * An in-memory `System`, built from a record that maps absolute paths to text, bytes, a link, an
 * empty folder or a read error. Parent folders exist implicitly. Later writes appear in `files`.
 */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { Machine } from '../../src/base/platform/machine.js';
import type {
  FileRead,
  ReadFailure,
  Stamp,
  System,
  Unreadable,
  WriteFailure,
} from '../../src/base/platform/system.js';

export type MemoryEntry =
  | string
  | Uint8Array
  | { readonly linkTo: string }
  | { readonly folder: true }
  | { readonly failure: ReadFailure; readonly detail?: string };

export interface MemorySystem extends System {
  /** All entries by absolute path, including those added by `createFile` and `makeFolder`. */
  readonly files: ReadonlyMap<string, MemoryEntry>;
  /** The permissions that `createFile` was called with, by path. */
  readonly modes: ReadonlyMap<string, number>;
}

export interface MemoryOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The time of day; a fixed one unless given. */
  readonly now?: () => number;
  /** When every file last changed; long before `now` unless given. */
  readonly changedAt?: number;
}

/** A system that holds these entries; `cwd` is `/` and the environment empty unless given. */
export function memorySystem(
  entries: Readonly<Record<string, MemoryEntry>>,
  options: MemoryOptions = {},
): MemorySystem {
  const files = new Map<string, MemoryEntry>(Object.entries(entries));
  const modes = new Map<string, number>();
  const lookUp = (path: string): Lookup => find(files, posix.resolve(options.cwd ?? '/', path));
  const machine = memoryMachine(files, modes, lookUp);
  return {
    files,
    modes,
    cwd: options.cwd ?? '/',
    env: options.env ?? {},
    readFile: (path) => read(lookUp(path), options.changedAt),
    stampOf: (path) => {
      const result = read(lookUp(path), options.changedAt);
      return 'failure' in result ? result : result.stamp;
    },
    listFolder: (path) => list(files, lookUp(path)),
    kindOf: (path) => kind(lookUp(path)),
    modeOf: (path) =>
      lookUp(path).entry === undefined ? undefined : (modes.get(lookUp(path).path) ?? 0o644),
    realPath: (path) => {
      const lookup = lookUp(path);
      return lookup.entry === undefined ? path : lookup.path;
    },
    createFile: (path, text, mode) => {
      const failure = refuse(lookUp(path), lookUp(posix.dirname(path)));
      if (failure !== undefined) return failure;
      files.set(lookUp(path).path, text);
      modes.set(lookUp(path).path, mode);
      return undefined;
    },
    makeFolder: (path) => {
      const lookup = lookUp(path);
      if (lookup.entry === undefined) files.set(lookup.path, { folder: true });
      else if (kind(lookup) !== 'folder') return { failure: 'exists', detail: 'it already exists' };
      return undefined;
    },
    makeTemporaryFolder: () => {
      const path = `/tmp/${files.size}`;
      files.set(path, { folder: true });
      return { path };
    },
    removeFolder: (path) => {
      for (const filePath of [...files.keys()])
        if (filePath === path || filePath.startsWith(`${path}/`)) files.delete(filePath);
    },
    run: () => Promise.resolve({ failure: 'missing', detail: 'no such program' }),
    now: options.now ?? (() => 1_000_000),
    machine: () => machine,
  };
}

/** A machine whose only process has the id 1, whose ids count up, and that has no network. */
function memoryMachine(
  files: Map<string, MemoryEntry>,
  modes: Map<string, number>,
  lookUp: (path: string) => Lookup,
): Machine {
  let ids = 0;
  return {
    secrets: {
      isInteractive: () => false,
      prompt: () => Promise.resolve({ reason: 'there is no terminal for a prompt' }),
      run: () => Promise.resolve({ reason: 'programs do not run in memory' }),
      readFile: (path) => {
        const file = read(lookUp(path), undefined);
        return 'failure' in file ? { reason: file.detail } : file;
      },
    },
    createDurably: (path, content, mode) => {
      const failure = refuse(lookUp(path), lookUp(posix.dirname(path)));
      if (failure !== undefined) return failure;
      files.set(lookUp(path).path, typeof content === 'string' ? content : Buffer.concat(content));
      modes.set(lookUp(path).path, mode);
      return undefined;
    },
    rename: (from, to) => {
      const [source, target] = [lookUp(from), lookUp(to)];
      if (source.entry === undefined) return { failure: 'missing', detail: 'no such file' };
      files.set(target.path, source.entry);
      files.delete(source.path);
      modes.set(target.path, modes.get(source.path) ?? 0o644);
      return undefined;
    },
    addName: (from, to) => {
      const failure = refuse(lookUp(to), lookUp(posix.dirname(to)));
      if (failure !== undefined) return failure;
      files.set(lookUp(to).path, lookUp(from).entry ?? '');
      modes.set(lookUp(to).path, modes.get(lookUp(from).path) ?? 0o644);
      return undefined;
    },
    removeEmptyFolder: (path) => {
      if (list(files, lookUp(path))?.length === 0) files.delete(lookUp(path).path);
    },
    remove: (path) => {
      modes.delete(lookUp(path).path);
      files.delete(lookUp(path).path);
      return undefined;
    },
    syncFolder: () => undefined,
    linkTarget: (path) => {
      const entry = files.get(path);
      return typeof entry === 'object' && 'linkTo' in entry ? entry.linkTo : undefined;
    },
    createLink: (target, path) => {
      const failure = files.has(path)
        ? ({ failure: 'exists', detail: 'it exists already' } as const)
        : refuse(lookUp(path), lookUp(posix.dirname(path)));
      if (failure === undefined) files.set(path, { linkTo: target });
      return failure;
    },
    metadataOf: (path) =>
      lookUp(path).entry === undefined
        ? undefined
        : { mode: modes.get(lookUp(path).path) ?? 0o644, owner: 1000, group: 1000, links: 1 },
    setOwnership: (path, { mode }) => {
      modes.set(lookUp(path).path, mode);
      return undefined;
    },
    setMode: (path, mode) => {
      modes.set(lookUp(path).path, mode);
      return undefined;
    },
    overwrite: (path, text) => {
      files.set(lookUp(path).path, text);
      return undefined;
    },
    mayExecute: (path) => ((modes.get(lookUp(path).path) ?? 0o644) & 0o111) !== 0,
    mounts: () => '',
    fetch: () => Promise.resolve({ failure: 'network', detail: 'there is no network' }),
    readInput: () => '',
    host: 'build1',
    user: 'anna',
    processId: 1,
    processSpace: 'build1',
    isRunning: (processId) => processId === 1,
    randomId: () => `00000000-0000-4000-8000-${String((ids += 1)).padStart(12, '0')}`,
    random: () => 0.5,
    sha256: (text) => createHash('sha256').update(text).digest('hex'),
    sleep: () => Promise.resolve(),
  };
}

/** The entry at a path after following links; `entry` is undefined if it does not exist. */
interface Lookup {
  readonly path: string;
  readonly entry: MemoryEntry | undefined;
}

function find(files: ReadonlyMap<string, MemoryEntry>, requestedPath: string): Lookup {
  let todo = requestedPath.split('/').filter((part) => part !== '');
  let path = '/';
  for (let links = 0; ;) {
    const entry = entryAt(files, path);
    if (entry !== undefined && typeof entry === 'object' && 'linkTo' in entry) {
      if (++links > 40) return { path, entry: { failure: 'io-error', detail: 'too many links' } };
      const target = posix.resolve(posix.dirname(path), entry.linkTo);
      todo = [...target.split('/').filter((part) => part !== ''), ...todo];
      path = '/';
      continue;
    }
    const next = todo.shift();
    if (next === undefined) return { path, entry };
    path = posix.join(path, next);
  }
}

function entryAt(files: ReadonlyMap<string, MemoryEntry>, path: string): MemoryEntry | undefined {
  const entry = files.get(path);
  if (entry !== undefined || path === '/') return entry ?? { folder: true };
  for (const filePath of files.keys()) if (filePath.startsWith(`${path}/`)) return { folder: true };
  return undefined;
}

function kind({ entry }: Lookup): ReturnType<System['kindOf']> {
  if (entry === undefined) return undefined;
  if (typeof entry === 'string' || entry instanceof Uint8Array) return 'file';
  if ('folder' in entry) return 'folder';
  if (!('failure' in entry) || entry.failure === 'missing') return undefined;
  if (entry.failure === 'not-a-file') return 'other';
  return entry.failure === 'folder' ? 'folder' : 'file';
}

function read(lookup: Lookup, changedAt: number | undefined): FileRead {
  const bytes = bytesOf(lookup.entry);
  return bytes instanceof Uint8Array
    ? { bytes, stamp: stampOf(lookup.path, bytes, changedAt) }
    : bytes;
}

function stampOf(path: string, bytes: Uint8Array, changedAt = 0): Stamp {
  return { id: `${path} ${createHash('sha256').update(bytes).digest('hex')}`, changedAt };
}

function bytesOf(entry: MemoryEntry | undefined): Uint8Array | Unreadable {
  if (entry === undefined) return { failure: 'missing', detail: 'no such file' };
  if (typeof entry === 'string') return new TextEncoder().encode(entry);
  if (entry instanceof Uint8Array) return entry;
  if ('failure' in entry) return { failure: entry.failure, detail: entry.detail ?? entry.failure };
  return { failure: 'folder', detail: 'it is a folder' };
}

function list(
  files: ReadonlyMap<string, MemoryEntry>,
  lookup: Lookup,
): readonly string[] | undefined {
  if (kind(lookup) !== 'folder') return undefined;
  const prefix = lookup.path === '/' ? '/' : `${lookup.path}/`;
  const names = new Set<string>();
  for (const path of files.keys()) {
    if (path.startsWith(prefix) && path !== prefix)
      names.add(path.slice(prefix.length).split('/')[0] ?? '');
  }
  return [...names].sort();
}

function refuse(file: Lookup, folder: Lookup): WriteFailure | undefined {
  if (file.entry !== undefined) return { failure: 'exists', detail: 'it already exists' };
  const { entry } = folder;
  if (entry === undefined) return { failure: 'missing', detail: 'no such folder' };
  if (typeof entry === 'object' && 'failure' in entry)
    return { failure: 'forbidden', detail: 'permission denied' };
  return undefined;
}
