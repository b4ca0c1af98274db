/**
 * Rules out that anything reaches a file, such as a page of documentation, without reading a play. Most
 * changes of a large project are then accounted for without `file-users.ts`.
 */
import { basename, dirname, join, sep } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { looksLikePlaybook } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import { inRole } from './file-names.js';
import { fitsPattern, hasFixedText, wildcard } from '../jinja/name-pattern.js';
import { maxLength } from '../playbooks/project-files.js';
import { walkProject } from '../playbooks/project-walk.js';
import {
  isSpecific,
  listNames,
  listReaders,
  listTemplatesAround,
  mayClimbTo,
  mayNameFolder,
} from './file-namers.js';
import { listLinkedPaths } from './linked-paths.js';
import { liesIn, type ProjectPlace } from '../../ansible/files/path-kind.js';

const ofAnsible = /\.(?:cfg|py|ps1)$|(?:requirements[^/]*|galaxy)\.ya?ml$/;

/** Each file costs a search of the project. For more of them, the index of `file-users.ts` is quicker. */
export const maxQuickFiles = 10;

/** `sources` are the files of the inventory. Links and submodules always count. */
export function mayBeReached(
  all: Files,
  root: string,
  sources: readonly string[],
  path: string,
): boolean {
  const { system } = all;
  const chain = new Set([path]);
  for (const file of chain) {
    const isPlain = system.kindOf(file) === 'file' && system.realPath(file) === file;
    const isOwn =
      !liesIn({ files: all, root }, file, 'other') ||
      ofAnsible.test(file) ||
      sources.includes(file);
    if (!isPlain || !isWithin(root, file) || isOwn || isPlaybook(all, file)) return true;
    if (chain.size > maxQuickFiles || listLinkedPaths(all, root, file).length > 0) return true;
    for (const namer of listPossibleNamers(all, root, sources, file)) chain.add(namer);
  }
  return false;
}

/** Compares only the ends of paths, because the folders of the plays are not known. */
function listPossibleNamers(
  all: Files,
  root: string,
  sources: readonly string[],
  path: string,
): readonly string[] {
  const { system } = all;
  const name = relativePath(root, path);
  const words = name.match(/\p{L}{3,}|(?<![\p{L}\d])\p{L}+(?![\p{L}])/gu) ?? [];
  const hasWord = new RegExp(words.join('|'), 'u');
  const places = pathAndParents(path).filter((place) => place.startsWith(root + sep));
  const folders = pathAndParents(dirname(path));
  // Only in these folders does Ansible look for a name such as `{{ stage }}.yml`.
  const searched = new Map<string, boolean>();
  const isSearched = (folder: string): boolean =>
    folder === root ||
    sources.some((source) => dirname(source) === folder) ||
    (system.listFolder(folder) ?? []).some(
      (other) => other === 'tasks' || isPlaybook(all, join(folder, other)),
    );
  /** `{{ stage }}/{{ name }}.yml` starts one folder higher. */
  const startsNear = (file: string, written: string): boolean =>
    folders
      .slice(0, written.split(`${wildcard}/`).length)
      .some((folder) => dirname(file) === folder || memo(searched, folder, isSearched));
  const others = walkProject(all, root).files.filter((file) =>
    mayBeLoaded({ files: all, root }, file),
  );
  const near = listTemplatesAround(all, root, dirname(path));
  return [...listReaders(all, root), ...others, ...near, ...sources].filter((file) => {
    const source = all.read(file, maxLength);
    if (file === path || !source.ok || !hasWord.test(source.value.text)) return false;
    return listNames({ files: all, root }, source.value).some((written) => {
      if (mayClimbTo(written.path, path)) return true;
      if (!mayEndAlike(written.path, places)) return false;
      const tail = written.path.replace(leadingFolders, '').replace(/\/$/, '');
      const isOpen = !isSpecific(tail);
      if (isOpen && (written.folders === undefined || !hasFixedText(tail.split(wildcard))))
        return false;
      if (isOpen && !written.path.includes('..') && !startsNear(file, written.path)) return false;
      const pattern = (tail.startsWith('/') ? basename(tail) : tail).split(wildcard);
      return (mayNameFolder(written) && !isOpen ? places : [path]).some((place) =>
        fitsPattern(['', `/${pattern[0] ?? ''}`, ...pattern.slice(1)], place.replaceAll(sep, '/')),
      );
    });
  });
}

/** A quick test that rules out most names: the fixed text at the end of one must end a place. */
function mayEndAlike(name: string, places: readonly string[]): boolean {
  const end = name.slice(Math.max(name.lastIndexOf('/'), name.lastIndexOf(wildcard)) + 1);
  return places.some((place) => place.endsWith(end));
}

/** Ansible also loads JSON, and files without the ending of YAML. */
function mayBeLoaded(place: ProjectPlace, path: string): boolean {
  return (
    path.endsWith('.json') ||
    (!/\.ya?ml$/.test(path) && liesIn(place, path, 'tasks', 'handlers', 'meta', 'defaults', 'vars'))
  );
}

const leadingFolders = new RegExp(String.raw`^(?:(?:\.\.?|${inRole}|${wildcard})/)+`);

export function isPlaybook(all: Files, path: string): boolean {
  if (!/\.ya?ml(?:\.sample)?$/.test(path)) return false;
  const source = all.read(path, maxLength);
  return !source.ok || looksLikePlaybook(source.value.text);
}
