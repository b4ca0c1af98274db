/**
 * Represents paths that are not valid UTF-8 as strings. Each invalid byte becomes the lone
 * surrogate U+DC00 + byte, as in Python's `surrogateescape` and therefore in Ansible. Node's own
 * decoding loses these bytes, so every path that is passed to Node must go through this module.
 */
import { readFileSync, readlinkSync } from 'node:fs';
import { relative } from 'node:path';

/** The character that Node substitutes for invalid bytes. */
export const replacementCharacter = '\ufffd';

/** Matches valid UTF-8 or a single invalid byte, in a string with one character per byte. */
const sequence =
  /[^\x80-\xff]+|[\xc2-\xdf][\x80-\xbf]|\xe0[\xa0-\xbf][\x80-\xbf]|[\xe1-\xec\xee\xef][\x80-\xbf]{2}|\xed[\x80-\x9f][\x80-\xbf]|\xf0[\x90-\xbf][\x80-\xbf]{2}|[\xf1-\xf3][\x80-\xbf]{3}|\xf4[\x80-\x8f][\x80-\xbf]{2}|[\x80-\xff]/g;

/** Decodes UTF-8, escaping invalid bytes as lone surrogates. */
export function textFromBytes(bytes: Buffer): string {
  return bytes
    .toString('latin1')
    .replace(sequence, (text) =>
      text.length === 1 && text >= '\x80'
        ? String.fromCharCode(0xdc00 + text.charCodeAt(0))
        : Buffer.from(text, 'latin1').toString(),
    );
}

/** Converts a path for Node's file functions: to a `Buffer` if it contains escaped bytes. */
export function rawPath(path: string): string | Buffer {
  if (!/[\udc80-\udcff]/u.test(path)) return path;
  return Buffer.concat(
    path
      .split(/([\udc80-\udcff])/u)
      .map((piece, index) =>
        index % 2 === 1 ? Buffer.from([piece.charCodeAt(0) - 0xdc00]) : Buffer.from(piece),
      ),
  );
}

/** Returns the working directory. Reads it from `/proc` if Node lost bytes while decoding it. */
export function workingDirectory(): string {
  const path = process.cwd();
  return path.includes(replacementCharacter)
    ? (orUndefined(() => textFromBytes(readlinkSync('/proc/self/cwd', 'buffer'))) ?? path)
    : path;
}

/**
 * Returns the command-line arguments. Reads them from `/proc` if Node lost bytes while decoding
 * them.
 */
export function processArguments(): string[] {
  const args = process.argv.slice(2);
  if (!args.some((argument) => argument.includes(replacementCharacter))) return args;
  const bytes = orUndefined(() => readFileSync('/proc/self/cmdline')) ?? Buffer.of();
  const rawArguments = bytes.toString('latin1').split('\0').slice(0, -1).slice(-args.length);
  return rawArguments.length === args.length
    ? rawArguments.map((argument) => textFromBytes(Buffer.from(argument, 'latin1')))
    : args;
}

/**
 * Returns a `cwd` for `spawn`, which accepts only strings. A folder with invalid bytes is reached
 * through `/proc/self/cwd` if possible.
 */
export function spawnCwd(folder: string): string {
  if (typeof rawPath(folder) === 'string') return folder;
  const relativeFolder = relative(workingDirectory(), folder);
  return typeof rawPath(relativeFolder) === 'string' ? `/proc/self/cwd/${relativeFolder}` : folder;
}

function orUndefined<Value>(act: () => Value): Value | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}
