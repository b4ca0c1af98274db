/** The files of a revision, whose contents Git delivers in batches after they were asked for. */
import type { RevisionTree } from '../../base/git/revision-tree.js';
import type { Files } from './files.js';

/** Shares the syntax trees of equal files with `machine`, which stands in if there is no revision. */
export function openRevisionFiles(machine: Files, tree: RevisionTree | undefined): Files {
  return tree === undefined ? machine : machine.atRevision(tree);
}

/** Repeats a question until the revisions have fetched every file that the answer needs. */
export type Asker<View> = <T>(question: (view: View) => T | Promise<T>) => Promise<T>;

/** `retry` gives a view that reads the missing files again. Later questions start from the last view. */
export function createAsker<View>(
  trees: readonly (RevisionTree | undefined)[],
  start: View,
  retry: (view: View) => View,
): Asker<View> {
  let view = start;
  return async (question) => {
    for (; ; view = retry(view)) {
      const answer = await question(view);
      let hasFetched = false;
      for (const tree of trees) if ((await tree?.fetchMissing()) === true) hasFetched = true;
      if (!hasFetched) return answer;
    }
  };
}

/** Asks one question about the files of one revision. */
export async function readFetching<T>(
  tree: RevisionTree | undefined,
  start: Files,
  read: (files: Files) => T | Promise<T>,
): Promise<T> {
  return await createAsker([tree], start, (files) => files.retry())(read);
}
