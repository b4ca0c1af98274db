/**
 * The files of a commit, and their contents. A content is fetched when it is first read, together
 * with files that are likely to follow, so that a whole project takes only a few runs of Git.
 */
import { extname, join, sep } from 'node:path';
import { groupedBy } from '../data/grouped-by.js';
import type { System, Unreadable } from '../platform/system.js';
import { textFromBytes } from '../platform/raw-path.js';
import { fetchBlobs, type Blobs } from './blobs.js';
import { runGitNow } from './run-git.js';

/** A file, a link, or the location of a submodule. */
export interface TreeEntry {
  readonly mode: string;
  readonly id: string;
  /** The top folder of the repository that has it. */
  readonly root: string;
  /** The entries that are fetched along with it, and its index among them. */
  readonly batch: Batch;
  readonly index: number;
}

/** The links of a repository, its files with one common extension, or all others, in the order of their paths. */
interface Batch {
  readonly entries: TreeEntry[];
  /** How many entries the next fetch adds to the one that is needed. */
  ahead: number;
}

/** A submodule whose recorded commit cannot be read. */
export interface AbsentSubmodule {
  /** For a message about a path in it. It names the command that gets the commit. */
  readonly reason: string;
  /** True if it is there, and only lacks that commit. */
  readonly isCheckedOut: boolean;
}

export interface Tree {
  readonly base: System;
  readonly root: string;
  /** Keyed by path relative to the root, like `folders`, which holds the names in each folder. */
  readonly entries: Map<string, TreeEntry>;
  readonly folders: Map<string, Set<string>>;
  readonly blobs: Blobs;
  /** The submodules that were needed and cannot be read. */
  readonly failedModules: Map<string, AbsentSubmodule>;
}

export function isLink({ mode }: Pick<TreeEntry, 'mode'>): boolean {
  return mode === '120000';
}

export function isModule({ mode }: Pick<TreeEntry, 'mode'>): boolean {
  return mode === '160000';
}

export function listingArguments(commit: string): readonly string[] {
  return ['ls-tree', '-r', '-z', '--full-tree', commit];
}

/** The number grows fourfold with each fetch, so even the largest batch takes few of them. */
const firstAhead = 32;

/** Links, submodules, and files that no play reads as text. */
const keptApart = /^\d|^\.(?:png|jpe?g|gif|ico|pdf|zip|t?gz|xz|bz2|jar|rpm|deb|bin)$/;

/** Adds what Git has listed for the repository at `prefix`, which is empty or ends with a slash. */
export function addListing(tree: Tree, listing: string, prefix: string): void {
  const root = join(tree.root, prefix, '.');
  const rows = listing.split('\0').flatMap((line) => {
    const tab = line.indexOf('\t');
    const [mode = '', , id = ''] = line.slice(0, tab).split(' ');
    return tab < 0 ? [] : { mode, id, path: prefix + line.slice(tab + 1) };
  });
  const kindOf = (row: (typeof rows)[number]): string =>
    isLink(row) || isModule(row) ? row.mode : extname(row.path);
  const byKind = groupedBy(rows, kindOf);
  const batchOf = (row: (typeof rows)[number]): string => {
    const kind = kindOf(row);
    const isRare = (byKind.get(kind)?.length ?? 0) <= firstAhead;
    return isRare && !keptApart.test(kind) ? 'others' : kind;
  };
  for (const alike of groupedBy(rows, batchOf).values()) {
    const batch: Batch = { entries: [], ahead: firstAhead };
    for (const [index, { mode, id, path }] of alike.entries()) {
      const entry = { mode, id, root, batch, index };
      batch.entries.push(entry);
      tree.entries.set(path, entry);
      addToFolders(tree.folders, path);
    }
  }
}

function addToFolders(folders: Map<string, Set<string>>, path: string): void {
  for (let child = path; child !== '';) {
    const slash = child.lastIndexOf('/');
    const folder = slash < 0 ? '' : child.slice(0, slash);
    const children = folders.get(folder);
    if (children !== undefined) {
      children.add(child.slice(slash + 1));
      return;
    }
    folders.set(folder, new Set([child.slice(slash + 1)]));
    child = folder;
  }
}

/** The bytes of a file, or the target of a link. */
export function readContent({ base, blobs }: Tree, entry: TreeEntry): Uint8Array | Unreadable {
  const { id, root, batch, index } = entry;
  const fetched = blobs.get(id);
  if (fetched !== undefined) return fetched;
  const likely = [...batch.entries.slice(index + 1), ...batch.entries.slice(0, index)]
    .filter((other) => !blobs.has(other.id))
    .slice(0, batch.ahead)
    .map((other) => other.id);
  batch.ahead *= 4;
  return fetchBlobs(base, { root, needed: id, likely }, blobs);
}

/**
 * Replaces the entry of a submodule with the files of the commit that it records, which are read
 * from its checkout. False if that fails.
 */
export function openModule(tree: Tree, path: string, { id }: TreeEntry): boolean {
  if (tree.failedModules.has(path)) return false;
  const folder = join(tree.root, path);
  const ask = (args: readonly string[]): string =>
    textFromBytes(Buffer.from(runGitNow(tree.base, folder, args)));
  const top = ask(['rev-parse', '--show-toplevel']).replace(/\n$/, '').replaceAll('/', sep);
  const isCheckedOut = top === tree.base.realPath(folder);
  if (!isCheckedOut || ask(['cat-file', '-t', id]) !== 'commit\n') {
    const advice = isCheckedOut
      ? `run \`git fetch origin ${id}\` there`
      : 'run `git submodule update --init`';
    const reason = `it is in the submodule \`${path}\`, whose commit ${id.slice(0, 10)} is missing locally; ${advice}`;
    tree.failedModules.set(path, { reason, isCheckedOut });
    return false;
  }
  tree.entries.delete(path);
  tree.folders.set(path, new Set());
  addListing(tree, ask(listingArguments(id)), `${path}/`);
  return true;
}
