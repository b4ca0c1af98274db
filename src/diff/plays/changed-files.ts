/** Lists the files that differ between the sides, apart from those that the inventory's comparison covers. */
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
import type { PlaySide } from './play-side.js';

/** The path on each side, where it need not exist. */
export type ChangedFile = Both<string>;

/** It may list equal files too. Of two copies of a project, it lists all. */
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
  return [...new Set(files.map((file) => byOld.get(file.old) ?? byNew.get(file.new) ?? file))];
}

export function listCandidates(
  sides: Both<PlaySide>,
  owners: readonly OwnerFiles[],
  all: readonly ChangedFile[],
): readonly ChangedFile[] {
  const isCovered = mapBoth(sides, (side, key) =>
    coverageTest(
      side,
      owners.flatMap((own) => (own.side.isCompared(own.parent) ? own.paths[key] : [])),
    ),
  );
  return all.filter(
    (file) => !isCovered.old(file.old) && !isCovered.new(file.new) && !onlyNamesSides(sides, file),
  );
}

/**
 * Whether an `ansible.cfg` only changes its `inventory`, from the sources of the old side to those of the new one,
 * and sets up a typed inventory.
 */
function onlyNamesSides(sides: Both<PlaySide>, file: ChangedFile): boolean {
  if (!file.new.endsWith('.cfg')) return false;
  const files = mapBoth(sides, ({ inventory }) => inventory.files);
  const isTyped = sides.new.inventory.format === 'typed';
  const isIgnored: IgnoredLine = (line, section) =>
    section === '[inventory]' ? isTyped && setUpLines.has(line) : /^inventory\s*[=:]/.test(line);
  if (!differs(files, file) || !haveSameSettings(files, file, isIgnored)) return false;
  const { old, new: current } = mapBoth(sides, ({ inventory, unreadSources }, key) => {
    const { system } = inventory.files;
    const named = readSettingsFile(system, file[key]).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
    const sources = [inventory.path, ...inventory.sourceFiles.map(({ path }) => path)];
    return (
      unreadSources.length === 0 &&
      sources.every((source) => isNamedBy(system, named, source)) &&
      named.every((setting) => sources.some((source) => isNamedBy(system, [setting], source)))
    );
  });
  return old && current;
}

function pairCopies(sides: Both<PlaySide>): readonly ChangedFile[] {
  const hasPlays = [sides.old, sides.new].some((side) => side.plays().project.plays.length > 0);
  const names = [sides.old, sides.new].flatMap(({ inventory, root }) => {
    const folder = hasPlays ? root : inventory.files.system.realPath(dirname(inventory.path));
    const paths = isWithin(root, folder) ? listAllFiles(inventory.files.system, folder) : [];
    return [...paths.map((path) => relativePath(root, path)), 'ansible.cfg'];
  });
  return [...new Set(names)]
    .map((name) => mapBoth(sides, ({ root }) => join(root, name)))
    .filter((file) => !leadsToSameFolder(sides, file));
}

function leadsToSameFolder(sides: Both<PlaySide>, file: ChangedFile): boolean {
  const targets = mapBoth(sides, ({ inventory: { files }, root }, key) => {
    if (files.system.kindOf(file[key]) !== 'folder') return [];
    const target = files.system.realPath(file[key]);
    return [target, relativePath(root, target)];
  });
  return targets.old.some((target) => targets.new.includes(target));
}

/** What lies in `files/` is copied, whatever its name. */
function isOfTools(name: string): boolean {
  return /(?:^|\/)(?:node_modules|\.(?:git|hg|svn|terraform|tox|venv|cache))(?:\/|$)/.test(
    name.replace(/(?:^|\/)files\/.*/s, ''),
  );
}

/** With hidden files, because a task may copy one. A link to a folder counts as a file. */
function listAllFiles(system: System, start: string): readonly string[] {
  const [files, folders]: [string[], string[]] = [[], [start]];
  for (const folder of folders)
    for (const name of system.listFolder(folder) ?? []) {
      const path = join(folder, name);
      if (files.length + folders.length > maxEntries) return files;
      if (name === '.git' || isOfTools(relativePath(start, path))) continue;
      const isFolder = system.kindOf(path) === 'folder' && system.realPath(path) === path;
      (isFolder ? folders : files).push(path);
    }
  return files;
}

/** The cheap answers come first, because most changes are in these files. */
function coverageTest(
  { inventory, side, unreadSources }: PlaySide,
  varsFiles: readonly string[],
): (path: string) => boolean {
  const { system } = inventory.files;
  const toSet = (paths: readonly string[]): ReadonlySet<string> =>
    new Set(paths.flatMap((path) => [path, system.realPath(path)]));
  const unread = toSet(unreadSources);
  const own = toSet([
    ...side.documents.map(({ source }) => source.path),
    ...inventory.sourceFiles.map(({ path }) => path),
    ...varsFiles,
    ...listExtraVars(inventory.files).flatMap((one) =>
      typeof one === 'string' ? [] : one.source.path,
    ),
  ]);
  const others = once(() => toSet(listTypedFiles(inventory)));
  // The earlier versions of a state change with it.
  const histories = once(() => new Set([...others()].map(historyFolder)));
  return (path) =>
    !unread.has(path) && (own.has(path) || others().has(path) || histories().has(dirname(path)));
}

/** Of a file of secrets, only the path is compared. A template may be used by a play too. */
function listTypedFiles({ loaded, files, path }: OpenInventory): readonly string[] {
  if (loaded === undefined) return [];
  const { own, ofUpstreams } = listTypedDependencies(files.store(), path);
  return [...own, ...ofUpstreams].flatMap(([role, paths]) =>
    role === 'secrets' || role === 'template' ? [] : paths,
  );
}

/** Leaves out the files that nothing can reach, where that is quick to see. */
export function listReachable(
  sides: Both<PlaySide>,
  files: readonly ChangedFile[],
): readonly ChangedFile[] {
  return files.filter((file) => mayMatter(sides, file));
}

/** Whether a file may be reached on a side that has it. */
function mayMatter(sides: Both<PlaySide>, file: ChangedFile): boolean {
  return (['new', 'old'] as const).some((key) => {
    const { inventory, root, unreadSources } = sides[key];
    const sources = [...inventory.sourceFiles.map(({ path }) => path), ...unreadSources];
    const exists = inventory.files.system.kindOf(file[key]) !== undefined;
    // Whatever names an edited file only on the old side has changed too.
    const counts =
      key === 'new' ||
      isPlaybook(inventory.files, file.old) ||
      !sides.new.inventory.files.system.kindOf(file.new);
    return exists && counts && mayBeReached(inventory.files, root, sources, file[key]);
  });
}

/** False if only the mode has changed. A folder is a submodule or a link, which Git has compared. */
export function differs(sides: Both<Files>, file: ChangedFile): boolean {
  const { old, new: current } = mapBoth(sides, (files, key) =>
    files.system.kindOf(file[key]) === undefined ? undefined : files.system.readFile(file[key]),
  );
  if (old === undefined || current === undefined) return old !== current;
  if ('bytes' in old && 'bytes' in current) return Buffer.compare(old.bytes, current.bytes) !== 0;
  return true;
}
