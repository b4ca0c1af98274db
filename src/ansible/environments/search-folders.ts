/** Finds the inventories below folders. Every command and the editor search through this module. */
import { dirname } from 'node:path';
import { byCodePoint } from '../../base/data/order.js';
import { ignoredFiles } from '../../base/git/changed-files.js';
import type { FileStore } from '../../inventory/load/file-store.js';
import { readDeclarations } from '../../inventory/load/read-declarations.js';
import { isWithin } from '../../base/source/relative-path.js';
import {
  listsHosts,
  readForSearch,
  recognizeFile,
  type Likelihood,
} from '../../inventory/load/recognize.js';
import type { Files, WalkOptions } from '../files/files.js';
import { isReplacedData } from './inventory-setting.js';
import { listLooseParts } from './loose-parts.js';

interface SearchResult {
  /** Absolute paths, sorted by code point. */
  readonly paths: readonly string[];
  /** False if the search stopped at its limit, so that there may be more. */
  readonly isComplete: boolean;
}

export function searchFolders(
  files: Files,
  folders: readonly string[],
  options: WalkOptions = {},
): SearchResult {
  const walk = files.walk(folders, options);
  return { paths: pickInventories(files.store(), walk.files), isComplete: walk.isComplete };
}

/** The files that a command checks: not those that Git ignores, nor those in linked folders. */
export function listUnignored(files: Files, folder: string): readonly string[] {
  return files.keep(walkUnignored, folder, () => walkUnignored(files, folder));
}

function walkUnignored(files: Files, folder: string): readonly string[] {
  const ignored = new Set<string>();
  const asked = new Set<string>();
  // Each repository has its own rules, and may ignore the repositories inside it.
  // A revision has no ignored files of its own repository.
  for (let repositories = files.revision ? [] : [folder]; ;) {
    for (const repository of repositories) {
      asked.add(repository);
      // If Git fails, more files are checked, and none is missed.
      for (const path of ignoredFiles(files.system, repository) ?? []) ignored.add(path);
    }
    const walk = files.walk([folder], { ignored });
    const unasked = walk.repositories.filter((repository) => !asked.has(repository));
    if (unasked.length === 0) return walk.files;
    repositories = unasked;
  }
}

/** The typed inventories among these files. */
export function pickInventories(store: FileStore, files: readonly string[]): readonly string[] {
  const pathsBy: Record<Likelihood, string[]> = { marked: [], possible: [] };
  for (const path of files) {
    const likelihood = recognizeFile(store.system, path);
    if (likelihood !== undefined && !isReplacedData(store.system, path))
      pathsBy[likelihood].push(path);
  }
  const { marked, possible } = pathsBy;
  return [...marked, ...withoutIncluded(store, possible, marked)].sort(byCodePoint);
}

/** The `possible` inventories that have hosts and are no part of another inventory, whether it includes them or has forgotten to. */
function withoutIncluded(
  store: FileStore,
  possible: readonly string[],
  marked: readonly string[],
): readonly string[] {
  if (possible.length === 0) return [];
  const { system } = store;
  const partsByPath = new Map(
    [...marked, ...possible].map((path) => [
      path,
      readDeclarations(store, path).value.map((file) => system.realPath(file.path)),
    ]),
  );
  // Files that include each other are kept, so that the cycle is reported.
  const included = new Set(
    [...partsByPath.values()].flatMap(([entry = '', ...parts]) =>
      parts.filter((part) => partsByPath.get(part)?.includes(entry) !== true),
    ),
  );
  const loose = new Set(
    [...partsByPath.values()].flatMap((parts) => listLooseParts(system, parts)),
  );
  // An inventory that cannot be parsed probably includes the files in its subfolders.
  const unparsed = marked.filter((path) => partsByPath.get(path)?.length === 0).map(dirname);
  return possible.filter(
    (path) =>
      !included.has(system.realPath(path)) &&
      !loose.has(system.realPath(path)) &&
      !unparsed.some((folder) => isWithin(folder, path)) &&
      [path, ...(partsByPath.get(path) ?? [])].some((part) =>
        listsHosts(readForSearch(system, part)),
      ),
  );
}
