/**
 * The only module that writes to standard output and standard error. Writes are synchronous, even
 * to a full pipe, so the process can exit immediately. A closed pipe (EPIPE) is not an error, but a
 * full disk is. Node's own streams are avoided because they lose pending data when a process exits.
 * Control characters never reach a terminal, except for colours.
 */
import { fstatSync, writeSync } from 'node:fs';
import { escapeForTerminal, escapeLines } from '../../base/text/terminal.js';

/** The result of a write: success, a closed pipe, or the reason for the failure. */
type WriteResult = 'written' | 'closed' | { readonly failure: string };

/**
 * A piece of output. A buffer is written before the next piece is requested, so it can be reused.
 */
type OutputPiece = string | Uint8Array;

/** The output and exit code of a command (see `docs/commands.md`). */
export interface CommandResult {
  readonly exitCode: 0 | 1 | 2 | 70;
  /** A string, or a sequence of pieces for large output. */
  readonly stdout: string | Iterable<OutputPiece>;
  readonly stderr: string;
  /** True if `stdout` may contain colours added by this program. */
  readonly isColoured?: boolean;
  /** True if `stdout` must not be wrapped, since it has a layout of its own or is the content of a file. */
  readonly isLaidOut?: boolean;
  /** The exit code if writing to standard output fails; default 1. */
  readonly exitCodeOnWriteError?: 2;
  /** Called once after writing. `isComplete` is true if all of `stdout` was written. */
  readonly onDelivered?: (isComplete: boolean) => void;
}

/** The result of a command whose output is a single string. */
export interface TextResult extends CommandResult {
  readonly stdout: string;
}

const stdout = 1;
const stderr = 2;

/** Strings are batched up to this many bytes, to avoid a system call for each small one. */
const batchBytes = 256 * 1024;
/** The maximum UTF-8 size of one UTF-16 code unit. */
const maxBytesPerUnit = 3;

/**
 * Prints a command's result and returns its exit code, or a failure code if the output could not be
 * written.
 */
export function deliver(result: CommandResult): CommandResult['exitCode'] {
  const pieces = typeof result.stdout === 'string' ? [result.stdout] : result.stdout;
  const outcome = writeOut(
    isTerminal('stdout') ? forTerminal(pieces, result.isColoured === true) : pieces,
  );
  result.onDelivered?.(outcome === 'written');
  writeErr(escapeLines(result.stderr, true));
  if (outcome === 'written' || outcome === 'closed') return result.exitCode;
  writeErr(`inventory-script: the output cannot be written: ${outcome.failure}\n`);
  return result.exitCodeOnWriteError ?? (result.exitCode === 0 ? 1 : result.exitCode);
}

/** Escapes the control characters in each piece. */
function* forTerminal(pieces: Iterable<OutputPiece>, keepsColours: boolean): Generator<string> {
  const decoder = new TextDecoder();
  for (const piece of pieces) {
    const text = typeof piece === 'string' ? piece : decoder.decode(piece, { stream: true });
    yield escapeForTerminal(text, keepsColours);
  }
  yield escapeForTerminal(decoder.decode(), keepsColours);
}

/** Writes all pieces to standard output, in order. Short strings are collected in a batch, and all else is written directly. */
function writeOut(pieces: Iterable<OutputPiece>): WriteResult {
  const batch = Buffer.allocUnsafe(batchBytes);
  let used = 0;
  const flush = (): WriteResult => {
    const result = writeBytes(stdout, batch.subarray(0, used));
    used = 0;
    return result;
  };
  for (const piece of pieces) {
    const isText = typeof piece === 'string';
    const maxBytes = isText ? piece.length * maxBytesPerUnit : Infinity;
    if (used + maxBytes > batchBytes) {
      const flushed = flush();
      if (flushed !== 'written') return flushed;
    }
    if (isText && maxBytes <= batchBytes) {
      used += batch.write(piece, used);
      continue;
    }
    const result = isText ? writeAll(stdout, piece) : writeBytes(stdout, piece);
    if (result !== 'written') return result;
  }
  return flush();
}

/** Writes to standard error. Failures are ignored, because there is nowhere to report them. */
export function writeErr(text: string): void {
  writeAll(stderr, text);
}

/** Whether the stream is connected to a terminal. */
export function isTerminal(stream: 'stdout' | 'stderr'): boolean {
  return isTty(stream === 'stdout' ? stdout : stderr);
}

/** The width of a stream's terminal in columns; undefined if it is not a terminal. */
export function terminalWidth(stream: 'stdout' | 'stderr'): number | undefined {
  if (!isTerminal(stream)) return undefined;
  const { columns } = process[stream];
  return columns > 0 ? columns : undefined;
}

/** Whether a descriptor is a terminal. `node:tty` is loaded only for a device, because it also loads Node's streams. */
function isTty(descriptor: number): boolean {
  return isDevice(descriptor) && process.getBuiltinModule('node:tty').isatty(descriptor);
}

function isDevice(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isCharacterDevice();
  } catch {
    return false;
  }
}

function writeAll(descriptor: number, text: string): WriteResult {
  return text === '' ? 'written' : writeBytes(descriptor, Buffer.from(text, 'utf8'));
}

/** Writes all the bytes. While a pipe is full, it tries again after pauses that grow from 1 to 32 ms. */
function writeBytes(descriptor: number, bytes: Uint8Array): WriteResult {
  for (let offset = 0, retries = 0; offset < bytes.length;) {
    if (retries > 0) sleep(Math.min(2 ** (retries - 1), 32));
    try {
      offset += writeSync(descriptor, bytes, offset);
      retries = 0;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      if (code === 'EPIPE') return 'closed';
      if (code !== 'EAGAIN') return { failure: reasons.get(code) ?? message };
      retries++;
    }
  }
  return 'written';
}

const reasons = new Map<string | undefined, string>([
  ['ENOSPC', 'no space left on device'],
  ['EDQUOT', 'disk quota exceeded'],
  ['EFBIG', 'file too large'],
  ['EIO', 'input/output error'],
]);

/** Blocks without using the CPU. A synchronous writer has no other way to wait for a full pipe. */
function sleep(milliseconds: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
}
