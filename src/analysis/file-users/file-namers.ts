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
 */
import { basename, dirname, sep } from 'node:path';
import { memo, oncePerObject, once, oncePerKey } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import type { Files } from '../../ansible/files/files.js';
import { listNamesInTemplate, listNamesInYaml, type FileName } from './file-names.js';
import { fitsPattern, wildcard } from '../jinja/name-pattern.js';
import { hasYamlName, openProjectFiles, readSource } from '../playbooks/project-files.js';
import { walkProject } from '../playbooks/project-walk.js';
import {
  classifyPath,
  liesIn,
  findVarsParent,
  type ProjectPlace,
} from '../../ansible/files/path-kind.js';
import { listVarsFolders } from '../playbooks/all-files.js';
import {
  isSpecific,
  type WrittenName,
  type Origins,
  testForName,
  testForCopiedFolder,
} from './path-tests.js';
import { listInFolder } from '../playbooks/collections.js';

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

type OriginFinder = (file: string) => Origins;

type NamerSearch = (path: string, originsOf: OriginFinder) => readonly Namer[];

/**
 * Returns a function that gives the namers of a path. `listLoaded` gives the files that the inventory and the plays
 * load. They are searched too, since the walk of the project skips hidden files and JSON. `originsOf` gives the folders
 * in which the relative names of a file may start.
 */
export function openNamers(
  all: Files,
  root: string,
  listLoaded: () => readonly string[],
  originsOf: OriginFinder,
): (path: string) => readonly Namer[] {
  const searches = once(() => {
    const searchedFiles = listSearchedFiles(all, root);
    const searchedSet = new Set(searchedFiles);
    const onlyLoaded = [...new Set(listLoaded())].filter((path) => !searchedSet.has(path));
    // All environments of a project share the first search.
    return [
      all.keep(openNamers, root, () => createSearch(all, root, searchedFiles)),
      createSearch(all, root, onlyLoaded),
    ];
  });
  const searchTemplatesAround = oncePerKey((folder) =>
    createSearch(all, root, listTemplatesAround(all, root, folder)),
  );
  return oncePerKey((path) =>
    [...searches(), searchTemplatesAround(dirname(path))].flatMap((search) =>
      search(path, originsOf),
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
export function listSearchedFiles(all: Files, root: string): readonly string[] {
  return all.keep(listSearchedFiles, root, () => {
    const files = openProjectFiles(all, [root]);
    const walk = walkProject(all, root);
    const inVarsFolders = listVarsFolders(files, walk.varsParents).flatMap(files.listFiles);
    return [...walk.files, ...inVarsFolders].filter(
      (path) => mayNameFiles({ files: all, root }, path) && files.admits(path),
    );
  });
}

/** Matches the start of a statement such as `{% include 'header' %}`. */
const includesTemplate = /\{%[-+]?\s*(?:include|import|from|extends)\b/;

/**
 * The files at or above a folder that include other templates, and that `listSearchedFiles` misses because of their
 * ending. A template can have any name, and finds what it includes below its own folder.
 */
function listTemplatesAround(all: Files, root: string, folder: string): readonly string[] {
  const { system } = all;
  const isMissedTemplate = (path: string): boolean =>
    !mayNameFiles({ files: all, root }, path) &&
    system.realPath(path) === path &&
    system.kindOf(path) === 'file' &&
    includesTemplate.test(readSource(all, path)?.text ?? '');
  const listIn = (parent: string): readonly string[] =>
    listInFolder(system, parent).filter(isMissedTemplate);
  return pathAndParents(folder)
    .filter((parent) => isWithin(root, parent))
    .flatMap((parent) => all.keep(listTemplatesAround, parent, () => listIn(parent)));
}

function listNames(place: ProjectPlace, source: Source): readonly FileName[] {
  const { path, text } = source;
  const isTemplate =
    /\.(?:j2|jinja2?)$/.test(path) ||
    liesIn(place, path, 'templates') ||
    (!hasYamlName(path) && includesTemplate.test(text));
  return (isTemplate ? listNamesInTemplate : listNamesInYaml)(source);
}

interface NameIndex {
  /** Maps the last part of a name to the names that have it, if that part is fixed. */
  readonly literal: ReadonlyMap<string, readonly WrittenName[]>;
  /** Like `literal`, for last parts with a wildcard. */
  readonly templated: ReadonlyMap<string, readonly WrittenName[]>;
  /** The names that start with `../`. */
  readonly climbing: ReadonlySet<string>;
}

/** Indexes the names in these files. A mere word counts only if it has fixed text beside its extension. */
function indexNames(all: Files, root: string, searchedFiles: readonly string[]): NameIndex {
  const literal = new Map<string, WrittenName[]>();
  const templated = new Map<string, WrittenName[]>();
  // A cache: most words recur in many files, and a large project has hundreds of thousands.
  const isSpecificWord = oncePerKey(isSpecific);
  const climbing = new Set<string>();
  for (const file of searchedFiles) {
    const source = readSource(all, file);
    if (source === undefined) continue;
    for (const { path, folders, range } of listNames({ files: all, root }, source)) {
      if (path.startsWith('../')) climbing.add(path);
      if (folders === undefined && !isSpecificWord(path)) continue;
      const last = lastPartOf(path, folders);
      const index = last.includes(wildcard) ? templated : literal;
      memo(index, last, () => []).push({ path, folders, range, file });
    }
  }
  return { literal, templated, climbing };
}

/**
 * Returns a search among the names in the files `searchedFiles`. `root` is the folder of the project. The search first
 * picks the names whose last part fits the file or a folder above it, and then tests whether each can lead there.
 */
function createSearch(all: Files, root: string, searchedFiles: readonly string[]): NamerSearch {
  const { literal, templated, climbing } = indexNames(all, root, searchedFiles);
  const project = { files: all, root };
  const listCandidates = oncePerKey((baseName) => [
    ...(literal.get(baseName) ?? []),
    ...[...templated].flatMap(([last, names]) =>
      fitsPattern(last.split(wildcard), baseName) ? names : [],
    ),
  ]);
  // Caches, for each name, the test for the paths that it may lead to.
  const testsByFinder = oncePerObject((originsOf: OriginFinder) =>
    oncePerObject((name: WrittenName) => {
      const origins = originsOf(name.file);
      return testForCopiedFolder(all, name, origins) ?? testForName(name, root, origins);
    }),
  );
  return (path, originsOf) => {
    const pathTestOf = testsByFinder(originsOf);
    // A template in a source may give a word such as `../other/ann`, which leads out of the folder of that source.
    const climbingWords = [...climbing].filter((word) => mayClimbTo(word, path));
    const climbsHere = (name: WrittenName): boolean =>
      fillIn(name, climbingWords).some((filled) =>
        testForName(filled, root, originsOf(name.file))(path),
      );
    // A name may lead to the file itself, or to a folder above it.
    const fileAndFolders = pathAndParents(path).filter((target) => target.startsWith(root + sep));
    const leadsTo = (name: WrittenName, target: string): boolean =>
      target === path
        ? pathTestOf(name)(path) ||
          mayJoinTwoWords(project, literal, name, path) ||
          climbsHere(name)
        : mayNameFolder(name) && pathTestOf(name)(target);
    // A source that ends in a template, such as `src: "{{ folder }}/{{ name }}"`, hardly copies a file of tasks. It
    // counts for such a file only if it fits the path directly, or if it or a word with `../` names a folder such as
    // `tasks`.
    const isFarFetched = (name: WrittenName): boolean =>
      readsText(name) &&
      basename(name.path) === wildcard &&
      liesIn(project, path, 'tasks', 'handlers', 'meta') &&
      ![name.path, ...climbingWords].some((word) => /\/(?:tasks|handlers|meta)\b/.test(word)) &&
      !fileAndFolders.some(pathTestOf(name));
    return fileAndFolders
      .flatMap((target) =>
        listCandidates(basename(target)).filter(
          (name) =>
            name.file !== path &&
            leadsTo(name, target) &&
            !isFarFetched(name) &&
            !wouldIncludeMap(all, name, path),
        ),
      )
      .map((name) => toNamer(name, path));
  };
}

/** Whether a source like `{{ folder }}/{{ file }}` may give a path whose folder and file are both mere words. */
function mayJoinTwoWords(
  project: ProjectPlace,
  literal: NameIndex['literal'],
  { path, folders }: WrittenName,
  target: string,
): boolean {
  const isMereWord = (part: string): boolean =>
    literal.get(basename(part))?.some((name) => name.folders === undefined) === true;
  return (
    folders !== undefined &&
    path === `${wildcard}/${wildcard}` &&
    dirname(target) !== project.root &&
    !classifyPath(project, target).isInRoles &&
    findVarsParent(project, target) === undefined &&
    [target, dirname(target)].every(isMereWord)
  );
}

/** `include_tasks: "{{ os }}.yml"` fits `galaxy.yml` too, but a file with keys at its top is no list of tasks. */
function wouldIncludeMap(all: Files, { folders, path }: WrittenName, target: string): boolean {
  return (
    folders?.join() === 'tasks' &&
    path.includes(wildcard) &&
    /^\w+:/m.test(readSource(all, target)?.text ?? '')
  );
}

/** Whether a name is that of a file to copy or render. */
function readsText({ folders }: WrittenName): boolean {
  return folders?.includes('templates') === true && !folders.includes('vars');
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

/** Whether a value such as `../other/ann` can take a computed name out of its folder, and to this path. */
function mayClimbTo(value: string, path: string): boolean {
  const rest = /^(?:\.\.\/)+(\w.*)/.exec(value)?.[1];
  return rest !== undefined && path.includes(`/${rest}`);
}

/** Puts values such as `../other/ann` into each computed part of a source such as `keys/{{ item }}.pub`. */
function fillIn(name: WrittenName, values: readonly string[]): readonly WrittenName[] {
  const { path, folders } = name;
  if (folders === undefined || values.length === 0) return [];
  return [...path.matchAll(new RegExp(`(?<=/)${wildcard}`, 'g'))].flatMap(({ index }) =>
    values.map((value) => ({
      ...name,
      path: path.slice(0, index) + value + path.slice(index + 1),
    })),
  );
}

/** The name of the file or folder that a path leads to. `src: ./` is the whole of `files/`. */
function lastPartOf(path: string, folders: FileName['folders']): string {
  const last = path.includes('/') ? basename(path) : path;
  return last === '.' && folders?.includes('files') === true ? 'files' : last;
}

/** Words such as `docs` or `{{ home }}/scripts` mostly mean something else than a folder of the project. */
function mayNameFolder({ path, folders }: FileName): boolean {
  return folders !== undefined || (path.includes('/') && !path.startsWith(wildcard));
}
