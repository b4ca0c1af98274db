/**
 * Finds the files that git-crypt encrypts in commits, although the disk may have their plain text. Git is only asked
 * if a `.gitattributes` above the file names git-crypt, and then once for the whole work tree. If Git fails, as in a
 * clone that another user owns, every file below such a `.gitattributes` counts as protected.
 */
import { dirname, join } from 'node:path';
import { memo } from '../data/memo.js';
import type { System } from '../platform/system.js';
import { decodeLeniently } from '../source/decode.js';
import { isGitCryptFilter, readFilters } from './filters.js';
import { listNamesNow } from './run-git.js';

interface FolderInGit {
  readonly workTree: string;
  /** Whether the attributes of the folder, or of one above it, name git-crypt. */
  readonly mayBeProtected: boolean;
}

/** Returns a function that says whether git-crypt protects a file, or the target of a link. */
export function createGitCryptTest(system: System): (path: string) => boolean {
  const folders = new Map<string, FolderInGit | undefined>();
  const describe = (folder: string): FolderInGit | undefined =>
    memo(folders, folder, () => {
      if (system.kindOf(join(folder, '.git')) !== undefined)
        return { workTree: folder, mayBeProtected: namesGitCrypt(system, folder) };
      const outer = folder === dirname(folder) ? undefined : describe(dirname(folder));
      return outer?.mayBeProtected === false
        ? { ...outer, mayBeProtected: namesGitCrypt(system, folder) }
        : outer;
    });
  const byWorkTree = new Map<string, ReadonlySet<string> | undefined>();
  return (path) => {
    const target = system.realPath(path);
    const folder = describe(dirname(target));
    return (
      folder?.mayBeProtected === true &&
      memo(byWorkTree, folder.workTree, (root) => listProtected(system, root))?.has(target) !==
        false
    );
  };
}

function namesGitCrypt(system: System, folder: string): boolean {
  const path = join(folder, '.gitattributes');
  const read = system.kindOf(path) === 'file' ? system.readFile(path) : undefined;
  return (
    read !== undefined &&
    'bytes' in read &&
    decodeLeniently(read.bytes).includes('filter=git-crypt')
  );
}

function listProtected(system: System, workTree: string): ReadonlySet<string> | undefined {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const names = listNamesNow(system, workTree, args);
  const filters = names && readFilters(system, workTree, names);
  const encrypted = filters && [...filters].filter(([, filter]) => isGitCryptFilter(filter));
  return encrypted && new Set(encrypted.map(([name]) => join(workTree, name)));
}
