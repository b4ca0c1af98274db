/** Opens the files of a commit. */
import { fail, ok, type Result } from '../data/result.js';
import type { System } from '../platform/system.js';
import type { Blobs } from './blobs.js';
import { addListing, listingArguments, type AbsentSubmodule, type Tree } from './commit-files.js';
import type { Commit, GitFailure, Repository } from './repository.js';
import { findAbsentSubmodule, isExecutable, systemOf } from './tree-system.js';

export interface RevisionTree {
  /** Reads files as they are in the commit. */
  readonly system: System;
  /** Like `system`, but files that are not in the commit are read from disk. */
  readonly withUntracked: System;
  /** Set for a commit. Its answer is undefined for a path that is no file of it. */
  readonly isExecutable?: (path: string) => boolean | undefined;
  /** Set for a commit. Gives the submodule around a path if it cannot be read. `system` shows only its top folder. */
  readonly findAbsentSubmodule?: (path: string) => AbsentSubmodule | undefined;
  /** Whether `system` shows an absolute path that is not in the commit, but is installed where Git ignores it. */
  readonly isInstalled?: (path: string) => boolean;
}

/** Commits that share their `blobs` fetch an equal file once. */
export async function openRevision(
  base: System,
  { root, run }: Repository,
  { id }: Commit,
  blobs: Blobs = new Map(),
): Promise<Result<RevisionTree, GitFailure>> {
  const listed = await run(listingArguments(id));
  if (!listed.ok)
    return fail({ problem: `git cannot list the files of commit ${id} in \`${root}\`` });
  return ok(openListing(base, root, listed.value.stdout, blobs));
}

/** `listing` has the form of `git ls-tree`. */
export function openListing(
  base: System,
  root: string,
  listing: string,
  blobs: Blobs,
): RevisionTree {
  const tree: Tree = {
    base,
    root,
    entries: new Map(),
    folders: new Map([['', new Set()]]),
    blobs,
    failedModules: new Map(),
  };
  addListing(tree, listing, { folder: root, prefix: '', hasWorkTree: true });
  return {
    system: systemOf(tree, false),
    withUntracked: systemOf(tree, true),
    isExecutable: (path) => isExecutable(tree, path),
    findAbsentSubmodule: (path) => findAbsentSubmodule(tree, path),
  };
}
