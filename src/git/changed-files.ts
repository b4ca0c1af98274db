/** Asks Git which files differ between two revisions, and which files it ignores. */
import { join, resolve } from 'node:path';
import type { System } from '../platform/system.js';
import { openRepository, runGit, type GitFailure, type Repository } from './repository.js';

/**
 * Returns the absolute paths of files that were added, changed or removed between two commit IDs.
 * Without `to`, compares with the working tree, including files that `git add` would add. A renamed
 * file is listed under both names. If a submodule's commit changed, its folder is listed.
 */
export async function changedFiles(
  system: System,
  repository: Repository,
  from: string,
  to?: string,
): Promise<readonly string[] | GitFailure> {
  const settings = to === undefined ? await withoutFilters(repository) : [];
  const options = [
    '--name-only',
    '-z',
    '--no-renames',
    '--no-ext-diff',
    '--no-textconv',
    '--ignore-submodules=dirty',
  ];
  const commits = to === undefined ? [from] : [from, to];
  const names =
    settings && (await namesFrom(repository, [...settings, 'diff', ...options, ...commits, '--']));
  if (names === undefined)
    return { problem: `git cannot list the changed files in \`${repository.root}\`` };
  const paths = names.map((name) => join(repository.root, name));
  if (to !== undefined) return paths;
  const untracked = await namesFrom(repository, [
    'ls-files',
    '-z',
    '--others',
    '--exclude-standard',
  ]);
  return [
    ...paths,
    ...(untracked ?? []).map((name) => resolve(repository.root, name)),
    ...(await changedInSubmodules(system, repository)),
  ];
}

/** Returns the absolute paths of the untracked, Git-ignored files and folders below `folder`. */
export async function ignoredFiles(system: System, folder: string): Promise<readonly string[]> {
  const listing = ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory'];
  const names = await namesFrom({ run: (args) => runGit(system, folder, args) }, listing);
  return (names ?? []).map((name) => resolve(folder, name));
}

/**
 * Settings that prevent Git from running the filter commands in a repository's configuration;
 * undefined if the name of a filter cannot be expressed in a setting.
 */
async function withoutFilters(repository: Repository): Promise<readonly string[] | undefined> {
  const keys =
    (await namesFrom(repository, ['config', '-z', '--name-only', '--get-regexp', '^filter\\.'])) ??
    [];
  return keys.some((key) => key.includes('='))
    ? undefined
    : keys.flatMap((key) => ['-c', `${key}=`]);
}

/** Uncommitted changes in the submodules that are checked out. */
async function changedInSubmodules(
  system: System,
  repository: Repository,
): Promise<readonly string[]> {
  if (system.kindOf(join(repository.root, '.gitmodules')) === undefined) return [];
  const changes: (readonly string[])[] = [];
  for (const entry of (await namesFrom(repository, ['ls-files', '-z', '--stage'])) ?? []) {
    if (!entry.startsWith('160000 ')) continue;
    const folder = join(repository.root, entry.slice(entry.indexOf('\t') + 1));
    const submodule = await openRepository(system, folder);
    if ('problem' in submodule || submodule.root !== folder) continue;
    const paths = await changedFiles(system, submodule, 'HEAD');
    changes.push('problem' in paths ? [folder] : paths);
  }
  return changes.flat();
}

/** The output of a command with `-z`; undefined if it fails. */
async function namesFrom(
  { run }: Pick<Repository, 'run'>,
  args: readonly string[],
): Promise<readonly string[] | undefined> {
  const result = await run(args);
  return 'failure' in result || result.exitCode !== 0
    ? undefined
    : result.stdout.split('\0').slice(0, -1);
}
