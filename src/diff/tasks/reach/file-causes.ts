/** Gives a changed file the words by which a task may read it: its path, and the computed names and folders that may lead to it. */
import { dirname, join } from 'node:path';
import { listComputedWords, type Distance } from '../../../analysis/catalog/computed-files.js';
import { folderWord, wordOfPath } from '../../../analysis/catalog/words.js';
import { listLinkedPaths } from '../../../analysis/file-users/linked-paths.js';
import type { FileUse } from '../../../analysis/file-users/loaded-places.js';
import type { Project } from '../../../analysis/playbooks/model.js';
import { isWithin } from '../../../base/source/relative-path.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { PlaySide } from '../../plays/play-side.js';
import type { Origins, Spread } from './causes.js';

interface ReachingFile extends Pick<FileUse, 'kind' | 'role'> {
  /** The real paths. A side that lacks the file has an empty one. */
  readonly paths: Both<string>;
  readonly name: string;
}

export function addFile(
  sides: Both<PlaySide>,
  origins: Origins,
  spread: Spread,
  { paths, name, role, kind }: ReachingFile,
): void {
  for (const path of [paths.old, paths.new])
    spread.addWord(wordOfPath(path), origins.add({ kind: 'file', name, role }));
  if (kind !== 'content') return;
  const { plays, identify } = sides.new;
  const path = paths.new || paths.old;
  const folders = dirname(identify(path)).split('/');
  const isSearched =
    role !== undefined ||
    folders.some((folder) => /^(?:files|templates|\.)$/.test(folder)) ||
    plays().project.plays.some(({ folder }) => folder.path === dirname(path));
  const aliases = listAliases(sides, paths);
  const listWords = (distance: Distance): readonly string[] =>
    aliases.flatMap((alias) => listComputedWords(distance, alias));
  for (const word of isSearched ? listWords('near') : listEntrances(plays().project, folders))
    spread.addWord(word, origins.add({ kind: 'near file', name, role }));
  for (const word of role === undefined ? [] : listWords('far'))
    spread.addWord(word, origins.add({ kind: 'far file', name }));
}

/** The words of those `folders` of a path with which a name may start: the ones beside or above a playbook or an inventory. */
function listEntrances(project: Project, folders: readonly string[]): readonly string[] {
  const starts = [
    project.root,
    ...project.inventoryFolders,
    ...project.plays.map(({ folder }) => folder.path),
  ];
  return folders
    .filter((_folder, depth) => {
      const parent = join(project.root, ...folders.slice(0, depth));
      return starts.some((start) => isWithin(parent, start));
    })
    .map(folderWord);
}

/** The paths of a file on both sides, with those that symbolic links give it. */
function listAliases(sides: Both<PlaySide>, paths: Both<string>): readonly string[] {
  const { old, new: current } = mapBoth(paths, (path, key) => {
    const { files, root } = sides[key].plays().project;
    return path === '' ? [] : [path, ...listLinkedPaths(files.all, root, path)];
  });
  return [...new Set([...old, ...current])];
}
