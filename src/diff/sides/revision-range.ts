/** Resolves revisions such as `main...HEAD` to commits, and to the files that differ between them. */
import { resolve } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { changedFiles } from '../../base/git/changed-files.js';
import {
  findRepository,
  mergeBase,
  resolveRevision,
  type Commit,
  type GitFailure,
  type Repository,
} from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { fileWord } from '../../base/text/shell-word.js';
import { isExistingPath, comparisonOf, type DiffOperand } from './operands.js';

interface RevisionRange {
  readonly repository: Repository;
  readonly old: Commit;
  /** Undefined for the working tree. */
  readonly new: Commit | undefined;
  /** Absolute paths. */
  readonly changed: readonly string[];
}

/**
 * Resolves at most two `revisions` in the repository that contains all `paths`, which are relative
 * to the working directory. Without revisions, compares HEAD with the working tree.
 */
export async function resolveRange(
  system: System,
  paths: readonly string[],
  revisions: readonly string[],
): Promise<Result<RevisionRange, GitFailure>> {
  const lookup = await findRepository(system, resolve(system.cwd, paths[0] ?? '.'));
  if (!lookup.ok) return fail(withPathHelp(system, lookup.error, revisions));
  return await resolveRangeIn(system, lookup.value.repository, paths, revisions);
}

/** Resolves at most two `revisions` in this repository, and checks that it contains all `paths`. */
export async function resolveRangeIn(
  system: System,
  repository: Repository,
  paths: readonly string[],
  revisions: readonly string[],
): Promise<Result<RevisionRange, GitFailure>> {
  const comparison = comparisonOf(system, revisions, true);
  const operands = [comparison.old, comparison.new];
  const outside = paths.find(
    (path) => !isWithin(repository.root, system.realPath(resolve(system.cwd, path))),
  );
  if (outside !== undefined)
    return fail({ problem: `\`${outside}\` is outside the repository \`${repository.root}\`` });
  if (revisions.length > 2)
    return fail({ problem: `expected at most two revisions, got ${revisions.join(', ')}` });
  if (operands.some((operand) => operand.kind === 'revision' && operand.path !== undefined))
    return fail({ problem: 'REVISION:PATH only works for a single inventory' });
  const commits = await commitsOf(repository, operands, comparison.fromMergeBase);
  if (!commits.ok) {
    // `unknown` is the word that names no revision. It may have been meant as a path.
    const { unknown, help = 'to choose a file or folder, use -i PATH' } = commits.error;
    if (unknown === undefined) return commits;
    return fail({ ...commits.error, help: pathHelp(system, unknown) ?? help });
  }
  const [old, newCommit] = commits.value;
  if (old === undefined) throw new Error('the old side of a range is not a revision');
  const changed = await changedFiles(system, repository, old.id, newCommit?.id);
  return changed.ok ? ok({ repository, old, new: newCommit, changed: changed.value }) : changed;
}

/** The problem and its help on one line. */
export function failureText({ problem, help }: GitFailure): string {
  return (help === undefined ? problem : `${problem}; ${help}`).replaceAll('`', '');
}

/**
 * Resolves each operand to its commit, or to undefined if it is no revision. With `fromMergeBase`, as for `A...B`, the
 * merge base takes the place of the first commit.
 */
export async function commitsOf(
  repository: Repository,
  operands: readonly DiffOperand[],
  fromMergeBase: boolean,
): Promise<Result<readonly (Commit | undefined)[], GitFailure>> {
  const commits: (Commit | undefined)[] = [];
  for (const operand of operands) {
    const commit =
      operand.kind === 'revision' ? await resolveRevision(repository, operand.revision) : undefined;
    if (commit?.ok === false) return commit;
    commits.push(commit?.value);
  }
  const [oldCommit, newCommit] = commits;
  if (!fromMergeBase || oldCommit === undefined || newCommit === undefined) return ok(commits);
  const base = await mergeBase(repository, oldCommit, newCommit);
  return base.ok ? ok([base.value, newCommit]) : base;
}

/** Adds help to a failure to find the repository, if the first of the `revisions` was probably meant as a path. */
export function withPathHelp(
  system: System,
  failure: GitFailure,
  revisions: readonly string[],
): GitFailure {
  return { ...failure, help: pathHelp(system, revisions[0]) ?? failure.help };
}

/** Suggests `-i` if an argument that should be a revision is an existing path. */
function pathHelp(system: System, argument = ''): string | undefined {
  return isExistingPath(system, argument)
    ? `for the file or folder, use -i ${fileWord(argument)}`
    : undefined;
}
