/**
 * Checks whether Git would commit a file. Git itself is asked, so that all its ignore rules apply.
 */
import { dirname, join } from 'node:path';
import { relativePath } from '../source/relative-path.js';
import type { ProgramRun, System } from '../platform/system.js';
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
  if ('problem' in repository)
    return isBelowGit(system, real)
      ? { state: 'unknown', reason: repository.problem, help: repository.help }
      : undefined;
  const { root } = repository;
  const path = relativePath(root, real);
  const state = await stateOf(repository, path);
  return state === undefined
    ? { state: 'unknown', reason: `git failed in \`${root}\``, help: undefined }
    : { root, path, state };
}

async function stateOf(
  { run }: Repository,
  path: string,
): Promise<'tracked' | 'untracked' | 'ignored' | undefined> {
  const listed = await run(['--literal-pathspecs', 'ls-files', '-z', '--', path]);
  if ('failure' in listed || listed.exitCode !== 0) return undefined;
  if (listed.stdout !== '') return 'tracked';
  // The path is not a pattern, but `:(…)` at its start would be special.
  const ignored = exitCodeOf(await run(['check-ignore', '--quiet', '--', `./${path}`]));
  if (ignored === undefined || ignored > 1) return undefined;
  return ignored === 0 ? 'ignored' : 'untracked';
}

function exitCodeOf(run: ProgramRun): number | undefined {
  return 'failure' in run ? undefined : run.exitCode;
}

/** The `.git` of a work tree is a folder, or a file with the path of one. */
function isBelowGit(system: System, path: string): boolean {
  for (let folder = dirname(path); ; folder = dirname(folder)) {
    if (system.kindOf(join(folder, '.git')) !== undefined) return true;
    if (folder === dirname(folder)) return false;
  }
}
