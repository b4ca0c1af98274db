/** Finds the variables files of a project that set a variable, whether or not anything reads them. */
import { basename, join } from 'node:path';
import { walkFolders } from '../../base/platform/walk-folders.js';
import type { Span } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import { varsKinds } from '../vars-files/vars-folder.js';
import type { Project } from './model.js';
import { maxEntries } from './project-files.js';

/** Skips roles, and the files of other hosts, of which there may be thousands. */
export function findFileSetters(
  { files, root }: Project,
  name: string,
  host: string,
): readonly Span[] {
  const { system } = files;
  const folders = [root];
  const skipsFolder = (folder: string): boolean => {
    const isSkipped = /^(?:roles|ansible_collections|molecule|templates|files)$/.test(
      basename(folder),
    );
    if (!isSkipped) folders.push(folder);
    return isSkipped;
  };
  const walked = walkFolders(system, [root], { maxEntries, skipsFolder }).files;
  const inVarsFolders = folders
    .flatMap((folder) => varsKinds.map((kind) => join(folder, kind)))
    .filter((folder) => system.kindOf(folder) === 'folder' && files.admits(folder))
    .flatMap((folder) =>
      files
        .listFiles(folder)
        .filter((path) => basename(folder) === 'group_vars' || path.startsWith(join(folder, host))),
    );
  const setsName = (text: string): boolean =>
    text.startsWith(`${name}:`) || text.includes(`\n${name}:`);
  return [...inVarsFolders, ...walked.filter((path) => /\.ya?ml$/.test(path))].flatMap((path) => {
    const root = files.readIf(path, setsName) && files.parseIf(path).root;
    return (root?.kind === 'map' ? findEntry(root, name) : undefined) ?? [];
  });
}
