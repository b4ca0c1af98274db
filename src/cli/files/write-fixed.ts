/** Writes the edits of a command to the files, all or none. Keeps a byte-order mark, and fails if a file has changed in the meantime. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FixedFile } from '../../inventory/fix/edited-files.js';
import type { FileRead, System } from '../../base/platform/system.js';
import { decodeText } from '../../base/source/decode.js';
import { startOf } from '../../base/source/source.js';
import { writeFiles, type FailedWrite } from '../../base/platform/write-files.js';

/** Returns undefined on success. Creates a file that is missing, and removes those whose paths are in `removed`. */
export async function writeFixed(
  system: System,
  files: readonly FixedFile[],
  removed: ReadonlySet<string> = new Set(),
): Promise<Diagnostic | undefined> {
  const writes = files.map((fixed) => {
    const { path, after } = fixed;
    if (fixed.before === '' && !system.kindOf(path))
      return { fixed, path, text: after, makesFolders: true };
    const mark = byteOrderMarkOf(system.readFile(path));
    const before = Buffer.from(mark + fixed.before);
    return { fixed, path, text: mark + after, before, replaces: true, removes: removed.has(path) };
  });
  const failed = await writeFiles(system, writes);
  return failed && notWritten(failed.file.fixed, failed);
}

function notWritten(
  { path, name }: FixedFile,
  { detail, isPartial, isTorn }: FailedWrite<unknown>,
): Diagnostic {
  return diagnostic(
    'lint/not-written',
    startOf({ path, name, text: '' }),
    `\`${name}\` cannot be written: ${detail}`,
    {
      help:
        isPartial || isTorn
          ? 'restore the changed files before you run the command again'
          : 'fix the cause and run the command again; no file was changed',
    },
  );
}

/** Returns the byte-order mark at the start of a file, or an empty string. */
export function byteOrderMarkOf(read: FileRead): string {
  const decoded = 'bytes' in read ? decodeText(read.bytes) : undefined;
  return decoded?.ok === true && decoded.value.hasMark ? '\ufeff' : '';
}
