/**
 * Finds the files that git-crypt encrypts in commits, although the disk may have their plain text. Git is only asked
 * if a `.gitattributes` above the file names git-crypt, and then once for the whole work tree.
 */
import { dirname, join } from 'node:path';
import { memo } from '../data/memo.js';
import type { System } from '../platform/system.js';
import { decodeLeniently } from '../source/decode.js';
import { runGitNow } from './run-git.js';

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
  const byWorkTree = new Map<string, ReadonlySet<string>>();
  return (path) => {
    const target = system.realPath(path);
    const folder = describe(dirname(target));
    return (
      folder?.mayBeProtected === true &&
      memo(byWorkTree, folder.workTree, (root) => listProtected(system, root)).has(target)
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

/** The filter of a named key is `git-crypt-NAME`. */
function listProtected(system: System, workTree: string): ReadonlySet<string> {
  const ask = (args: readonly string[], input?: string): string =>
    Buffer.from(runGitNow(system, workTree, args, input)).toString();
  const names = ask(['ls-files', '-z', '--cached', '--others', '--exclude-standard']);
  const filters = ask(['check-attr', '-z', '--stdin', 'filter'], names);
  return new Set(
    [...filters.matchAll(/([^\0]+)\0filter\0([^\0]*)\0/gy)].flatMap(([, name = '', filter = '']) =>
      filter.startsWith('git-crypt') ? join(workTree, name) : [],
    ),
  );
}
