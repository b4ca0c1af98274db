/**
 * Whether a file that the checkout lacks may exist where Ansible runs, as when a `.gitignore` covers it. Git is not asked, so
 * a copy without `.git` gives the same answer.
 * Loads late: only a missing or untracked file raises the question.
 */
import { basename, dirname, join, resolve } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { findAbsentSubmodule } from '../../ansible/files/absent-submodules.js';
import type { Files } from '../../ansible/files/files.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Project } from './model.js';

/** The library throws if a line is too long for a regular expression. */
const maxLineLength = 1000;

/** Why a checkout cannot tell whether a file exists. */
type KeptOut = 'outside' | 'ignored' | 'broken link' | 'absent submodule';

/** Undefined if the checkout around `folder` would have the file at `path`, were there one. */
export function explainKeptOut(
  { files, root }: Project,
  path: string,
  folder = root,
): KeptOut | undefined {
  const top = workTreeOf(files.system, folder) ?? root;
  if (!isWithin(top, path)) return 'outside';
  if (isIgnoredByGit(files.all, top, path)) return 'ignored';
  if (passesBrokenLink(files.system, path)) return 'broken link';
  return findAbsentSubmodule(files.all, path) === undefined ? undefined : 'absent submodule';
}

/** Whether Git would ignore the file `name` in one of the folders `bases`. */
export function mayBeIgnored(project: Project, bases: readonly string[], name: string): boolean {
  return bases.some((base) => explainKeptOut(project, resolve(base, name)) === 'ignored');
}

function passesBrokenLink(system: System, path: string): boolean {
  const missing =
    pathAndParents(path).findLast((part) => system.kindOf(part) === undefined) ?? path;
  return system.listFolder(dirname(missing))?.includes(basename(missing)) === true;
}

/** `file` is in `root`, and need not exist. */
export function isIgnoredByGit(files: Files, root: string, file: string): boolean {
  const names = relativePath(root, file).split('/');
  if (!ignore.isPathValid(names.join('/'))) return false;
  /** The files with rules, each with the depth of its folder. A later one wins. */
  const lists = [{ path: join(root, '.git/info/exclude'), depth: 0 }];
  // Nothing below an ignored folder can be included again.
  return names.some((_name, index) => {
    lists.push({ path: join(root, names.slice(0, index).join('/'), '.gitignore'), depth: index });
    const ending = index < names.length - 1 ? '/' : '';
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
