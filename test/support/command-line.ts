/** Runs the command line inside the test process. */
import { join } from 'node:path';
import { runProgram } from '../../src/cli/program.js';
import type { System } from '../../src/base/platform/system.js';

export interface CommandOutput {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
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
  const pieces: Iterable<string | Uint8Array> = typeof stdout === 'string' ? [stdout] : stdout;
  const text = Buffer.concat(Array.from(pieces, (piece) => Buffer.from(piece))).toString('utf8');
  delivered?.(true);
  return { exitCode, stdout: text, stderr };
}
