/**
 * Starts Git from a waiting shell. Node.js copies its whole address space for each child,
 * which in a test process takes several times as long as Git runs.
 */
import { execFileSync, spawn } from 'node:child_process';
import { openSync, readFileSync, readSync, unlinkSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { once } from '../../src/base/data/memo.js';
import { runNow } from '../../src/base/platform/run-now.js';
import { nodeSystem, type System } from '../../src/base/platform/system.js';
import { temporaryFolder } from './temporary-folder.js';

export interface RelayRequest {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly input?: string | undefined;
}

export interface RelayedRun {
  readonly exitCode: number;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** The shell uses this code and the higher ones for a program that it could not start, or that a signal has ended. */
const firstShellCode = 126;
/** Git uses these two itself, for a fatal error and for wrong usage. */
const gitCodes = new Set([128, 129]);

/** The shell ends with this process, which is the only writer of its requests. */
const startShell = once(() => {
  const folder = temporaryFolder('relay');
  execFileSync('mkfifo', ['requests', 'answers'], { cwd: folder });
  const [requests = 0, answers = 0] = ['requests', 'answers'].map((name) =>
    openSync(join(folder, name), 'r+'),
  );
  const loop = 'while read -r _; do (. ./job) <stdin >stdout 2>stderr; echo $?; done';
  spawn('/bin/sh', ['-c', `${loop} <requests >answers`], { cwd: folder, stdio: 'ignore' }).unref();
  return { folder, requests, answers };
});

/** Blocks until Git ends. Undefined if it did not start or was killed, which only a direct start can explain. */
export function relayGit(
  args: readonly string[],
  { cwd, env, input = '' }: RelayRequest,
): RelayedRun | undefined {
  const variables = Object.entries(env).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${value}`,
  );
  const command = [...variables, 'git', ...args].map(quote).join(' ');
  const job = `cd -P ${quote(cwd)} || exit ${firstShellCode}; exec /usr/bin/env -i ${command}\n`;
  if (job.includes('\0')) return undefined;
  const { folder, requests, answers } = startShell();
  writeFileSync(join(folder, 'job'), job);
  writeFileSync(join(folder, 'stdin'), input);
  writeSync(requests, '\n');
  const answer = Buffer.alloc(8);
  const exitCode = Number(answer.toString('utf8', 0, readSync(answers, answer)));
  const stderr = readFileSync(join(folder, 'stderr'), 'utf8');
  const run = { exitCode, stdout: readFileSync(join(folder, 'stdout')), stderr };
  // Some file systems flush a file that is overwritten.
  for (const name of ['job', 'stdin', 'stdout', 'stderr']) unlinkSync(join(folder, name));
  return exitCode < firstShellCode || gitCodes.has(exitCode) ? run : undefined;
}

/** Makes the code under test in this process start Git in the same way. The tests of the built program cover the direct start. */
export function useRelayForGit(): void {
  const real = { ...nodeSystem };
  const changes: Partial<System> = {
    run(program, args, options = {}) {
      const { cwd = process.cwd(), env = process.env, input, ...others } = options;
      const isPlain = program === 'git' && Object.keys(others).length === 0;
      const run = isPlain ? relayGit(args, { cwd, env, input }) : undefined;
      if (run === undefined) return real.run(program, args, options);
      return Promise.resolve({ ...run, stdout: run.stdout.toString() });
    },
    machine: () => ({
      ...real.machine(),
      runNow: (program, args, options) =>
        (program === 'git' ? relayGit(args, options) : undefined) ?? runNow(program, args, options),
    }),
  };
  Object.assign(nodeSystem, changes);
}

/** `shellWord` would drop a line break at the end of a word. */
function quote(word: string): string {
  return `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
