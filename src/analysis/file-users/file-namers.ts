/**
 * Finds the *namers* of a path: the places in other files that may name it, as the `src` of a task, in a lookup, in the
 * `include` of a template, or in the value of a variable. No file is parsed, and a templated name counts if it could
 * fit.
 *
 *     src: keys/{{ item }}.pub    a *source*: the key says that it names a file, and in which subfolders
 *     motd_file: motd.txt         a *mere word*: any other value, which a variable may pass on to a task
 */
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { memo, oncePerObject, once } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import type { Files } from '../../ansible/files/files.js';
import {
  inRole,
  listNamesInTemplate,
  listNamesInYaml,
  searchedFolders,
  type FileName,
} from './file-names.js';
import { fitsPattern, hasFixedText, wildcard } from '../jinja/name-pattern.js';
import { openProjectFiles, readSource } from '../playbooks/project-files.js';
import { walkProject } from '../playbooks/project-walk.js';
import {
  classifyPath,
  liesIn,
  findVarsParent,
  type ProjectPlace,
} from '../../ansible/files/path-kind.js';
import { listVarsFolders } from '../playbooks/all-files.js';

/** The folders in which the relative names of one file may start. */
export interface Origins {
  /** The folder of the role that has the file. */
  readonly role: string | undefined;
  /** The roles that depend on that role or call it, also through others. */
  readonly outerRoles: readonly string[];
  /** The folders of playbooks and inventories. */
  readonly folders: readonly string[];
}

export interface Namer extends Pick<FileName, 'range'> {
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

interface WrittenName extends FileName {
  readonly file: string;
}

/**
 * Returns a function that gives the namers of a path. `listLoaded` gives the files that the inventory and the plays
 * load. They are searched too, since the walk of the project skips hidden files and JSON.
 */
export function openNamers(
  all: Files,
  root: string,
  listLoaded: () => readonly string[],
  originsOf: OriginFinder,
): (path: string) => readonly Namer[] {
  const searches = once(() => {
    const readers = listReaders(all, root);
    const searched = new Set(readers);
    const others = [...new Set(listLoaded())].filter((path) => !searched.has(path));
    // All environments of a project share the first search.
    return [
      all.keep(openNamers, root, () => indexNamers(all, root, readers)),
      indexNamers(all, root, others),
    ];
  });
  const byFolder = new Map<string, NamerSearch>();
  const searchNear = (folder: string): NamerSearch =>
    indexNamers(all, root, listTemplatesAround(all, root, folder));
  const byPath = new Map<string, readonly Namer[]>();
  return (path) =>
    memo(byPath, path, () =>
      [...searches(), memo(byFolder, dirname(path), searchNear)].flatMap((search) =>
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
export function listReaders(all: Files, root: string): readonly string[] {
  return all.keep(listReaders, root, () => {
    const files = openProjectFiles(all, [root]);
    const walk = walkProject(all, root);
    const inVarsFolders = listVarsFolders(files, walk.varsParents).flatMap(files.listFiles);
    return [...walk.files, ...inVarsFolders].filter(
      (path) => mayNameFiles({ files: all, root }, path) && files.admits(path),
    );
  });
}

const includesTemplate = /\{%[-+]?\s*(?:include|import|from|extends)\b/;

/**
 * The files at or above a folder that include other templates, and that `listReaders` misses because of their ending. A
 * template can have any name, and finds what it includes below its own folder.
 */
function listTemplatesAround(all: Files, root: string, folder: string): readonly string[] {
  const listIn = (parent: string): readonly string[] =>
    (all.system.listFolder(parent) ?? [])
      .map((name) => join(parent, name))
      .filter((path) => {
        if (mayNameFiles({ files: all, root }, path) || all.system.realPath(path) !== path)
          return false;
        return (
          all.system.kindOf(path) === 'file' &&
          includesTemplate.test(readSource(all, path)?.text ?? '')
        );
      });
  return pathAndParents(folder)
    .filter((parent) => isWithin(root, parent))
    .flatMap((parent) => all.keep(listTemplatesAround, parent, () => listIn(parent)));
}

function listNames(place: ProjectPlace, source: Source): readonly FileName[] {
  const { path, text } = source;
  const isTemplate =
    /\.(?:j2|jinja2?)$/.test(path) ||
    liesIn(place, path, 'templates') ||
    (!/\.(?:ya?ml|json)$/.test(path) && includesTemplate.test(text));
  return (isTemplate ? listNamesInTemplate : listNamesInYaml)(source);
}

interface NameIndex {
  /** Maps the last part of a name to the names that have it, if that part is fixed. */
  readonly literal: ReadonlyMap<string, readonly WrittenName[]>;
  /** The same for last parts with a wildcard. */
  readonly templated: ReadonlyMap<string, readonly WrittenName[]>;
  /** The names that start with `../`. */
  readonly climbing: ReadonlySet<string>;
}

function indexNames(all: Files, root: string, readers: readonly string[]): NameIndex {
  const literal = new Map<string, WrittenName[]>();
  const templated = new Map<string, WrittenName[]>();
  const specific = new Map<string, boolean>();
  const climbing = new Set<string>();
  for (const file of readers) {
    const source = readSource(all, file);
    if (source === undefined) continue;
    // Most words recur in many files, and a large project has hundreds of thousands.
    for (const { path, folders, range } of listNames({ files: all, root }, source)) {
      if (path.startsWith('../')) climbing.add(path);
      if (folders === undefined && !memo(specific, path, isSpecific)) continue;
      const last = lastPartOf(path, folders);
      const index = last.includes(wildcard) ? templated : literal;
      memo(index, last, () => []).push({ path, folders, range, file });
    }
  }
  return { literal, templated, climbing };
}

/** Returns a search among the names in the files `readers`. `root` is the folder of the project. */
function indexNamers(all: Files, root: string, readers: readonly string[]): NamerSearch {
  const { literal, templated, climbing } = indexNames(all, root, readers);
  const candidates = new Map<string, readonly WrittenName[]>();
  const listCandidates = (name: string): readonly WrittenName[] => [
    ...(literal.get(name) ?? []),
    ...[...templated].flatMap(([last, names]) =>
      fitsPattern(last.split(wildcard), name) ? names : [],
    ),
  ];
  const isWord = (place: string): boolean =>
    literal.get(basename(place))?.some(({ folders }) => folders === undefined) === true;
  // `{{ folder }}/{{ file }}` can be a path whose folder and file are both the values of variables.
  const isPutTogether = ({ path, folders }: WrittenName, place: string): boolean =>
    folders !== undefined &&
    path === `${wildcard}/${wildcard}` &&
    dirname(place) !== root &&
    !classifyPath({ files: all, root }, place).isInRoles &&
    findVarsParent({ files: all, root }, place) === undefined &&
    [place, dirname(place)].every(isWord);
  const compiled = oncePerObject((originsOf: OriginFinder) =>
    oncePerObject((name: WrittenName) => {
      const origins = originsOf(name.file);
      const folder = findCopiedFolder(all, name, origins);
      return folder === undefined ? toPathTests(name, root, origins) : [fitting(folder)];
    }),
  );
  return (path, originsOf) => {
    const testsOf = compiled(originsOf);
    const climbingWords = [...climbing].filter((word) => mayClimbTo(word, path));
    const leadsOut = (name: WrittenName): boolean =>
      fillIn(name, climbingWords).some((filled) =>
        toPathTests(filled, root, originsOf(name.file)).some((fits) => fits(path)),
      );
    const places = pathAndParents(path).filter((place) => place.startsWith(root + sep));
    // `{{ folder }}/{{ name }}` renders no file of tasks, just because some value leads to the folder of its role.
    const isFarFetched = (name: WrittenName): boolean =>
      basename(name.path) === wildcard &&
      liesIn({ files: all, root }, path, 'tasks', 'handlers', 'meta') &&
      ![name.path, ...climbingWords].some((word) => /\/(?:tasks|handlers|meta)\b/.test(word)) &&
      !testsOf(name).some((fits) => places.some(fits));
    // A name may lead to the file itself, or to a folder above it.
    const leadsTo = (name: WrittenName, place: string): boolean => {
      const fitsPlace = (): boolean => testsOf(name).some((fits) => fits(place));
      if (place !== path) return mayNameFolder(name) && fitsPlace();
      return fitsPlace() || isPutTogether(name, place) || leadsOut(name);
    };
    return places
      .flatMap((place) =>
        memo(candidates, basename(place), listCandidates).filter(
          (name) => name.file !== path && leadsTo(name, place),
        ),
      )
      .filter((name) => !(readsText(name) && isFarFetched(name)))
      .map((name) => toNamer(name, path));
  };
}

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

/** Whether a path has fixed text apart from its extension. */
function isSpecific(path: string): boolean {
  return hasFixedText(path.replace(/(?:\.\w+)+$/, '').split(wildcard));
}

/** Words such as `docs` or `{{ home }}/scripts` mostly mean something else than a folder of the project. */
function mayNameFolder({ path, folders }: FileName): boolean {
  return folders !== undefined || (path.includes('/') && !path.startsWith(wildcard));
}

type PathTest = (place: string) => boolean;

function fitting(pattern: string): PathTest {
  const parts = pattern.split(wildcard);
  return (place) => fitsPattern(parts, place);
}

/**
 * The folder in `files/` that a source such as `scripts/` names. Ansible looks there first, so it means no other folder
 * of that name.
 */
function findCopiedFolder(
  { system }: Files,
  { path, folders, file }: WrittenName,
  { role }: Origins,
): string | undefined {
  if (folders?.includes('files') !== true || !/^\w[\w./-]*$/.test(path)) return undefined;
  const folder = resolve(role ?? dirname(file), 'files', path);
  return system.kindOf(folder) === 'folder' ? folder : undefined;
}

/** Tests for the paths to which a name can lead. It fits a path that passes any of them. */
function toPathTests(name: WrittenName, root: string, origins: Origins): readonly PathTest[] {
  const { file, folders = searchedFolders } = name;
  const path = name.path.replace(/(?<=.)\/$/, '');
  if (isAbsolute(path)) return [(place) => path === place || endsAlike(path, root, place)];
  if (path.startsWith(inRole)) return [fitting(join(origins.role ?? dirname(file), path.slice(1)))];
  const isOpen = path.startsWith(wildcard) && !isSpecific(path);
  if (path.startsWith(`${wildcard}/`) && !isOpen) return [belowAnyFolder(path)];
  const parents = [...new Set([origins.role ?? [], origins.folders, dirname(file)].flat())];
  const inSubfolders = parents.flatMap((parent) =>
    folders.map((folder) => fitting(resolve(parent, folder, isOpen ? basename(path) : path))),
  );
  // Beside a playbook, `{{ name }}` would be every file and folder of the project.
  if (!hasFixedText(path.split(wildcard))) return inSubfolders;
  // A name that starts with a template stays in its folder, or it would fit all that lies below.
  const staysFlat = path.replace(/^(?:\.\.?\/)+/, '').startsWith(wildcard);
  const beside = parents.map((parent): PathTest => {
    const pattern = resolve(parent, path);
    const [fits, depth] = [fitting(pattern), pattern.split(sep).length];
    return (place) => fits(place) && (!staysFlat || place.split(sep).length === depth);
  });
  const inOuterRoles = origins.outerRoles.map((role) => inOuterRole(name, root, role));
  return [...inSubfolders, ...beside, ...inOuterRoles];
}

/**
 * Tests for the paths to which a name leads in a role that calls its own. Folders such as `templates` are left out:
 * their files count for the plays of that role anyway.
 */
function inOuterRole(name: WrittenName, root: string, role: string): PathTest {
  const tests = toPathTests(name, root, { role, outerRoles: [], folders: [] });
  const isInPart = (place: string): boolean =>
    partOfRole.test(relativePath(role, place).split('/')[0] ?? '');
  return (place) => tests.some((fits) => fits(place)) && !isInPart(place);
}

const partOfRole = /^(?:files|templates|vars|defaults|tasks|handlers)$/;

/**
 * Whether an absolute name ends in the path that a file has within the project. The project may lie elsewhere where it
 * runs.
 */
function endsAlike(path: string, root: string, place: string): boolean {
  const depth = place.slice(root.length + 1).split(sep).length;
  const tail = path.split('/').slice(-depth);
  return depth > 1 && isSpecific(tail[0] ?? '') && fitting(join(root, ...tail))(place);
}

/**
 * The test for a name that starts in an unknown folder. `{{ settings }}/nginx/{{ name }}` does not mean the role
 * `nginx`, but `{{ roles }}/nginx/files` does.
 */
function belowAnyFolder(path: string): PathTest {
  const [, first = '', second = ''] = path.replaceAll('../', '').split('/');
  const fits = fitting(path.replaceAll('../', '').replaceAll('/', sep));
  if (partOfRole.test(second)) return fits;
  return (place) =>
    fits(place.replace(`${sep}roles${sep}${first}`, `${sep}roles${sep}${wildcard}`));
}
