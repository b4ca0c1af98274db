/**
 * Answers "which other files may name this file?". Each place that may do so is a `Namer`: the `src` of a task, a
 * lookup, the `include` of a template, or the value of a variable. No file is parsed, and a templated name counts if it
 * could fit. The file `files/keys/ann.pub` may have namers of two sorts:
 *
 *     src: keys/{{ item }}.pub    a *source*: its key says that it names a file, and in which subfolders
 *     admin_key: keys/ann.pub     a *mere word*: any other value, which a variable may pass on to a task
 *
 * In the code, a name has a `path`, in which the character `wildcard` stands for each template. A source also has
 * `folders`, the subfolders in which Ansible looks for it. A mere word has none.
 *
 * This file chooses the files that are searched, and `search-names.ts` matches their names against a path.
 */
import { basename, dirname } from 'node:path';
import { once, oncePerKey } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Files } from '../../ansible/files/files.js';
import type { FileName } from './file-names.js';
import { wildcard } from '../jinja/name-pattern.js';
import { openProjectFiles, readSource } from '../playbooks/project-files.js';
import { walkProject } from '../playbooks/project-walk.js';
import { liesIn, type ProjectPlace } from '../../ansible/files/path-kind.js';
import { listVarsFolders } from '../playbooks/all-files.js';
import type { WrittenName } from './path-tests.js';
import { listInFolder } from '../playbooks/collections.js';
import { createSearch, includesTemplate, readsText, type OriginFinder } from './search-names.js';

/** One place that may name a path. */
export interface Namer extends Pick<FileName, 'range'> {
  /** The file that has the name. */
  readonly file: string;
  /** True if the name can lead to a file that is copied or rendered, whose layout matters too. */
  readonly readsText: boolean;
  /**
   * True for a mere word that does not end in the name of the file: it fits only a folder above it, or fits through a
   * template.
   */
  readonly isVague: boolean;
  /** True if the name ends in the name of the file. */
  readonly isByName: boolean;
  /** True for a mere word in an unknown folder, such as `{{ output }}/compose.yaml`, which may mean any file of that name. */
  readonly isNamesake: boolean;
  /** True for a source that has a computed part, such as `keys/{{ item }}.pub`. */
  readonly isComputed: boolean;
}

/**
 * Returns a function that gives the namers of a path. `listLoaded` gives the files that the inventory and the plays
 * load. They are searched too, since the walk of the project skips hidden files and JSON. `originsOf` gives the folders
 * in which the relative names of a file may start.
 */
export function openNamers(
  allFiles: Files,
  root: string,
  listLoaded: () => readonly string[],
  originsOf: OriginFinder,
): (path: string) => readonly Namer[] {
  // A search holds the names in some files. A path is looked up in three searches: of the project's files, of the
  // further files that are loaded, and of the templates in the folders around the path.
  const searches = once(() => {
    const searchedFiles = listSearchedFiles(allFiles, root);
    const searchedSet = new Set(searchedFiles);
    const onlyLoaded = [...new Set(listLoaded())].filter((path) => !searchedSet.has(path));
    // `keep(owner, key, compute)` is a cache, through which all inventories of a project share the first search.
    return [
      allFiles.keep(openNamers, root, () => createSearch(allFiles, root, searchedFiles)),
      createSearch(allFiles, root, onlyLoaded),
    ];
  });
  const searchTemplatesAround = oncePerKey((folder) =>
    createSearch(allFiles, root, listTemplatesAround(allFiles, root, folder)),
  );
  return oncePerKey((path) =>
    [...searches(), searchTemplatesAround(dirname(path))].flatMap((search) =>
      search(path, originsOf).map((name) => toNamer(name, path)),
    ),
  );
}

/** Whether a file is one in which names are searched. */
function mayNameFiles(place: ProjectPlace, path: string): boolean {
  return (
    /\.(?:ya?ml|j2|jinja2?)$/.test(path) ||
    liesIn(place, path, 'templates', 'group_vars', 'host_vars')
  );
}

/** The files of a project in which names are searched. */
export function listSearchedFiles(allFiles: Files, root: string): readonly string[] {
  return allFiles.keep(listSearchedFiles, root, () => {
    const files = openProjectFiles(allFiles, [root]);
    const walk = walkProject(allFiles, root);
    const inVarsFolders = listVarsFolders(files, walk.varsParents).flatMap(files.listFiles);
    return [...walk.files, ...inVarsFolders].filter(
      (path) => mayNameFiles({ files: allFiles, root }, path) && files.admits(path),
    );
  });
}

/**
 * The files at or above a folder that include other templates, and that `listSearchedFiles` misses because of their
 * ending. A template can have any name, and finds what it includes below its own folder.
 */
function listTemplatesAround(allFiles: Files, root: string, folder: string): readonly string[] {
  const { system } = allFiles;
  const isMissedTemplate = (path: string): boolean =>
    !mayNameFiles({ files: allFiles, root }, path) &&
    system.realPath(path) === path &&
    system.kindOf(path) === 'file' &&
    includesTemplate.test(readSource(allFiles, path)?.text ?? '');
  const listIn = (parent: string): readonly string[] =>
    listInFolder(system, parent).filter(isMissedTemplate);
  return pathAndParents(folder)
    .filter((parent) => isWithin(root, parent))
    .flatMap((parent) => allFiles.keep(listTemplatesAround, parent, () => listIn(parent)));
}

function toNamer(written: WrittenName, path: string): Namer {
  const { file, range, folders, path: name } = written;
  return {
    file,
    range,
    isVague: folders === undefined && basename(name) !== basename(path),
    isByName: basename(name) === basename(path),
    isNamesake: folders === undefined && dirname(name) === wildcard,
    isComputed: folders !== undefined && name.includes(wildcard),
    readsText: readsText(written),
  };
}
