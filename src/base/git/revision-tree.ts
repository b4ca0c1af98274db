/**
 * Exposes the files of a commit as a `System`. Links are followed, as are submodules that are
 * checked out. Paths outside the repository are read from disk.
 * Contents are read from Git in batches: reading a file that is not loaded yet fails, and
 * `fetchMissing` then loads all such files at once.
 */
import { join, sep } from 'node:path';
import { fail, ok, type Result } from '../data/result.js';
import type { System } from '../platform/system.js';
import { memo } from '../data/memo.js';
import { decodeLeniently } from '../source/decode.js';
import { openRepository, type Commit, type GitFailure, type Repository } from './repository.js';
import {
  isLink,
  isModule,
  systemOf,
  requestContent,
  type TreeEntry,
  type Tree,
} from './tree-system.js';

export interface RevisionTree {
  /** Reads files as they are in the commit. */
  readonly system: System;
  /** Like `system`, but files that are not in the commit are read from disk. */
  readonly withUntracked: System;
  /** Loads the files whose reads failed; false if there are none. */
  fetchMissing(): Promise<boolean>;
  /** Loads the matching files in advance, unless there are more than `maxFiles`. */
  prefetch(matches: (path: string) => boolean, maxFiles?: number): Promise<void>;
}

/** Opens the files of a commit. Commits that share their `contents` fetch an equal file once. */
export async function openRevision(
  base: System,
  repository: Repository,
  commit: Commit,
  contents: Tree['contents'] = new Map(),
): Promise<Result<RevisionTree, GitFailure>> {
  const tree: Tree = {
    base,
    root: repository.root,
    entries: new Map(),
    folders: new Map([['', new Set()]]),
    contents,
    pendingBlobs: new Map(),
    modules: new Set(),
    failedModules: new Map(),
  };
  const failure = await list(tree, repository, commit.id, '');
  if (failure !== undefined) return fail(failure);
  await fetchLinks(tree);
  return ok({
    system: systemOf(tree, false),
    withUntracked: systemOf(tree, true),
    fetchMissing: () => fetchMissing(tree),
    prefetch: async (matches, maxFiles = Infinity) => {
      const prefix = join(tree.root, sep);
      const files = [...tree.entries].filter(
        ([path, entry]) => isFile(entry) && matches(prefix + path.replaceAll('/', sep)),
      );
      if (files.length <= maxFiles) for (const [, entry] of files) requestContent(tree, entry);
      await fetchContents(tree);
    },
  });
}

/** Adds the files of a commit under `prefix`, which is empty or ends with a slash. */
async function list(
  tree: Tree,
  repository: Repository,
  id: string,
  prefix: string,
): Promise<GitFailure | undefined> {
  const listed = await repository.run(['ls-tree', '-r', '-z', '--full-tree', id]);
  if (!listed.ok)
    return { problem: `git cannot list the files of commit ${id} in \`${repository.root}\`` };
  for (const line of listed.value.stdout.split('\0')) {
    const tab = line.indexOf('\t');
    if (tab < 0) continue;
    const [mode = '', , object = ''] = line.slice(0, tab).split(' ');
    const path = prefix + line.slice(tab + 1);
    tree.entries.set(path, { mode, id: object, repository });
    addToFolders(tree.folders, path);
  }
  return undefined;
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

async function fetchLinks(tree: Tree): Promise<void> {
  for (const entry of tree.entries.values()) if (isLink(entry)) requestContent(tree, entry);
  await fetchContents(tree);
}

function isFile(entry: TreeEntry): boolean {
  return !isLink(entry) && !isModule(entry);
}

async function fetchMissing(tree: Tree): Promise<boolean> {
  const modules = [...tree.modules].filter(
    (path) => tree.entries.has(path) && !tree.failedModules.has(path),
  );
  const hadRequests = tree.pendingBlobs.size + modules.length > 0;
  await fetchContents(tree);
  for (const path of modules) await openModule(tree, path);
  tree.modules.clear();
  return hadRequests;
}

/** Loads all missing contents, with one run of git for each repository. */
async function fetchContents(tree: Tree): Promise<void> {
  const byRepository = new Map<Repository, string[]>();
  for (const [id, repository] of tree.pendingBlobs) {
    memo(byRepository, repository, () => []).push(id);
  }
  tree.pendingBlobs.clear();
  for (const [repository, ids] of byRepository) {
    const read = await repository.run(['cat-file', '--batch'], {
      input: ids.map((id) => `${id}\n`).join(''),
      asBytes: true,
    });
    const { output } = read.ok ? read.value : read.error;
    if (output !== undefined) readBatch(output, tree.contents);
    for (const id of ids) if (!tree.contents.has(id)) tree.contents.set(id, 'missing');
  }
}

/** The format is `<id> <type> <size>`, a line break, the content, and a line break; or `<id> missing`. */
function readBatch(output: Uint8Array, contents: Tree['contents']): void {
  const lineBreak = 10;
  for (let offset = 0; offset < output.length;) {
    const end = output.indexOf(lineBreak, offset);
    if (end < 0) return;
    const [id = '', type = '', size] = decodeLeniently(output.subarray(offset, end)).split(' ');
    offset = end + 1;
    if (size === undefined) continue;
    if (type === 'blob') contents.set(id, output.subarray(offset, offset + Number(size)));
    offset += Number(size) + 1;
  }
}

/**
 * Adds the files of a submodule from its checkout, at the commit that the parent repository
 * records.
 */
async function openModule(tree: Tree, path: string): Promise<void> {
  const entry = tree.entries.get(path);
  const folder = join(tree.root, path);
  if (entry === undefined) return;
  const module = await openRepository(tree.base, folder);
  const isCheckedOut = module.ok && module.value.root === tree.base.realPath(folder);
  const failure = isCheckedOut
    ? await list(tree, module.value, entry.id, `${path}/`)
    : { problem: 'it is not checked out' };
  if (failure !== undefined) {
    tree.failedModules.set(
      path,
      `it is in the submodule \`${path}\`, whose commit ${entry.id.slice(0, 10)} is missing locally; run \`git submodule update --init\``,
    );
    return;
  }
  tree.entries.delete(path);
  if (!tree.folders.has(path)) tree.folders.set(path, new Set());
  await fetchLinks(tree);
}
