/**
 * Replaces several files, all or none: complete copies are written to disk before the first file is
 * replaced. Keeps a byte-order mark and everything that `base/platform/replace-file.ts` keeps. Fails if a file
 * has changed in the meantime. A signal either prevents all replacements, or waits for them.
 */
import { dirname } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FixedFile } from '../../inventory/fix/edited-files.js';
import type { FileRead, System } from '../../base/platform/system.js';
import { decodeText } from '../../base/source/decode.js';
import { startOf } from '../../base/source/source.js';
import {
  prepareReplacement,
  replaceFile,
  type PreparedReplacement,
  withSignalsHeld,
} from '../../base/platform/replace-file.js';

/** A changed file, and the copy that will replace it. */
interface PreparedFile {
  readonly file: FixedFile;
  readonly target: string;
  readonly byteOrderMark: string;
  readonly copy: PreparedReplacement;
}

/**
 * Writes the files, and returns undefined on success. On failure, returns the reason and leaves all
 * files unchanged.
 */
export async function writeFixed(
  system: System,
  files: readonly FixedFile[],
): Promise<Diagnostic | undefined> {
  return await withSignalsHeld(system, (hasSignal) => replaceAll(system, files, hasSignal));
}

async function replaceAll(
  system: System,
  files: readonly FixedFile[],
  hasSignal: () => boolean,
): Promise<Diagnostic | undefined> {
  const prepared: PreparedFile[] = [];
  for (const file of files) {
    const result = await prepare(system, file);
    if (result.ok) prepared.push(result.value);
    if (result.ok && !hasSignal()) continue;
    for (const { copy } of prepared) copy.discard();
    return result.ok ? notWritten(file, 'the command was interrupted') : result.error;
  }
  for (const [index, { file, copy }] of prepared.entries()) {
    const failure = copy.commit();
    if (failure === undefined) continue;
    for (const pendingFile of prepared.slice(index + 1)) pendingFile.copy.discard();
    for (const replacedFile of prepared.slice(0, index)) await restore(system, replacedFile);
    return notWritten(file, failure.detail);
  }
  const machine = system.machine();
  for (const folder of new Set(prepared.map(({ target }) => dirname(target))))
    machine.syncFolder(folder);
  return undefined;
}

async function prepare(system: System, file: FixedFile): Promise<Result<PreparedFile, Diagnostic>> {
  const { path, before, after } = file;
  const read = system.readFile(path);
  if ('failure' in read) return fail(notWritten(file, read.detail));
  const byteOrderMark = byteOrderMarkOf(read);
  const decoded = decodeText(read.bytes);
  if (!decoded.ok || decoded.value.text !== before)
    return fail(notWritten(file, 'it was changed in the meantime'));
  const target = system.realPath(path);
  const copy = await prepareReplacement(system, {
    path: target,
    text: byteOrderMark + after,
  });
  return copy.ok
    ? ok({ file, target, byteOrderMark, copy: copy.value })
    : fail(notWritten(file, copy.error.detail));
}

async function restore(
  system: System,
  { file, target, byteOrderMark }: PreparedFile,
): Promise<void> {
  await replaceFile(system, {
    path: target,
    text: byteOrderMark + file.before,
  });
}

function notWritten({ path, name }: FixedFile, detail: string): Diagnostic {
  return diagnostic(
    'lint/not-written',
    startOf({ path, name, text: '' }),
    `\`${name}\` cannot be written: ${detail}`,
    { help: 'fix the cause and run the command again; no file was changed' },
  );
}

/** Returns the byte-order mark at the start of a file, or an empty string. */
export function byteOrderMarkOf(read: FileRead): string {
  const decoded = 'bytes' in read ? decodeText(read.bytes) : undefined;
  return decoded?.ok === true && decoded.value.hasMark ? '\ufeff' : '';
}
