/** Why a file that does not exist here may exist when a play runs. */
import { basename, dirname, join } from 'node:path';
import type { FileUse } from '../../../ansible/file-use/file-use.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { workTreeOf } from '../../../base/git/work-tree.js';
import type { System } from '../../../base/platform/system.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import { isWithin } from '../../../base/source/relative-path.js';
import { textAt, type Span } from '../../../base/source/source.js';
import { isIgnoredByGit } from './ignore-files.js';

/** Returns a function that says whether a path may only be missing from the checkout around `folder`. */
export function checkoutTester(project: Project, folder: string): (path: string) => boolean {
  const { system, all } = project.files;
  const root = workTreeOf(system, folder) ?? project.root;
  return (path) =>
    !isWithin(root, path) || isIgnoredByGit(all, root, path) || isLeftOut(system, path);
}

/** Whether the path leads through a broken link, or into a submodule that is not checked out. */
function isLeftOut(system: System, path: string): boolean {
  const missing =
    pathAndParents(path).findLast((part) => system.kindOf(part) === undefined) ?? path;
  const names = system.listFolder(dirname(missing));
  const modules = pathAndParents(path).map((folder) => join(folder, '.gitmodules'));
  return names?.length === 0
    ? modules.some((file) => system.kindOf(file) === 'file')
    : names?.includes(basename(missing)) === true;
}

/** The lines with a `dest` or a command that have the name of the file. An earlier task may create it. */
export function listWriters(use: FileUse, path: string): readonly Span[] {
  return indexWriters(use).get(basename(path)) ?? [];
}

const indexWriters = oncePerObject(({ text }: FileUse) => {
  const byName = new Map<string, Span[]>();
  const writes = /(?<![\w-])(?:dest|creates|cmd|command|shell|script)(?::\s|=)/;
  for (const line of text.findLines(writes, /\.ya?ml$/))
    for (const name of textAt(line).match(/[\w.-]+/g) ?? [])
      memo(byName, name, () => []).push(line);
  return byName;
});
