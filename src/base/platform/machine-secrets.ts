/**
 * Reads secrets without exposing them on a command line or in a temporary file: from a hidden
 * prompt, a file or pipe, or the output of a program. Failures are returned, not thrown, and never
 * contain what was read.
 */
import { closeSync, openSync, readSync, writeFileSync, writeSync } from 'node:fs';
import { attempt, writeFailureOf } from './machine-files.js';

/** The bytes of a secret, or the reason why it cannot be read, such as "it is a folder". */
export type SecretRead = { readonly bytes: Uint8Array } | { readonly reason: string };

interface SecretProgram {
  /** Absolute. */
  readonly path: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly maxSeconds: number;
  /** True to give the standard error of a failed program as the reason, unless a terminal has shown it. */
  readonly reportsErrors?: boolean;
}

export interface SecretInput {
  /** Whether standard input is a terminal. */
  isInteractive(): boolean;
  /** Asks for one line on the controlling terminal, without echo. Standard input and output may be redirected. */
  prompt(question: string): Promise<SecretRead>;
  /** Reads a file or a pipe, such as `<(pass show ansible)`, to its end. */
  readFile(path: string): SecretRead;
  /** The standard output of a program. Its standard error is shown on a terminal, but kept out of logs. */
  run(program: SecretProgram): Promise<SecretRead>;
}

export const secretInput: SecretInput = {
  isInteractive: () => process.getBuiltinModule('node:tty').isatty(0),
  prompt,
  readFile,
  run,
};

const maxBytes = 64 * 1024;
const maxBytesText = '64 KiB';

function prompt(question: string): Promise<SecretRead> {
  let terminal: number;
  try {
    terminal = openSync('/dev/tty', 'r+');
  } catch {
    return Promise.resolve({ reason: 'there is no terminal for a prompt' });
  }
  const input = new (process.getBuiltinModule('node:tty').ReadStream)(terminal);
  // Without an output, readline edits the line but echoes nothing.
  const lines = process
    .getBuiltinModule('node:readline')
    .createInterface({ input, terminal: true, historySize: 0 });
  writeSync(terminal, question);
  return new Promise((resolve) => {
    let answer: SecretRead = { reason: 'the prompt was cancelled' };
    lines.once('line', (line) => {
      // Further pasted lines arrive in the same tick. Reject them rather than silently keep only
      // the first.
      let rest = '';
      lines.on('line', (nextLine) => (rest += nextLine));
      queueMicrotask(() => {
        answer =
          rest + lines.line === ''
            ? { bytes: Buffer.from(line) }
            : { reason: 'the prompt accepts only one line' };
        lines.close();
      });
    });
    // The terminal is in raw mode, so it does not send the signal itself.
    lines.once('SIGINT', () => {
      lines.close();
      process.kill(process.pid, 'SIGINT');
    });
    lines.once('close', () => {
      attempt(() => writeSync(terminal, '\n'));
      input.destroy();
      resolve(answer);
    });
  });
}

function readFile(path: string): SecretRead {
  const bytes = new Uint8Array(maxBytes + 1);
  let length = 0;
  const failure = attempt(() => {
    const file = openSync(path, 'r');
    try {
      for (let count = -1; count !== 0 && length <= maxBytes; length += count)
        count = readSync(file, bytes, length, bytes.length - length, null);
    } finally {
      closeSync(file);
    }
  });
  if (failure !== undefined) return { reason: failure.detail };
  return length > maxBytes
    ? { reason: `it is larger than ${maxBytesText}` }
    : { bytes: bytes.subarray(0, length) };
}

function run({ path, args, env, maxSeconds, reportsErrors }: SecretProgram): Promise<SecretRead> {
  const { isatty } = process.getBuiltinModule('node:tty');
  const { spawn } = process.getBuiltinModule('node:child_process');
  const offTerminal = reportsErrors === true ? 'pipe' : 'ignore';
  const child = spawn(path, args, {
    env: { ...env },
    stdio: [isatty(0) ? 'inherit' : 'ignore', 'pipe', isatty(2) ? 'inherit' : offTerminal],
  });
  let errors = '';
  child.stderr?.on('data', (chunk: Buffer) => {
    errors = (errors + chunk.toString()).slice(-maxBytes);
    // Under Ansible, the program can read the terminal, so its question must appear there.
    if (isatty(0))
      attempt(() => {
        writeFileSync('/dev/tty', chunk, { flag: 'r+' });
      });
  });
  return new Promise((resolve) => {
    const finish = (result: SecretRead): void => {
      clearTimeout(timer);
      // A child of the program may keep the pipe open after the program is gone.
      child.stdout?.destroy();
      child.stderr?.destroy();
      child.kill('SIGKILL');
      resolve(result);
    };
    const timer = setTimeout(() => {
      finish({ reason: `it did not finish within ${maxSeconds} seconds` });
    }, maxSeconds * 1000);
    let bytes = Buffer.alloc(0);
    child.stdout?.on('data', (chunk: Buffer) => {
      bytes = Buffer.concat([bytes, chunk]);
      if (bytes.length > maxBytes) finish({ reason: `it printed more than ${maxBytesText}` });
    });
    child.on('error', (error) => {
      const { failure, detail } = writeFailureOf(error);
      finish({ reason: failure === 'missing' ? 'its interpreter does not exist' : detail });
    });
    child.on('close', (code, signal) => {
      if (signal !== null) finish({ reason: `it was terminated by ${signal}` });
      else if (code === 0) finish({ bytes });
      else finish({ reason: errors.trim() || `it exited with code ${String(code)}` });
    });
  });
}
