/** Writes the edits of a command to the files, all or none. Keeps a byte-order mark, and fails if a file has changed in the meantime. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FixedFile } from '../../inventory/fix/edited-files.js';
import type { FileRead, System } from '../../base/platform/system.js';
import { decodeText } from '../../base/source/decode.js';
import { startOf } from '../../base/source/source.js';
import { writeFiles } from '../../base/platform/write-files.js';

/**
 * Writes the files, and returns undefined on success. On failure, returns the reason and leaves all
 * files unchanged.
 */
export async function writeFixed(
  system: System,
  files: readonly FixedFile[],
): Promise<Diagnostic | undefined> {
  const writes = files.map((fixed) => {
    const mark = byteOrderMarkOf(system.readFile(fixed.path));
    const before = Buffer.from(mark + fixed.before);
    return { fixed, path: fixed.path, text: mark + fixed.after, before, replaces: true };
  });
  const failed = await writeFiles(system, writes);
  return failed && notWritten(failed.file.fixed, failed.detail);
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
