/** Finds the variables files of a project that set a variable, whether or not anything reads them. */
import { basename, join } from 'node:path';
import type { Span } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import { varsKinds } from '../vars-files/vars-folder.js';
import type { Project } from './model.js';
import { outlineProject } from './project-walk.js';
import { isTemplateFile } from './reads.js';

/** Skips roles, and the files of other hosts, of which there may be thousands. */
export function findFileSetters(
  { files, root }: Project,
  name: string,
  host: string,
): readonly Span[] {
  const { system } = files;
  const { files: walked, varsParents } = outlineProject(files.all, root);
  const inVarsFolders = varsParents
    .flatMap((folder) => varsKinds.map((kind) => join(folder, kind)))
    .filter((folder) => system.kindOf(folder) === 'folder' && files.admits(folder))
    .flatMap((folder) =>
      files
        .listFiles(folder)
        .filter((path) => basename(folder) === 'group_vars' || path.startsWith(join(folder, host))),
    );
  const setsName = (text: string): boolean =>
    text.startsWith(`${name}:`) || text.includes(`\n${name}:`);
  return [
    ...inVarsFolders,
    ...walked.filter((path) => /\.ya?ml$/.test(path) && !isTemplateFile(path)),
  ].flatMap((path) => {
    const root = files.readIf(path, setsName) && files.parseIf(path).root;
    return (root?.kind === 'map' ? findEntry(root, name) : undefined) ?? [];
  });
}
