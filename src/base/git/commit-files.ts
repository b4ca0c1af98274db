/**
 * The files of a commit, and their contents. A content is fetched when it is first read, together
 * with files that are likely to follow, so that a whole project takes only a few runs of Git.
 */
import { extname, join, sep } from 'node:path';
import { groupedBy } from '../data/grouped-by.js';
import type { System, Unreadable } from '../platform/system.js';
import { fetchBlobs, type Blobs } from './blobs.js';
import { askForText, findKeptStore, type ObjectStore } from './object-stores.js';
import { hasBinaryName } from '../source/binary-name.js';

/** A file, a link, or the location of a submodule. */
export interface TreeEntry {
  readonly mode: string;
  readonly id: string;
  /** The repository that has it. */
  readonly store: ObjectStore;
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

/** Starting Git costs about as much as fetching this many files. The number grows fourfold with each fetch. */
const firstAhead = 256;

/** Adds what Git has listed for a repository or submodule. */
export function addListing(tree: Tree, listing: string, store: ObjectStore): void {
  const { prefix } = store;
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
    const isText = !isLink(row) && !isModule(row) && !hasBinaryName(row.path);
    return isRare && isText ? 'others' : kind;
  };
  for (const alike of groupedBy(rows, batchOf).values()) {
    const batch: Batch = { entries: [], ahead: firstAhead };
    for (const [index, { mode, id, path }] of alike.entries()) {
      const entry = { mode, id, store, batch, index };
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
  const { id, store, batch, index } = entry;
  const fetched = blobs.get(id);
  if (fetched !== undefined) return fetched;
  const likely = [...batch.entries.slice(index + 1), ...batch.entries.slice(0, index)]
    .filter((other) => !blobs.has(other.id))
    .slice(0, batch.ahead)
    .map((other) => other.id);
  batch.ahead *= 4;
  return fetchBlobs(base, { store, needed: id, likely }, blobs);
}

/**
 * Replaces the entry of a submodule with the files of the commit that it records. False if that fails.
 * They are read from its checkout, or else from what Git has kept of a submodule that was removed or moved.
 * One that is only not checked out stays unread, because the working tree lacks its files too.
 */
export function openModule(tree: Tree, path: string, { id, store: parent }: TreeEntry): boolean {
  if (tree.failedModules.has(path)) return false;
  const { base } = tree;
  const folder = join(tree.root, path);
  const checkout: ObjectStore = { folder, prefix: `${path}/`, hasWorkTree: true };
  const top = askForText(base, checkout, ['rev-parse', '--show-toplevel']);
  const isCheckedOut = top?.replace(/\n$/, '').replaceAll('/', sep) === base.realPath(folder);
  const list = (store: ObjectStore): string | undefined =>
    askForText(base, store, listingArguments(id));
  const open = (store: ObjectStore, listing: string): true => {
    tree.entries.delete(path);
    tree.folders.set(path, new Set());
    addListing(tree, listing, store);
    return true;
  };
  const ofCheckout = isCheckedOut ? list(checkout) : undefined;
  if (ofCheckout !== undefined) return open(checkout, ofCheckout);
  const declarations = tree.entries.get(`${parent.prefix}.gitmodules`);
  const kept = declarations && findKeptStore(base, parent, declarations.id, path);
  const ofKept = kept && list(kept);
  const isKept = kept !== undefined && ofKept !== undefined;
  if (isKept && base.listFolder(folder)?.length !== 0) return open(kept, ofKept);
  const state = isKept
    ? 'which is not checked out'
    : `whose commit ${id.slice(0, 10)} is missing locally`;
  const advice = isCheckedOut
    ? `run \`git fetch origin ${id}\` there`
    : 'run `git submodule update --init`';
  const reason = `it is in the submodule \`${path}\`, ${state}; ${advice}`;
  tree.failedModules.set(path, { reason, isCheckedOut });
  return false;
}
