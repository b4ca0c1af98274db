/**
 * Makes a changed file a cause for the tasks that may read it. Each way to read it is a *word*, to which the cause is
 * added. For `roles/web/files/keys/ann.pub`, these are:
 *
 * - its path, for `src: keys/ann.pub`;
 * - *near* words, for a computed name such as `keys/{{ item }}.pub` in the same role;
 * - *far* words, for a computed name that may lead there from another role.
 */
import { dirname, join } from 'node:path';
import { listComputedWords, type Distance } from '../../../analysis/catalog/computed-files.js';
import { folderWord, wordOfPath } from '../../../analysis/catalog/words.js';
import { listLinkedPaths } from '../../../analysis/file-users/linked-paths.js';
import type { FileUse } from '../../../analysis/file-users/loaded-places.js';
import { listLoadedParents, type Project } from '../../../analysis/playbooks/model.js';
import { isWithin } from '../../../base/source/relative-path.js';
import { type Both, sideKeys } from '../../model/both.js';
import type { PlaySide } from '../../plays/play-side.js';
import type { Origins, Spread } from './causes.js';
import { unite } from '../../model/lists.js';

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
  const { project, identify } = sides.new;
  const path = paths.new || paths.old;
  const folders = dirname(identify(path)).split('/');
  // Ansible looks for a relative name in roles, in `files` and `templates`, and beside the playbook.
  const isSearched =
    role !== undefined ||
    folders.some((folder) => /^(?:files|templates|\.)$/.test(folder)) ||
    project().plays.some(({ folder }) => folder.path === dirname(path));
  const aliases = listAliases(sides, paths);
  const listWords = (distance: Distance): readonly string[] =>
    aliases.flatMap((alias) => listComputedWords(distance, alias));
  for (const word of isSearched ? listWords('near') : listFolderWords(project(), folders))
    spread.addWord(word, origins.add({ kind: 'near file', name, role }));
  for (const word of role === undefined ? [] : listWords('far'))
    spread.addWord(word, origins.add({ kind: 'far file', name }));
}

/**
 * For a file in a folder that Ansible does not search: the words of those `folders` of its path with which a relative
 * name may start. They are the ones beside or above a playbook or an inventory.
 */
function listFolderWords(project: Project, folders: readonly string[]): readonly string[] {
  const starts = [project.root, ...listLoadedParents(project)];
  return folders
    .filter((_folder, depth) => {
      const parent = join(project.root, ...folders.slice(0, depth));
      return starts.some((start) => isWithin(parent, start));
    })
    .map(folderWord);
}

/** The paths of a file on both sides, with those that symbolic links give it. */
function listAliases(sides: Both<PlaySide>, paths: Both<string>): readonly string[] {
  return unite(sideKeys, (key) => {
    const path = paths[key];
    const { files, root } = sides[key].project();
    return path === '' ? [] : [path, ...listLinkedPaths(files.all, root, path)];
  });
}
