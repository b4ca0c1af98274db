/**
 * The one place that starts Git. The repository may be untrusted, so Git runs none of its hooks or
 * monitors, contacts no remote, writes no index, and asks no question.
 */
import { memo } from '../data/memo.js';
import { fail, ok, type Result } from '../data/result.js';
import type { FinishedRun } from '../platform/run-now.js';
import { overlay, type RunOptions, type System } from '../platform/system.js';

export type GitOptions = Pick<RunOptions, 'input'>;

interface GitOutput {
  readonly stdout: string;
}

export interface FailedRun {
  /** Undefined if Git could not be started. */
  readonly exitCode: number | undefined;
  /** Git's standard error, or why it could not be started. */
  readonly detail: string;
}

export type GitRun = Result<GitOutput, FailedRun>;

const settings = [
  'core.quotePath=false',
  'core.fsmonitor=false',
  'core.hooksPath=/dev/null',
  // `git diff` rewrites the index in spite of `GIT_OPTIONAL_LOCKS`.
  'diff.autoRefreshIndex=false',
].flatMap((setting) => ['-c', setting]);

const variables = {
  LC_ALL: 'C',
  GIT_TERMINAL_PROMPT: '0',
  GIT_OPTIONAL_LOCKS: '0',
  GIT_NO_LAZY_FETCH: '1',
  // Older versions lack `GIT_NO_LAZY_FETCH`. With no protocol allowed, their fetch fails.
  GIT_ALLOW_PROTOCOL: '',
  // Git sets these in hooks. They would point it at another repository than the folder's.
  GIT_DIR: undefined,
  GIT_WORK_TREE: undefined,
  GIT_INDEX_FILE: undefined,
  GIT_PREFIX: undefined,
  GIT_COMMON_DIR: undefined,
  GIT_NAMESPACE: undefined,
  GIT_OBJECT_DIRECTORY: undefined,
  GIT_ALTERNATE_OBJECT_DIRECTORIES: undefined,
};

const answers = Symbol('answers of Git');

type Remembering = System & { readonly [answers]?: Map<string, unknown> };

/**
 * Returns a system on which Git is started once for each question, however many environments and sides ask it. It is
 * only for a command that ends soon, and that does not ask again after it has changed a repository.
 */
export function rememberingGit(system: System): System {
  const changes: Partial<Remembering> = { [answers]: new Map() };
  return overlay(system, changes);
}

/** `question` starts with the name of the calling function, so that equal questions have the same type of answer. */
function remember<Answer>(system: Remembering, question: unknown[], ask: () => Answer): Answer {
  const cache = system[answers];
  return cache ? (memo(cache, JSON.stringify(question), ask) as Answer) : ask();
}

/** Runs Git in a folder. Any exit code other than 0 is a failure. */
export async function runGit(
  system: System,
  folder: string,
  args: readonly string[],
  options: GitOptions = {},
): Promise<GitRun> {
  const env = { ...system.env, ...variables };
  const run = await remember(system, ['runGit', folder, args, options], () =>
    system.run('git', [...settings, ...args], { cwd: folder, env, ...options }),
  );
  if (!('exitCode' in run)) return fail({ exitCode: undefined, detail: run.detail });
  const { exitCode, stderr } = run;
  return exitCode === 0 ? ok(run) : fail({ exitCode, detail: stderr });
}

/** Blocks until Git ends. After a failure, the output is empty or only a part. */
export function runGitNow(
  system: System,
  folder: string,
  args: readonly string[],
  input?: string,
): FinishedRun {
  const options = { cwd: folder, env: { ...system.env, ...variables }, input };
  const run = remember(system, ['runGitNow', folder, args, input], () =>
    system.machine().runNow?.('git', [...settings, ...args], options),
  );
  return run ?? { exitCode: null, stdout: new Uint8Array() };
}

/** The whole output of a run. Undefined if Git has failed, which never means "no" or "none". */
export function answerOf({ exitCode, stdout }: FinishedRun): string | undefined {
  return exitCode === 0 ? Buffer.from(stdout).toString() : undefined;
}

/** The names that a command with `-z` prints; undefined if it fails. */
export function listNamesNow(
  system: System,
  folder: string,
  args: readonly string[],
  input?: string,
): readonly string[] | undefined {
  return answerOf(runGitNow(system, folder, args, input))
    ?.split('\0')
    .slice(0, -1);
}
