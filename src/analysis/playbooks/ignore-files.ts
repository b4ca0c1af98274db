/**
 * Whether a file that the checkout lacks may exist where Ansible runs, as when a `.gitignore` covers it. Git is not asked, so
 * a copy without `.git` gives the same answer.
 * Loads late: only a missing or untracked file raises the question.
 */
import { basename, dirname, resolve } from 'node:path';
import { findAbsentSubmodule } from '../../ansible/files/absent-submodules.js';
import { isIgnoredByGit } from '../../ansible/files/ignore-rules.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Project } from './model.js';

/** Why a checkout cannot tell whether a file exists. */
type KeptOut = 'outside' | 'ignored' | 'broken link' | 'absent submodule';

/**
 * Says why `path` may exist where Ansible runs although the checkout around `folder` lacks it. Undefined if there is no
 * such reason.
 */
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

/** Whether the outermost missing part of a path is listed in its folder, as a link without a target is. */
function passesBrokenLink(system: System, path: string): boolean {
  const missing =
    pathAndParents(path).findLast((part) => system.kindOf(part) === undefined) ?? path;
  return system.listFolder(dirname(missing))?.includes(basename(missing)) === true;
}
