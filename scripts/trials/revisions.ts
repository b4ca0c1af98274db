/** Prepares the two revisions of a review in a temporary clone. The user's clone is only read. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Mode } from './modes.js';

/** The folder of the temporary clone, and the environment of the programs that run in it. */
export interface Workplace {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

/** Replaces the temporary clone. Without a template, Git gives it no hooks. */
export function cloneShared(source: string, clone: Workplace): void {
  const nested = join(source, 'repo');
  const isNested = !existsSync(join(source, '.git')) && existsSync(nested);
  rmSync(clone.cwd, { recursive: true, force: true });
  mkdirSync(clone.cwd);
  git(clone, [
    'clone',
    '--shared',
    '--no-checkout',
    '--template=',
    isNested ? nested : source,
    '.',
  ]);
}

/** Checks out the new side of the review, and returns the old and the new revision. */
export function checkOutSides(mode: Mode, commit: string, clone: Workplace): readonly string[] {
  const parent = `${commit}~1`;
  git(clone, ['checkout', '--quiet', '--detach', mode === 'fixes' ? parent : commit]);
  if (mode === 'fixes') return [commit, parent];
  return [mode === 'quiet' ? commitWithoutTasks(clone) : parent, commit];
}

/**
 * Makes a commit in which the files of tasks, handlers and templates are empty. Deleting them would
 * make roles missing, and the gate does not count findings in what the old side could not read.
 */
function commitWithoutTasks(clone: Workplace): string {
  const emptyFile = git(clone, ['hash-object', '-w', '--stdin']);
  const patterns = ['**/tasks/**', '**/handlers/**', '**/templates/**', '**/*.j2'];
  const entries = git(clone, ['ls-files', '--stage', ...patterns.map((glob) => `:(glob)${glob}`)]);
  const emptied = entries.replace(/^(100\d{3}) \w+/gm, `$1 ${emptyFile}`);
  git(clone, ['update-index', '--index-info'], emptied);
  const tree = git(clone, ['write-tree']);
  git(clone, ['reset', '--quiet']);
  const author = ['-c', 'user.name=trials', '-c', 'user.email=trials@example.org'];
  return git(clone, [...author, 'commit-tree', '-m', 'Empty the tasks and templates', tree]);
}

function git(clone: Workplace, args: readonly string[], input = ''): string {
  const options = { ...clone, input, stdio: 'pipe', maxBuffer: 2 ** 30 } as const;
  return execFileSync('git', args, options).toString().trim();
}
