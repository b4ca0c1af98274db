/** Runs the program with a fault at one of its steps, which `inject-fault.cjs` counts. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { tool } from './ansible.js';

const preload = fileURLToPath(new URL('inject-fault.cjs', import.meta.url));

export type Fault = 'full' | 'SIGINT' | 'SIGKILL';

export interface Place {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
}

export interface Ending {
  /** The exit code, or the signal. */
  readonly status: number | string;
  readonly stdout: string;
  readonly stderr: string;
}

/** Without a fault, the last line of `stderr` has the number of steps. */
export async function runWithFault(
  { cwd, env }: Place,
  line: string,
  fault?: Fault,
  step?: number,
): Promise<Ending> {
  const child = spawn(process.execPath, ['--require', preload, tool, ...line.split(' ')], {
    cwd,
    env: { PATH: process.env.PATH, ...env, FAULT: fault, FAULT_STEP: String(step) },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const [stdout, stderr] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  return { status: child.signalCode ?? child.exitCode ?? 0, stdout, stderr };
}

/** At most `count` of the steps of a run without a fault, evenly spread. */
export function pickSteps({ stderr }: Ending, count: number): readonly number[] {
  const total = Number(/^steps: ([1-9]\d*)$/m.exec(stderr)?.[1]);
  if (Number.isNaN(total)) throw new Error(`the run has written nothing: ${stderr}`);
  const length = Math.min(count, total);
  return Array.from({ length }, (_, index) => Math.ceil(((index + 0.5) * total) / length));
}
