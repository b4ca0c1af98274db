/**
 * Exposes the files of a commit as a `System`. Links are followed inside the repository; paths
 * outside it are passed to the base system. Reading a file that is not loaded yet fails, and queues
 * it for the next fetch.
 */
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { decodeLeniently } from '../source/decode.js';
import { relativePath } from '../source/relative-path.js';
import {
  maxFileBytes,
  overlay,
  type FileRead,
  type System,
  type Unreadable,
} from '../platform/system.js';
import type { Repository } from './repository.js';

/** A file, a link, or the location of a submodule. */
export interface TreeEntry {
  readonly mode: string;
  readonly id: string;
  readonly repository: Repository;
}

/** The parts of a commit that have been read so far. */
export interface Tree {
  readonly base: System;
  readonly root: string;
  /** Keyed by path relative to the root, like `folders`, which holds the names in each folder. */
  readonly entries: Map<string, TreeEntry>;
  readonly folders: Map<string, Set<string>>;
  readonly contents: Map<string, Uint8Array | 'missing'>;
  /**
   * The blob IDs that were requested but are not loaded yet. `modules` does the same for submodule
   * paths.
   */
  readonly pendingBlobs: Map<string, Repository>;
  readonly modules: Set<string>;
  readonly failedModules: Map<string, string>;
}

export function isLink({ mode }: TreeEntry): boolean {
  return mode === '120000';
}

export function isModule({ mode }: TreeEntry): boolean {
  return mode === '160000';
}

/** Queues the content of an entry for the next fetch. */
export function requestContent(tree: Tree, { id, repository }: TreeEntry): void {
  if (!tree.contents.has(id)) tree.pendingBlobs.set(id, repository);
}

/** What exists at a path, with links followed inside the repository. */
type Location =
  | { readonly kind: 'file'; readonly path: string; readonly entry: TreeEntry }
  | { readonly kind: 'folder'; readonly path: string }
  | { readonly kind: 'outside'; readonly path: string }
  | { readonly kind: 'module'; readonly path: string }
  | { readonly kind: 'cycle' }
  | { readonly kind: 'missing' };

const maxLinks = 40;

/** Most paths are normal already, and thousands are asked for. */
function fromRoot({ root, base }: Tree, path: string): string {
  return path.startsWith(`${root}/`) && !/\/(?:\.\.?)?(?:\/|$)/.test(path)
    ? path.slice(root.length + 1)
    : relativePath(root, resolve(base.cwd, path));
}

function locate(tree: Tree, requestedPath: string): Location {
  let path = fromRoot(tree, requestedPath);
  for (let links = 0; links <= maxLinks; links++) {
    if (path === '..' || path.startsWith('../') || isAbsolute(path))
      return { kind: 'outside', path: resolve(tree.root, path) };
    const step = follow(tree, path);
    if (typeof step !== 'string') return step;
    path = relativePath(tree.root, step);
  }
  return { kind: 'cycle' };
}

/**
 * Looks up a path. If it contains a link, returns the absolute path with the first link resolved
 * instead.
 */
function follow(tree: Tree, path: string): Location | string {
  if (tree.folders.has(path)) return { kind: 'folder', path };
  for (let end = path.indexOf('/'); ; end = path.indexOf('/', end + 1)) {
    const prefix = end < 0 ? path : path.slice(0, end);
    const entry = tree.entries.get(prefix);
    if (entry !== undefined && isLink(entry)) {
      const target = tree.contents.get(entry.id);
      if (target === undefined || target === 'missing') return { kind: 'missing' };
      return resolve(
        tree.root,
        dirname(prefix),
        decodeLeniently(target),
        end < 0 ? '.' : path.slice(end + 1),
      );
    }
    if (entry !== undefined && isModule(entry)) {
      tree.modules.add(prefix);
      return { kind: 'module', path: prefix };
    }
    if (end < 0) return entry === undefined ? { kind: 'missing' } : { kind: 'file', path, entry };
    if (entry !== undefined) return { kind: 'missing' };
  }
}

/** With `withUntracked`, files that are not in the commit are read from the base system. */
export function systemOf(tree: Tree, withUntracked: boolean): System {
  const { base } = tree;
  /** The system that handles a path outside of the commit. */
  const fallbackFor = (location: Location): System | undefined =>
    location.kind === 'outside' || (withUntracked && location.kind === 'missing')
      ? base
      : undefined;
  const pathOf = (location: Location, requestedPath: string): string =>
    location.kind === 'outside' ? location.path : requestedPath;
  return overlay(base, {
    readFile(path) {
      const location = locate(tree, path);
      return fallbackFor(location)?.readFile(pathOf(location, path)) ?? read(tree, location);
    },
    stampOf(path) {
      const location = locate(tree, path);
      const result = fallbackFor(location)?.stampOf(pathOf(location, path)) ?? read(tree, location);
      return 'stamp' in result ? result.stamp : result;
    },
    listFolder(path) {
      const location = locate(tree, path);
      if (location.kind === 'folder') return [...(tree.folders.get(location.path) ?? [])].sort();
      return fallbackFor(location)?.listFolder(pathOf(location, path));
    },
    kindOf(path) {
      const location = locate(tree, path);
      if (location.kind === 'file' || location.kind === 'folder') return location.kind;
      return location.kind === 'module'
        ? 'folder'
        : fallbackFor(location)?.kindOf(pathOf(location, path));
    },
    realPath(path) {
      const location = locate(tree, path);
      if (location.kind === 'file' || location.kind === 'folder')
        return join(tree.root, location.path);
      return fallbackFor(location)?.realPath(pathOf(location, path)) ?? path;
    },
  });
}

function read(tree: Tree, location: Location): FileRead {
  const failed = (failure: Unreadable['failure'], detail: string): FileRead => ({
    failure,
    detail,
  });
  switch (location.kind) {
    case 'folder':
      return failed('folder', 'it is a folder');
    case 'cycle':
      return failed('io-error', 'its symbolic links form a cycle');
    case 'module':
      return failed('io-error', tree.failedModules.get(location.path) ?? 'it is in a submodule');
    case 'outside':
    case 'missing':
      return failed('missing', 'no such file');
    case 'file': {
      const bytes = tree.contents.get(location.entry.id);
      if (bytes === undefined) requestContent(tree, location.entry);
      if (bytes === undefined || bytes === 'missing')
        return failed(
          'io-error',
          `the git object ${location.entry.id} is missing; in a partial clone, fetch it with \`git cat-file -e ${location.entry.id}\``,
        );
      return bytes.length > maxFileBytes
        ? failed('too-large', `it has ${bytes.length} bytes; the limit is ${maxFileBytes}`)
        : { bytes, stamp: { id: `git ${location.entry.id}`, changedAt: 0 } };
    }
  }
}
