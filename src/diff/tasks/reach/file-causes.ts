/**
 * Links a changed file to the tasks that may read it, so that `diff` evaluates them.
 *
 * Elsewhere, each task is given a list of *words*, which are keys for what it may read. This file registers the changed
 * file under each word that could mean it. For `roles/web/files/keys/ann.pub`, these are:
 *
 * - the word for its path, which a task with `src: keys/ann.pub` has;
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

/**
 * `origins.add` registers the file as a part of the change, and `spread.addWord` records that this part affects all
 * readers of a word.
 */
export function addFile(
  sides: Both<PlaySide>,
  origins: Origins,
  spread: Spread,
  { paths, name, role, kind }: ReachingFile,
): void {
  for (const path of [paths.old, paths.new])
    spread.addWord(wordOfPath(path), origins.add({ kind: 'file', name, role }));
  // Computed names are only followed to `content`, which is a file that tasks copy or render.
  if (kind !== 'content') return;
  const { project, identify } = sides.new;
  const path = paths.new || paths.old;
  // `identify` gives the path below the root of the project, so a file in the root has the one folder `.`.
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
 * The words for a file in a folder that Ansible does not search. A task can only reach `deploy/certs/a.pem` by naming a
 * folder of that path, as in `certs/{{ name }}.pem`. Such a name starts with a folder whose parent holds, at any depth,
 * the root, a playbook or an inventory, so each of those `folders` gets a word.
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
