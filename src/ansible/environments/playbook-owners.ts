/**
 * Decides which playbooks of a repository run with another inventory. A folder keeps its playbooks to itself if it has
 * an inventory, and ours does not refer to it. It must also lie outside the folder of our `ansible.cfg`, or beside a
 * folder that has our inventory and playbooks.
 */
import { basename, dirname, join } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { readSettingsFile } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { findFormat, readLeniently } from './source-format.js';
import type { Files } from '../files/files.js';
import { findKind } from '../files/file-kind.js';

/**
 * Returns a test for the path of a playbook. `home` is the real folder of `ansible.cfg`, if the project has one, and
 * `ownFolders` are those of the inventory in use.
 */
export function createOwnerTest(
  all: Files,
  home: string | undefined,
  ownFolders: readonly string[],
  playbooks: readonly string[],
): (playbook: string) => boolean {
  const withPlaybooks = new Set(playbooks.map((path) => dirname(path)));
  // The inventory is in the folder of its playbooks, or in one such as `inventory` directly below it.
  const ownHomes = ownFolders.flatMap((folder) =>
    (/^(?:inventory|hosts)$/.test(basename(folder)) ? [folder, dirname(folder)] : [folder]).filter(
      (path) => withPlaybooks.has(path),
    ),
  );
  const findUser = (folder: string): string | undefined =>
    home !== undefined && !isWithin(home, folder) && !isWithin(folder, home)
      ? home
      : ownHomes.find((ours) => dirname(ours) === dirname(folder));
  const verdicts = new Map<string, boolean>();
  const isOther = (folder: string): boolean => {
    const user = findUser(folder);
    return (
      user !== undefined &&
      !ownFolders.some((inUse) => isWithin(folder, inUse)) &&
      hasOwnInventory(all, folder) &&
      (user === home || !isTypedOnly(all, folder)) &&
      !refersTo(all, user, folder)
    );
  };
  return (playbook) =>
    pathAndParents(dirname(playbook)).some((folder) => memo(verdicts, folder, isOther));
}

/** Whether the `ansible.cfg` in `folder` names a source in one of `ownFolders`, or the folder has no inventory at all. */
export function mayUseInventory(
  all: Files,
  folder: string,
  ownFolders: readonly string[],
): boolean {
  const { system } = all;
  const config = readSettingsFile(system, join(folder, 'ansible.cfg'));
  const sources = config.get(settings.DEFAULT_HOST_LIST)?.value;
  if (sources === undefined) return !hasOwnInventory(all, folder);
  return sources.some((source) =>
    ownFolders.includes(
      system.realPath(system.kindOf(source) === 'folder' ? source : dirname(source)),
    ),
  );
}

/** The playbooks of such a folder also run with the typed inventories beside it. */
function isTypedOnly({ system }: Files, folder: string): boolean {
  return (
    findFormat(system, [folder]) === 'typed' &&
    system.kindOf(join(folder, 'group_vars')) === undefined
  );
}

/** `roles` and `playbooks` are shared, whatever they hold. */
export function hasOwnInventory({ system }: Files, folder: string): boolean {
  if (/^(?:roles|playbooks)$/.test(basename(folder))) return false;
  const isInventory = (path: string): boolean =>
    system.kindOf(path) === 'folder'
      ? findFormat(system, [path]) !== 'unknown'
      : /^(?:typed|static|dynamic)$/.test(findKind(readLeniently(system, path)));
  return (system.listFolder(folder) ?? []).some(
    (name) =>
      /^(?:hosts|inventor|environments$)|\.ini$/.test(name) && isInventory(join(folder, name)),
  );
}

/** Limits on the search for a reference. Beyond `maxEntries`, there may be one. */
const maxEntries = 50_000;
const maxLength = 1024 * 1024;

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
  const walk = all.keep(refersTo, home, () => all.walk([home], { maxEntries }));
  return (
    !walk.isComplete ||
    [...entries, ...walk.files].some((path) => isWithin(folder, system.realPath(path))) ||
    walk.files.some((path) => !/\.(?:md|rst)$/.test(path) && namesFolder(path))
  );
}
