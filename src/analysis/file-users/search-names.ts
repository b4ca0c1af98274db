/**
 * Searches YAML files and templates for the written names of files that may lead to one path. For
 * `roles/web/files/keys/ann.pub`, the search takes three steps:
 *
 * 1. It picks the names whose last part fits the file or a folder above it, such as `keys/{{ item }}.pub` and `keys/`.
 * 2. It keeps those that can lead there from the folders in which Ansible looks for them (`path-tests.ts`).
 * 3. It drops those that fit, but can hardly be meant.
 *
 * In the `path` of a name, the character `wildcard` stands for each template. A *source* is a name under a key such as
 * `src`, and has `folders`, the subfolders in which Ansible looks for it. Any other value is a *mere word*, and has
 * none.
 */
import { basename, dirname, sep } from 'node:path';
import { memo, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import type { Source } from '../../base/source/source.js';
import type { Files } from '../../ansible/files/files.js';
import { listNamesInTemplate, listNamesInYaml, type FileName } from './file-names.js';
import { fitsPattern, wildcard } from '../jinja/name-pattern.js';
import { hasYamlName, readSource } from '../playbooks/project-files.js';
import {
  classifyPath,
  liesIn,
  findVarsParent,
  type ProjectPlace,
} from '../../ansible/files/path-kind.js';
import {
  isSpecific,
  type WrittenName,
  type Origins,
  testForName,
  testForCopiedFolder,
} from './path-tests.js';

/** Gives the folders in which the relative names of a file may start. */
export type OriginFinder = (file: string) => Origins;

type NamerSearch = (path: string, originsOf: OriginFinder) => readonly WrittenName[];

/** Returns a search among the names in the files `searchedFiles`. `root` is the folder of the project. */
export function createSearch(
  all: Files,
  root: string,
  searchedFiles: readonly string[],
): NamerSearch {
  const { literal, templated, climbing } = indexNames(all, root, searchedFiles);
  const project = { files: all, root };
  const listCandidates = oncePerKey((baseName) => [
    ...(literal.get(baseName) ?? []),
    ...[...templated].flatMap(([last, names]) =>
      fitsPattern(last.split(wildcard), baseName) ? names : [],
    ),
  ]);
  // Caches, for each name, the test for the paths that it may lead to. Environments share a search, but each has its
  // own `originsOf`, so that is part of the key.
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
    // A source that ends in a template, such as `src: "{{ folder }}/{{ name }}"`, hardly copies a file in `tasks`,
    // `handlers` or `meta`. The last two conditions are the exceptions: the source or a climbing word spells out one of
    // these folders, or the source fits the path without the help of any word.
    const isFarFetched = (name: WrittenName): boolean =>
      readsText(name) &&
      basename(name.path) === wildcard &&
      liesIn(project, path, 'tasks', 'handlers', 'meta') &&
      ![name.path, ...climbingWords].some((word) => /\/(?:tasks|handlers|meta)\b/.test(word)) &&
      !fileAndFolders.some(pathTestOf(name));
    return fileAndFolders.flatMap((target) =>
      listCandidates(basename(target)).filter(
        (name) =>
          name.file !== path &&
          leadsTo(name, target) &&
          !isFarFetched(name) &&
          !wouldIncludeMap(all, name, path),
      ),
    );
  };
}

/** Matches the start of a statement such as `{% include 'header' %}`. */
export const includesTemplate = /\{%[-+]?\s*(?:include|import|from|extends)\b/;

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
 * Whether a source like `{{ folder }}/{{ file }}` may give a path whose folder and file are both mere words, as
 * `certs/a.pem` with `folder: certs` and `file: a.pem`. Files in the root, in roles, and in `group_vars` and
 * `host_vars` are not reached in this way.
 */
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
export function readsText({ folders }: WrittenName): boolean {
  return folders?.includes('templates') === true && !folders.includes('vars');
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
  // Only a wildcard directly after a slash is replaced, one at a time: `keys/../other/ann.pub` in the example.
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
