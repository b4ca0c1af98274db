/** What Git ignores in a project. Git is asked when the first path in a repository is tested. */
import { join } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { ignoredFilesNow } from '../../base/git/changed-files.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Files } from './files.js';

/** Returns a function that says whether Git lists this very path as ignored. It lists a folder in place of its files. */
export function createIgnoreTest(
  { system, revision }: Files,
  folders: readonly string[],
): (path: string) => boolean {
  const tops = folders.filter(
    (folder) => !folders.some((other) => other !== folder && isWithin(other, folder)),
  );
  // A revision has no ignored files of its own repository. Each repository inside it has its own rules.
  const hasRules = (folder: string): boolean =>
    tops.includes(folder)
      ? revision === undefined
      : tops.some((top) => isWithin(top, folder)) &&
        system.kindOf(join(folder, '.git')) !== undefined;
  const lists = new Map<string, ReadonlySet<string>>();
  const listIgnored = (folder: string): ReadonlySet<string> =>
    new Set(hasRules(folder) ? ignoredFilesNow(system, folder) : []);
  const answers = new Map<string, boolean>();
  return (path) =>
    memo(answers, path, () =>
      pathAndParents(path).some((folder) => memo(lists, folder, listIgnored).has(path)),
    );
}
