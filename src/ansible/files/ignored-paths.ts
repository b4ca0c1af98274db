/** What Git ignores in a project. Git is asked when the first path in a repository is tested. */
import { dirname, join } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { ignoredFiles } from '../../base/git/changed-files.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Files } from './files.js';
import { isIgnoredByGit } from './ignore-rules.js';

type PathTest = (path: string) => boolean;

/** Returns a function that says whether Git lists this very path as ignored. It lists a folder in place of its files. */
export function createIgnoreTest(files: Files, folders: readonly string[]): PathTest {
  const { system, revision } = files;
  const tops = folders.filter(
    (folder) => !folders.some((other) => other !== folder && isWithin(other, folder)),
  );
  // A revision has no ignored files of its own repository. Each repository inside it has its own rules.
  const hasRules = (folder: string): boolean =>
    tops.includes(folder)
      ? revision === undefined
      : tops.some((top) => isWithin(top, folder)) &&
        system.kindOf(join(folder, '.git')) !== undefined;
  const tests = new Map<string, PathTest>();
  const testIn = (folder: string): PathTest =>
    memo(tests, folder, () => (hasRules(folder) ? listIgnored(files, folder) : () => false));
  const answers = new Map<string, boolean>();
  return (path) =>
    memo(answers, path, () => pathAndParents(path).some((folder) => testIn(folder)(path)));
}

/** If Git fails, as in a clone that another user owns, the rules in the files decide. */
function listIgnored(files: Files, folder: string): PathTest {
  const listed = ignoredFiles(files.system, folder);
  const tree = listed ? undefined : workTreeOf(files.system, folder);
  const ignored = new Set(listed);
  return tree === undefined
    ? (path) => ignored.has(path)
    : (path) => isIgnoredByGit(files, tree, path) && !isIgnoredByGit(files, tree, dirname(path));
}
