/** Shared by the builders of all artefacts: the project's manifest, scratch folders and checksums. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

export const root = fileURLToPath(new URL('../../..', import.meta.url));
export const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** Runs a program. Resolves to its `stdout` and `stderr`, and rejects if it fails. */
export const run = promisify(execFile);

/** The build needs something that this machine does not have. Printed without a stack trace. */
export class Unavailable extends Error {}

/** Calls `use` with a new folder in `parent`, and removes that folder afterwards. */
export async function withScratch(parent, use) {
  const scratch = mkdtempSync(join(parent, '.scratch-'));
  try {
    return await use(scratch);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Creates a hard link, falling back to a copy across file systems. Creates missing folders. */
export function linkOrCopy(source, target) {
  mkdirSync(dirname(target), { recursive: true });
  try {
    linkSync(source, target);
  } catch {
    copyFileSync(source, target);
  }
}

/** Writes a file, and creates missing folders. */
export function write(path, content, mode = 0o644) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode });
}

/** The SHA-256 digest of a file, in hexadecimal. */
export function sha256(path) {
  return createHash('sha256').update(readFileSync(path)).digest('hex');
}
