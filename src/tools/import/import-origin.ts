/** The inputs of an import: the files that Ansible read, and the folders that could add or hide files. */
import { dirname, resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';

export interface ImportOrigin {
  /**
   * Absolute paths of the input files, and of the source and variables folders that contain them.
   */
  readonly files: readonly string[];
  readonly folders?: readonly string[];
  /** True if the result contains plaintext from an encrypted file. */
  readonly isDecrypted?: boolean;
}

/** The files that Ansible is known to have read. */
interface FilesRead {
  readonly read: readonly string[];
  readonly varsFiles: readonly string[];
  /** The folders that have `group_vars` and `host_vars`. */
  readonly varsFolders: readonly string[];
}

export function originOfImport(
  system: System,
  { sources, json }: { readonly sources: readonly string[]; readonly json?: string | undefined },
  { read, varsFiles, varsFolders }: FilesRead,
): ImportOrigin {
  return {
    files: [...read, ...varsFiles, ...(json === undefined ? [] : [resolve(system.cwd, json)])],
    folders: [
      ...foldersOf(varsFiles, varsFolders),
      ...foldersOf(read, parentsOfFolders(system, sources)),
    ],
  };
}

/** Returns the folders on the way from a root down to each file, excluding the root itself. */
function foldersOf(files: readonly string[], roots: readonly string[]): readonly string[] {
  const folders = new Set<string>();
  for (const root of roots)
    for (const file of files)
      for (
        let folder = dirname(file);
        folder.startsWith(root === '/' ? root : `${root}/`) && folder !== root;
        folder = dirname(folder)
      )
        folders.add(folder);
  return [...folders];
}

/**
 * Returns the parent of each source that is a folder, so that the folder itself counts as an input.
 */
function parentsOfFolders(system: System, sources: readonly string[]): readonly string[] {
  return sources
    .map((source) => resolve(system.cwd, source))
    .filter((path) => system.kindOf(path) === 'folder')
    .map((path) => dirname(path));
}
