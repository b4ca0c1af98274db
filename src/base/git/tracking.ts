/**
 * Checks whether Git would commit a file. Git itself is asked, so that all its ignore rules apply.
 */
import { dirname, join } from 'node:path';
import { relativePath } from '../source/relative-path.js';
import type { System } from '../platform/system.js';
import { openRepository, type Repository } from './repository.js';

export type Tracking =
  | {
      /** `tracked`: the file is in the index, even if it is ignored; `untracked`: `git add` would add it. */
      readonly state: 'tracked' | 'untracked' | 'ignored';
      /** The top folder of the work tree, and the path of the file in it. */
      readonly root: string;
      readonly path: string;
    }
  /** The file is in a work tree, but git could not answer. */
  | { readonly state: 'unknown'; readonly reason: string; readonly help: string | undefined };

/** Returns the status of a file, following links; undefined if it is outside any work tree. */
export async function trackingOf(system: System, file: string): Promise<Tracking | undefined> {
  const real = system.realPath(file);
  const repository = await openRepository(system, dirname(real));
  if (!repository.ok)
    return isBelowGit(system, real)
      ? { state: 'unknown', reason: repository.error.problem, help: repository.error.help }
      : undefined;
  const { root } = repository.value;
  const path = relativePath(root, real);
  const state = await stateOf(repository.value, path);
  return state === undefined
    ? { state: 'unknown', reason: `git failed in \`${root}\``, help: undefined }
    : { root, path, state };
}

async function stateOf(
  { run }: Repository,
  path: string,
): Promise<'tracked' | 'untracked' | 'ignored' | undefined> {
  const listed = await run(['--literal-pathspecs', 'ls-files', '-z', '--', path]);
  if (!listed.ok) return undefined;
  if (listed.value.stdout !== '') return 'tracked';
  // The path is not a pattern, but `:(…)` at its start would be special.
  const ignored = await run(['check-ignore', '--quiet', '--', `./${path}`]);
  if (ignored.ok) return 'ignored';
  return ignored.error.exitCode === 1 ? 'untracked' : undefined;
}

/** The `.git` of a work tree is a folder, or a file with the path of one. */
function isBelowGit(system: System, path: string): boolean {
  for (let folder = dirname(path); ; folder = dirname(folder)) {
    if (system.kindOf(join(folder, '.git')) !== undefined) return true;
    if (folder === dirname(folder)) return false;
  }
}
