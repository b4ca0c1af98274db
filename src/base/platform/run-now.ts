/** Runs a program and blocks until it ends, for a caller that cannot wait for a promise. */

export interface RunNowOptions {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly input?: string | undefined;
}

/** Returns all that the program wrote to standard output, whatever its exit code. */
export function runNow(
  program: string,
  args: readonly string[],
  { cwd, env, input = '' }: RunNowOptions,
): Uint8Array {
  const { spawnSync } = process.getBuiltinModule('node:child_process');
  const run = spawnSync(program, args, {
    cwd,
    env,
    input,
    stdio: ['pipe', 'pipe', 'ignore'],
    maxBuffer: Infinity,
  });
  // A program that could not be started has no output at all.
  return run.pid > 0 ? run.stdout : new Uint8Array();
}
