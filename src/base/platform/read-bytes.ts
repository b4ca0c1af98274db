/** `System.readFile` as a `Result`. The shape of `FileRead` is public, and stays as it is. */
import { fail, ok, type Result } from '../data/result.js';
import type { System, Unreadable } from './system.js';

export function readBytes(system: System, path: string): Result<Uint8Array, Unreadable> {
  const read = system.readFile(path);
  return 'bytes' in read ? ok(read.bytes) : fail(read);
}
