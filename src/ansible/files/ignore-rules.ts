/**
 * Reads `.gitignore` without Git, for a file that the checkout lacks, or where Git cannot answer. It does not know the
 * user's global rules, nor which files are tracked in spite of a rule.
 * Loads late: only a missing file or a failure of Git raises the question.
 */
import { join } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { relativePath } from '../../base/source/relative-path.js';
import type { Files } from './files.js';

/** The library throws if a line is too long for a regular expression. */
const maxLineLength = 1000;

/** `file` is in `root`, and need not exist. */
export function isIgnoredByGit(files: Files, root: string, file: string): boolean {
  const names = relativePath(root, file).split('/');
  if (!ignore.isPathValid(names.join('/'))) return false;
  const isFolder = files.system.kindOf(file) === 'folder';
  /** The files with rules, each with the depth of its folder. A later one wins. */
  const lists = [{ path: join(root, '.git/info/exclude'), depth: 0 }];
  // Nothing below an ignored folder can be included again.
  return names.some((_name, index) => {
    lists.push({ path: join(root, names.slice(0, index).join('/'), '.gitignore'), depth: index });
    const ending = index < names.length - 1 || isFolder ? '/' : '';
    const verdicts = lists.map(({ path, depth }) =>
      findRules(files, path, index - depth).test(names.slice(depth, index + 1).join('/') + ending),
    );
    return verdicts.findLast(({ ignored, unignored }) => ignored || unignored)?.ignored === true;
  });
}

/**
 * The rules of a file, for a path that lies `folderCount` folders below it. Those folders are known not to be ignored,
 * perhaps through another file, so the library must not judge them again.
 */
function findRules(files: Files, path: string, folderCount: number): Ignore {
  return files.keep(findRules, `${folderCount} ${path}`, () => {
    const read = files.read(path);
    const lines = read.ok ? read.value.text.split(/\r?\n/) : [];
    const folders = Array.from({ length: folderCount }, (_, n) => `!/${'*/'.repeat(n + 1)}`);
    return ignore({ ignorecase: false })
      .add(lines.filter((line) => line.length <= maxLineLength))
      .add(lines.length === 0 ? [] : folders);
  });
}
