/**
 * Finds the Git repository of a folder, and the commits that revisions refer to. Runs the git program through the
 * `System`. Failures are returned as a message with help. Revisions are not trusted: they can never become options.
 */
import { dirname, join, sep } from 'node:path';
import { fail, ok, type Result } from '../data/result.js';
import { relativePath } from '../source/relative-path.js';
import type { System } from '../platform/system.js';
import { nearest, didYouMean } from '../text/suggest.js';
import { runGit, type FailedRun, type GitOptions, type GitRun } from './run-git.js';

/** The reason why a Git operation failed, as a message for users. */
export interface GitFailure {
  readonly problem: string;
  readonly help?: string | undefined;
  /** The unknown revision, if that is the reason. */
  readonly unknown?: string | undefined;
}

export interface Repository {
  /** The top folder of its work tree, with links resolved. */
  readonly root: string;
  /** Runs git in that folder. */
  readonly run: (args: readonly string[], options?: GitOptions) => Promise<GitRun>;
}

export interface Commit {
  /** The revision as the user wrote it. */
  readonly revision: string;
  readonly id: string;
}

/** A repository, and a path relative to its root. */
interface PathInRepository {
  readonly repository: Repository;
  readonly path: string;
}

/**
 * Finds the repository that contains a path, which need not exist. Returns the repository, and the
 * path relative to the repository root. A link is followed only if the link itself is outside any
 * repository.
 */
export async function findRepository(
  system: System,
  path: string,
): Promise<Result<PathInRepository, GitFailure>> {
  const result = await findEnclosing(system, path);
  if (result.ok) return result;
  const real = system.realPath(path);
  const realResult = real === path ? result : await findEnclosing(system, real);
  return realResult.ok ? realResult : result;
}

async function findEnclosing(
  system: System,
  path: string,
): Promise<Result<PathInRepository, GitFailure>> {
  let folder = path;
  while (system.kindOf(folder) !== 'folder' && folder !== dirname(folder)) folder = dirname(folder);
  const opened = await openRepository(system, folder);
  if (!opened.ok) return opened;
  const repository = opened.value;
  return ok({
    repository,
    path: relativePath(repository.root, join(system.realPath(folder), relativePath(folder, path))),
  });
}

/** The repository whose work tree contains `folder`. */
export async function openRepository(
  system: System,
  folder: string,
): Promise<Result<Repository, GitFailure>> {
  const result = await runGit(system, folder, ['rev-parse', '--show-toplevel']);
  if (!result.ok) return fail(explainNoRepository(folder, result.error));
  const root = result.value.stdout.replace(/\n$/, '').replaceAll('/', sep);
  return ok({ root, run: (args, options) => runGit(system, root, args, options) });
}

/** The commit that `revision` refers to. */
export async function resolveRevision(
  repository: Repository,
  revision: string,
): Promise<Result<Commit, GitFailure>> {
  // The search text in `:/text` runs to the end of the argument, so `^{commit}` cannot follow it.
  const name = revision.startsWith(':') ? await objectOf(repository, revision) : revision;
  const id = isOption(name) ? '' : await objectOf(repository, `${name}^{commit}`);
  return id === ''
    ? fail(await explainUnknownRevision(repository, revision))
    : ok({ revision, id });
}

/** The ID of the named object, or '' if it does not exist. */
async function objectOf(repository: Repository, name: string): Promise<string> {
  const result = await repository.run(['rev-parse', '--verify', '--quiet', name]);
  const id = result.ok ? result.value.stdout.trim() : '';
  return /^[0-9a-f]{40,64}$/.test(id) ? id : '';
}

/** The best common ancestor of two revisions. */
export async function mergeBase(
  repository: Repository,
  left: Commit,
  right: Commit,
): Promise<Result<Commit, GitFailure>> {
  const result = await repository.run(['merge-base', left.id, right.id]);
  if (!result.ok)
    return fail({
      problem: `\`${left.revision}\` and \`${right.revision}\` have no common ancestor`,
      help: 'fetch more of the history, or pass the two revisions as separate arguments',
    });
  return ok({
    revision: `${left.revision}...${right.revision}`,
    id: result.value.stdout.split('\n', 1)[0] ?? '',
  });
}

export async function isShallow(repository: Repository): Promise<boolean> {
  const result = await repository.run(['rev-parse', '--is-shallow-repository']);
  return result.ok && result.value.stdout.trim() === 'true';
}

function isOption(revision: string): boolean {
  return revision === '' || revision.startsWith('-') || revision.includes('\0');
}

/** Uses git's own message unless ours is more helpful. */
function explainNoRepository(folder: string, { exitCode, detail: message }: FailedRun): GitFailure {
  if (exitCode === undefined)
    return {
      problem: `cannot run git: ${message}`,
      help: 'install git, or compare two files or folders: `diff OLD NEW`',
    };
  if (message.includes('not a git repository'))
    return {
      problem: `\`${folder}\` is not in a git repository`,
      help: 'compare two files or folders: `diff OLD NEW`',
    };
  if (message.includes('must be run in a work tree'))
    return {
      problem: `\`${folder}\` is in a bare repository or in a \`.git\` folder`,
      help: 'run the command in a work tree; `git worktree add` creates one',
    };
  const help = message.includes('dubious ownership')
    ? 'the repository belongs to another user; to trust it, run `git config --global --add safe.directory FOLDER`'
    : undefined;
  return {
    problem: `git failed in \`${folder}\`: ${(message.split('\n')[0] ?? '').replace(/^fatal: /, '')}`,
    help,
  };
}

async function explainUnknownRevision(
  repository: Repository,
  revision: string,
): Promise<GitFailure> {
  if (isOption(revision))
    return {
      problem: `invalid revision ${JSON.stringify(revision)}: a revision cannot be empty or start with a dash`,
    };
  const lines = async (args: readonly string[]): Promise<string[]> => {
    const result = await repository.run(args);
    return result.ok ? result.value.stdout.split('\n').filter((line) => line !== '') : [];
  };
  if (
    /^(?:HEAD|@)(?![\w/])/.test(revision) &&
    (await lines(['rev-parse', '--verify', '--quiet', 'HEAD'])).length === 0
  ) {
    return {
      problem: `the repository \`${repository.root}\` has no commit yet`,
      help: 'create a commit first, or compare two files or folders: `diff OLD NEW`',
    };
  }
  const problem = `unknown revision \`${revision}\` in \`${repository.root}\``;
  if (await isShallow(repository))
    return {
      unknown: revision,
      problem,
      help: 'the repository is a shallow clone; fetch the commit first, for example with `git fetch --unshallow`',
    };
  const near = nearest(revision, await lines(['for-each-ref', '--format=%(refname:short)']));
  return {
    unknown: revision,
    problem,
    help: near === undefined ? undefined : didYouMean(near),
  };
}
