/** The files of a revision, whose contents Git delivers in batches after they were asked for. */
import type { RevisionTree } from '../../base/git/revision-tree.js';
import type { Files } from './files.js';

/** Shares the syntax trees of equal files with `machine`, which stands in if there is no revision. */
export function openRevisionFiles(machine: Files, tree: RevisionTree | undefined): Files {
  return tree === undefined ? machine : machine.atRevision(tree);
}

/** Repeats `read` until the revision has fetched every file that it asks for. */
export async function readFetching<T>(
  tree: RevisionTree | undefined,
  start: Files,
  read: (files: Files) => T | Promise<T>,
): Promise<T> {
  for (let files = start; ; files = files.retry()) {
    const result = await read(files);
    if ((await tree?.fetchMissing()) !== true) return result;
  }
}
