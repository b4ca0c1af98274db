/** Runs a program and blocks until it ends, for a caller that cannot wait for a promise. */

export interface RunNowOptions {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly input?: string | undefined;
}

export interface FinishedRun {
  /** Null if the program could not be started, or was ended by a signal. */
  readonly exitCode: number | null;
  readonly stdout: Uint8Array;
}

export function runNow(
  program: string,
  args: readonly string[],
  { cwd, env, input = '' }: RunNowOptions,
): FinishedRun {
  const { spawnSync } = process.getBuiltinModule('node:child_process');
  const run = spawnSync(program, args, {
    cwd,
    env,
    input,
    stdio: ['pipe', 'pipe', 'ignore'],
    maxBuffer: Infinity,
  });
  // A program that could not be started has no output at all.
  return { exitCode: run.status, stdout: run.pid > 0 ? run.stdout : new Uint8Array() };
}
