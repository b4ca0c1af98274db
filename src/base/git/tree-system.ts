/**
 * Exposes the files of a commit as a `System`. Links are followed inside the repository, as are
 * submodules that are checked out. Paths outside the repository are passed to the base system.
 */
import { basename, dirname, isAbsolute, join, posix, resolve } from 'node:path';
import { maxLinks } from '../platform/max-links.js';
import { decodeLeniently } from '../source/decode.js';
import { relativePath } from '../source/relative-path.js';
import { overlay, type FileRead, type System, type Unreadable } from '../platform/system.js';
import {
  isLink,
  isModule,
  openModule,
  readContent,
  type AbsentSubmodule,
  type Tree,
  type TreeEntry,
} from './commit-files.js';

/** What exists at a path, with links followed inside the repository. */
type Location =
  | { readonly kind: 'file'; readonly path: string; readonly entry: TreeEntry }
  | { readonly kind: 'folder'; readonly path: string }
  | { readonly kind: 'outside'; readonly path: string }
  /** In the submodule at `path`, which cannot be read. `isTop` is true for its own folder. */
  | { readonly kind: 'module'; readonly path: string; readonly isTop: boolean }
  | { readonly kind: 'cycle' }
  | { readonly kind: 'missing' };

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
      const target = readContent(tree, entry);
      if ('failure' in target) return { kind: 'missing' };
      return resolve(
        tree.root,
        dirname(prefix),
        decodeLeniently(target),
        end < 0 ? '.' : path.slice(end + 1),
      );
    }
    if (entry !== undefined && isModule(entry))
      return openModule(tree, prefix, entry)
        ? follow(tree, path)
        : { kind: 'module', path: prefix, isTop: end < 0 };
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
      if (location.kind === 'module') return location.isTop ? 'folder' : undefined;
      return fallbackFor(location)?.kindOf(pathOf(location, path));
    },
    realPath(path) {
      const location = locate(tree, path);
      if (location.kind === 'file' || location.kind === 'folder')
        return join(tree.root, location.path);
      return fallbackFor(location)?.realPath(pathOf(location, path)) ?? path;
    },
    machine: () => ({ ...base.machine(), linkTarget: (path) => readLink(tree, path) }),
  });
}

/** The target of a link of the commit. A path that the commit lacks is looked up on the disk. */
function readLink(tree: Tree, path: string): string | undefined {
  const parent = locate(tree, dirname(path));
  const entry =
    parent.kind === 'folder'
      ? tree.entries.get(posix.join(parent.path, basename(path)))
      : undefined;
  if (entry === undefined) return tree.base.machine().linkTarget(path);
  const target = isLink(entry) ? readContent(tree, entry) : undefined;
  return target === undefined || 'failure' in target ? undefined : decodeLeniently(target);
}

export function isExecutable(tree: Tree, path: string): boolean | undefined {
  const location = locate(tree, path);
  return location.kind === 'file' ? location.entry.mode === '100755' : undefined;
}

export function findAbsentSubmodule(tree: Tree, path: string): AbsentSubmodule | undefined {
  const location = locate(tree, path);
  return location.kind === 'module' ? tree.failedModules.get(location.path) : undefined;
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
      return failed(
        'io-error',
        tree.failedModules.get(location.path)?.reason ?? 'it is in a submodule',
      );
    case 'outside':
    case 'missing':
      return failed('missing', 'no such file');
    case 'file': {
      const bytes = readContent(tree, location.entry);
      const stamp = { id: `git ${location.entry.id}`, changedAt: 0 };
      return 'failure' in bytes ? bytes : { bytes, stamp };
    }
  }
}
