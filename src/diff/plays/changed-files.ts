/**
 * Lists the files that differ between the sides of `diff`, and narrows that list down to those which need a look at the
 * plays:
 *
 * 1. `listChanged` gives all files that may have changed.
 * 2. `listCandidates` drops those that the comparison of the inventories has covered.
 * 3. `listReachable` drops those that no play or inventory can use.
 */
import { listExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { dirname, join } from 'node:path';
import { isPlaybook, mayBeReached } from '../../analysis/file-users/may-be-reached.js';
import type { Files } from '../../ansible/files/files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { maxEntries } from '../../analysis/playbooks/project-files.js';
import { once } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { listTypedDependencies } from '../../analysis/discover/typed-dependencies.js';
import { isNamedBy } from '../../ansible/environments/inventory-setting.js';
import { setUpLines } from '../../base/text/collection-names.js';
import { readSettingsFile } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { historyFolder } from '../../inventory/state/file-history.js';
import { haveSameSettings, type IgnoredLine } from '../model/settings-text.js';
import { mapBoth, type Both } from '../model/both.js';
import type { OwnerFiles } from './changed-folders.js';
import { type PlaySide, existsOn, listSourcePaths, realPathOn, filesOfSides } from './play-side.js';
import { unite } from '../model/lists.js';

/** The path on each side, where it need not exist. */
export type ChangedFile = Both<string>;

/**
 * For two revisions, these are the paths that Git shows as changed. For two copies of a project, they are all files,
 * also the equal ones.
 */
export function listChanged(
  sides: Both<PlaySide>,
  inGit: readonly string[],
): readonly ChangedFile[] {
  return sides.old.root === sides.new.root ? inGit.map(onBothSides) : pairCopies(sides);
}

export function onBothSides(path: string): ChangedFile {
  return { old: path, new: path };
}

/** Replaces the removed and the added file of each rename with one file that has both paths. */
export function joinRenamed(
  files: readonly ChangedFile[],
  renamed: readonly ChangedFile[],
): readonly ChangedFile[] {
  const byOld = new Map(renamed.map((file) => [file.old, file]));
  const byNew = new Map(renamed.map((file) => [file.new, file]));
  return unite(files, (file) => byOld.get(file.old) ?? byNew.get(file.new) ?? file);
}

/**
 * Drops the files whose changes the comparison of the inventories has shown already. `owners` has the changed files of
 * `group_vars` and `host_vars`, for each group or host. These count as shown if their folder was compared.
 */
export function listCandidates(
  sides: Both<PlaySide>,
  owners: readonly OwnerFiles[],
  changed: readonly ChangedFile[],
): readonly ChangedFile[] {
  const isCovered = mapBoth(sides, (side, key) =>
    createCoverageTest(
      side,
      owners.flatMap((owner) => (owner.side.isCompared(owner.parent) ? owner.paths[key] : [])),
    ),
  );
  return changed.filter(
    (file) =>
      !isCovered.old(file.old) && !isCovered.new(file.new) && !onlySwitchesInventory(sides, file),
  );
}

/** Leaves out the files that nothing can reach, where that is quick to see. */
export function listReachable(
  sides: Both<PlaySide>,
  files: readonly ChangedFile[],
): readonly ChangedFile[] {
  const mayBeReachedOn = (side: PlaySide, path: string): boolean =>
    existsOn(side, path) &&
    mayBeReached(side.files, side.root, [...listSourcePaths(side), ...side.unreadSources], path);
  return files.filter((file) => {
    if (mayBeReachedOn(sides.new, file.new)) return true;
    // The old side is asked only for a deleted file or a playbook. If any other file has lost its use, the file that
    // named it has changed too, and is listed itself.
    const needsOldSide = isPlaybook(sides.old.files, file.old) || !existsOn(sides.new, file.new);
    return needsOldSide && mayBeReachedOn(sides.old, file.old);
  });
}

/**
 * Whether an `ansible.cfg` changes only so that it names the compared inventory on each side:
 *
 *     old:  inventory = hosts.ini
 *     new:  inventory = inventory.yaml
 *
 * If the new one is an `inventory.yaml` of this tool (`typed`), the `setUpLines` that enable it may be added too.
 */
function onlySwitchesInventory(sides: Both<PlaySide>, file: ChangedFile): boolean {
  if (!file.new.endsWith('.cfg')) return false;
  const files = filesOfSides(sides);
  const isTyped = sides.new.inventory.format === 'typed';
  const isIgnored: IgnoredLine = (line, section) =>
    section === '[inventory]' ? isTyped && setUpLines.has(line) : /^inventory\s*[=:]/.test(line);
  if (!differs(files, file) || !haveSameSettings(files, file, isIgnored)) return false;
  // The setting must name exactly the compared sources on both sides, or on neither.
  const namesComparedSources = mapBoth(sides, (side, key) => {
    const { system } = side.files;
    const configured =
      readSettingsFile(system, file[key]).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
    const sources = [side.inventory.path, ...listSourcePaths(side)];
    return (
      sources.every((source) => isNamedBy(system, configured, source)) &&
      configured.every((setting) => sources.some((source) => isNamedBy(system, [setting], source)))
    );
  });
  // If a source was not read, the comparison of the inventories cannot have shown all that the switch changes.
  return (
    namesComparedSources.old === namesComparedSources.new &&
    sides.old.unreadSources.length + sides.new.unreadSources.length === 0
  );
}

/** All files of two copies of a project. Without any play, only those in the folders of the inventories count. */
function pairCopies(sides: Both<PlaySide>): readonly ChangedFile[] {
  const hasPlays = [sides.old, sides.new].some((side) => side.project().plays.length > 0);
  const names = unite([sides.old, sides.new], ({ inventory, files, root }) => {
    const folder = hasPlays ? root : files.system.realPath(dirname(inventory.path));
    const paths = isWithin(root, folder) ? listAllFiles(files.system, folder) : [];
    return [...paths.map((path) => relativePath(root, path)), 'ansible.cfg'];
  });
  return names
    .map((name) => mapBoth(sides, ({ root }) => join(root, name)))
    .filter((file) => !leadsToSameFolder(sides, file));
}

/** Whether a path is a link that leads to the same folder on both sides, or to the same place in each copy. */
function leadsToSameFolder(sides: Both<PlaySide>, file: ChangedFile): boolean {
  // Each side gives its target in two spellings: as an absolute path, and relative to the root of its copy.
  const targets = mapBoth(sides, ({ files, root }, key) => {
    if (files.system.kindOf(file[key]) !== 'folder') return [];
    const target = files.system.realPath(file[key]);
    return [target, relativePath(root, target)];
  });
  return targets.old.some((target) => targets.new.includes(target));
}

/**
 * Whether a path is in a folder of another tool, such as `.venv/bin/pip`. The part from `files/` on is not looked at,
 * since a task may copy all that lies there.
 */
function isInToolFolder(name: string): boolean {
  return /(?:^|\/)(?:node_modules|\.(?:git|hg|svn|terraform|tox|venv|cache))(?:\/|$)/.test(
    name.replace(/(?:^|\/)files\/.*/s, ''),
  );
}

/** The files below a folder, also the hidden ones, which a task may copy. A link to a folder counts as a file. */
function listAllFiles(system: System, start: string): readonly string[] {
  const files: string[] = [];
  const folders = [start];
  // The loop also visits the folders that it adds.
  for (const folder of folders)
    for (const name of system.listFolder(folder) ?? []) {
      const path = join(folder, name);
      if (files.length + folders.length > maxEntries) return files;
      // `.git` is skipped even below `files/`, where `isInToolFolder` does not look.
      if (name === '.git' || isInToolFolder(relativePath(start, path))) continue;
      const isFolder = system.kindOf(path) === 'folder' && system.realPath(path) === path;
      if (isFolder) folders.push(path);
      else files.push(path);
    }
  return files;
}

/** Returns a function that says whether the comparison of the inventories has covered a file. */
function createCoverageTest(
  side: PlaySide,
  varsFiles: readonly string[],
): (path: string) => boolean {
  const { inventory } = side;
  const withRealPaths = (paths: readonly string[]): ReadonlySet<string> =>
    new Set(paths.flatMap((path) => [path, realPathOn(side, path)]));
  const unread = withRealPaths(side.unreadSources);
  const compared = withRealPaths([
    ...side.side.documents.map(({ source }) => source.path),
    ...listSourcePaths(side),
    ...varsFiles,
    ...listExtraVars(inventory.files).flatMap((extra) =>
      typeof extra === 'string' ? [] : extra.source.path,
    ),
  ]);
  // The files of a typed inventory are slow to find, and most changes are in `compared`, so they are found on demand.
  const typedFiles = once(() => withRealPaths(listTypedFiles(inventory)));
  // A state file has a folder with its earlier versions, which changes with it.
  const histories = once(() => new Set([...typedFiles()].map(historyFolder)));
  return (path) =>
    !unread.has(path) &&
    (compared.has(path) || typedFiles().has(path) || histories().has(dirname(path)));
}

/**
 * The files on which a typed inventory depends. A file of secrets is left out, because only its path is compared, and
 * so is a template, because a play may use it too.
 */
function listTypedFiles({ loaded, files, path }: OpenInventory): readonly string[] {
  if (loaded === undefined) return [];
  const { own, ofUpstreams } = listTypedDependencies(files.store(), path);
  return [...own, ...ofUpstreams].flatMap(([role, paths]) =>
    role === 'secrets' || role === 'template' ? [] : paths,
  );
}

/**
 * Whether the content of a file differs, and not only its mode. A folder always counts: it is a submodule or a link
 * that Git shows as changed.
 */
export function differs(sides: Both<Files>, file: ChangedFile): boolean {
  const { old, new: current } = mapBoth(sides, (files, key) =>
    files.system.kindOf(file[key]) === undefined ? undefined : files.system.readFile(file[key]),
  );
  if (old === undefined || current === undefined) return old !== current;
  if ('bytes' in old && 'bytes' in current) return Buffer.compare(old.bytes, current.bytes) !== 0;
  return true;
}
