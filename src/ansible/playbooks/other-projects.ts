/**
 * Recognizes the other projects of a repository that have no `ansible.cfg`. This needs a project that has one:
 * a folder outside it is another project if it has an inventory of its own, and this one does not refer to it.
 */
import { basename, join } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { findFormat, readLeniently } from '../environments/source-format.js';
import type { Files } from '../files/files.js';
import { maxLength } from './project-files.js';
import { walkProject } from './project-walk.js';
import { findKind } from '../files/file-kind.js';

/**
 * Returns a test for the path of a playbook. `home` is the real folder of `ansible.cfg`, and
 * `ownFolders` are those of the inventory in use.
 */
export function otherProjectTest(
  all: Files,
  home: string,
  ownFolders: readonly string[],
): (playbook: string) => boolean {
  const verdicts = new Map<string, boolean>();
  const isOther = (folder: string): boolean =>
    !/^(?:roles|playbooks)$/.test(basename(folder)) &&
    !ownFolders.some((own) => isWithin(folder, own)) &&
    hasInventory(all, folder) &&
    !refersTo(all, home, folder);
  return (playbook) =>
    !isWithin(home, playbook) &&
    pathAndParents(playbook)
      .slice(1)
      .some((folder) => !isWithin(folder, home) && memo(verdicts, folder, isOther));
}

export function hasInventory({ system }: Files, folder: string): boolean {
  const isInventory = (path: string): boolean =>
    system.kindOf(path) === 'folder'
      ? findFormat(system, [path]) !== 'unknown'
      : /^(?:typed|static|dynamic)$/.test(findKind(readLeniently(system, path)));
  return (system.listFolder(folder) ?? []).some(
    (name) =>
      /^(?:hosts|inventor|environments$)|\.ini$/.test(name) && isInventory(join(folder, name)),
  );
}

/** By a link, or by a path such as `../builders/roles` in any file, such as a playbook or a Makefile. */
function refersTo(all: Files, home: string, folder: string): boolean {
  const { system } = all;
  const way = relativePath(home, folder).replace(/^(?:\.\.\/)+/, '../');
  const entries = [home, join(home, 'roles')].flatMap((parent) =>
    (system.listFolder(parent) ?? []).map((name) => join(parent, name)),
  );
  const namesFolder = (path: string): boolean => {
    const read = all.read(path, maxLength);
    return read.ok && (read.value.text.includes(way) || read.value.text.includes(folder));
  };
  const walk = walkProject(all, home);
  return (
    !walk.isComplete ||
    [...entries, ...walk.files].some((path) => isWithin(folder, system.realPath(path))) ||
    walk.files.some((path) => !/\.(?:md|rst)$/.test(path) && namesFolder(path))
  );
}
