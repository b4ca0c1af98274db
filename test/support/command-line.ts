/** Runs the command line inside the test process. */
import { join } from 'node:path';
import { runProgram } from '../../src/cli/program.js';
import type { System } from '../../src/base/platform/system.js';

export interface CommandOutput {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Throws if a command crashed or was killed, because its output would pass any test that something is absent. */
export function rejectCrash(args: readonly string[], code: number | string, stderr: string): void {
  if (code !== 0 && code !== 1 && code !== 2)
    throw new Error(`\`${args.join(' ')}\` did not answer, but ended with ${code}:\n${stderr}`);
}

/** Runs a command line as if the program were at `executable`, by default in the system's working directory. */
export async function runCommandLine(
  system: System,
  args: readonly string[],
  executable = join(system.cwd, 'inventory-script'),
): Promise<CommandOutput> {
  const {
    exitCode,
    stdout,
    stderr,
    onDelivered: delivered,
  } = await runProgram(system, args, executable);
  rejectCrash(args, exitCode, stderr);
  const pieces: Iterable<string | Uint8Array> = typeof stdout === 'string' ? [stdout] : stdout;
  const text = Buffer.concat(Array.from(pieces, (piece) => Buffer.from(piece))).toString('utf8');
  delivered?.(true);
  return { exitCode, stdout: text, stderr };
}
