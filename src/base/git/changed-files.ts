/** Asks Git which files differ between two revisions, and which files it ignores. */
import { join, resolve } from 'node:path';
import { fail, ok, type Result } from '../data/result.js';
import type { System } from '../platform/system.js';
import { relativePath } from '../source/relative-path.js';
import { findRepository, openRepository, type GitFailure, type Repository } from './repository.js';
import { listNamesNow } from './run-git.js';
import { workTreeOf } from './work-tree.js';

/**
 * Returns the absolute paths of files that were added, changed or removed between two commit IDs.
 * Without `to`, compares with the working tree, including files that `git add` would add. A renamed
 * file is listed under both names. The changed files of a submodule are listed too, or else its folder, if
 * the checkout lacks one of the two commits.
 */
export async function changedFiles(
  system: System,
  repository: Repository,
  from: string,
  to?: string,
): Promise<Result<readonly string[], GitFailure>> {
  const names =
    to === undefined
      ? await changedInWorkTree(system, repository, from)
      : await namesFrom(repository, [
          'diff-tree',
          '-r',
          '--name-only',
          ...diffOptions,
          from,
          to,
          '--',
        ]);
  const untracked =
    to === undefined
      ? await namesFrom(repository, ['ls-files', '-z', '--others', '--exclude-standard'])
      : [];
  if (names === undefined || untracked === undefined)
    return fail({ problem: `git cannot list the changed files in \`${repository.root}\`` });
  const paths = await enterSubmodules(system, repository, names, { from, to });
  return ok([...paths, ...untracked.map((name) => resolve(repository.root, name))]);
}

/** Lists the files that were removed from the working directory's repository since its last commit; undefined if Git cannot tell. */
export async function removedFiles(system: System): Promise<readonly string[] | undefined> {
  if (workTreeOf(system, system.cwd) === undefined) return [];
  const lookup = await findRepository(system, system.cwd);
  if (!lookup.ok) return undefined;
  const { repository } = lookup.value;
  const paths = await changedFiles(system, repository, 'HEAD');
  if (paths.ok) return paths.value.filter((path) => system.kindOf(path) === undefined);
  // Before the first commit, nothing can have been removed.
  const head = await repository.run(['rev-parse', '--verify', '--quiet', 'HEAD']);
  return !head.ok && head.error.exitCode === 1 ? [] : undefined;
}

const diffOptions = [
  '-z',
  '--no-renames',
  '--no-ext-diff',
  '--no-textconv',
  '--ignore-submodules=dirty',
];

/**
 * Lists the tracked files that differ from a commit. `git diff` would rewrite the index for files
 * whose time alone has changed, so such files are compared by their digests here.
 */
async function changedInWorkTree(
  system: System,
  repository: Repository,
  commit: string,
): Promise<readonly string[] | undefined> {
  const settings = await withoutFilters(repository);
  const fields =
    settings &&
    (await namesFrom(repository, [
      ...settings,
      'diff-index',
      '--raw',
      ...diffOptions,
      commit,
      '--',
    ]));
  if (settings === undefined || fields === undefined) return undefined;
  const names = new Set<string>();
  const doubtful: { readonly name: string; readonly id: string }[] = [];
  const hash = async (args: readonly string[], input: string): Promise<readonly string[]> => {
    const run = await repository.run([...settings, 'hash-object', ...args], { input });
    return run.ok ? run.value.stdout.split('\n') : [];
  };
  for (let index = 0; index + 1 < fields.length; index += 2) {
    const name = fields[index + 1] ?? '';
    // The same mode on both sides, and no digest for the working tree.
    const [, mode, id = ''] = /^:(100\d+|120000) \1 (\w+) 0+ M$/.exec(fields[index] ?? '') ?? [];
    const target =
      mode === '120000' ? system.machine().linkTarget(join(repository.root, name)) : undefined;
    if (target !== undefined && (await hash(['--stdin'], target))[0] === id) continue;
    names.add(name);
    if (mode?.startsWith('100') === true && !/^"|[\r\n\p{Cs}]/u.test(name))
      doubtful.push({ name, id });
  }
  const ids =
    doubtful.length === 0
      ? []
      : await hash(['--stdin-paths'], doubtful.map(({ name }) => `${name}\n`).join(''));
  for (const [index, { name, id }] of doubtful.entries()) if (ids[index] === id) names.delete(name);
  return [...names];
}

/** The absolute paths of the untracked files and folders below `folder` that Git ignores; undefined if it cannot tell. */
export function ignoredFiles(system: System, folder: string): readonly string[] | undefined {
  const args = ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory'];
  return listNamesNow(system, folder, args)?.map((name) => resolve(folder, name));
}

/**
 * Settings that prevent Git from running the filter commands in a repository's configuration;
 * undefined if Git fails, or if the name of a filter cannot be expressed in a setting.
 */
async function withoutFilters(repository: Repository): Promise<readonly string[] | undefined> {
  const allKeys = await namesFrom(repository, ['config', '-z', '--name-only', '--list']);
  const keys = allKeys?.filter((key) => key.startsWith('filter.'));
  return keys?.some((key) => key.includes('='))
    ? undefined
    : keys?.flatMap((key) => ['-c', `${key}=`]);
}

/** The submodules that are checked out. One that Git cannot list counts as a foreign clone, and as changed whole. */
export async function listSubmodules(
  system: System,
  repository: Repository,
): Promise<readonly Repository[]> {
  if (system.kindOf(join(repository.root, '.gitmodules')) === undefined) return [];
  const submodules: Repository[] = [];
  for (const entry of (await namesFrom(repository, ['ls-files', '-z', '--stage'])) ?? []) {
    if (!entry.startsWith('160000 ')) continue;
    const folder = join(repository.root, entry.slice(entry.indexOf('\t') + 1));
    const submodule = await openRepository(system, folder);
    if (submodule.ok && submodule.value.root === folder) submodules.push(submodule.value);
  }
  return submodules;
}

/** Returns the absolute paths, with the changed files of each submodule in place of its folder. */
async function enterSubmodules(
  system: System,
  repository: Repository,
  names: readonly string[],
  { from, to }: { readonly from: string; readonly to: string | undefined },
): Promise<readonly string[]> {
  const paths = new Set(names.map((name) => join(repository.root, name)));
  for (const submodule of await listSubmodules(system, repository)) {
    const hasMoved = paths.has(submodule.root);
    if (!hasMoved && to !== undefined) continue;
    const findCommit = (commit: string): Promise<string> =>
      findRecorded(repository, commit, submodule);
    const old = hasMoved ? await findCommit(from) : 'HEAD';
    const inner = await changedFiles(system, submodule, old, to && (await findCommit(to)));
    paths.delete(submodule.root);
    for (const path of inner.ok ? inner.value : [submodule.root]) paths.add(path);
  }
  return [...paths];
}

/** The commit of a submodule that `commit` records, or the empty tree if it has no submodule there; '' if Git fails. */
async function findRecorded(
  repository: Repository,
  commit: string,
  submodule: Repository,
): Promise<string> {
  const name = relativePath(repository.root, submodule.root);
  const entries = await namesFrom(repository, [
    '--literal-pathspecs',
    'ls-tree',
    '-z',
    '--full-tree',
    commit,
    '--',
    name,
  ]);
  if (entries === undefined) return '';
  const id = /^160000 commit (\w+)/.exec(entries[0] ?? '')?.[1];
  if (id !== undefined) return id;
  const empty = await submodule.run(['hash-object', '-t', 'tree', '--stdin'], { input: '' });
  return empty.ok ? empty.value.stdout.trim() : '';
}

/** The output of a command with `-z`; undefined if it fails. */
async function namesFrom(
  { run }: Repository,
  args: readonly string[],
): Promise<readonly string[] | undefined> {
  const result = await run(args);
  return result.ok ? result.value.stdout.split('\0').slice(0, -1) : undefined;
}
