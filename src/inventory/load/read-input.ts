/** Reads text that users pass to a command: a file, or standard input for `-`. */
import { resolve } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { decodeData } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf, type Source } from '../../base/source/source.js';
import { maxStateBytes } from '../state/decode-state.js';

/** Reads UTF-8 or UTF-16. A failure has the given `code`, and never shows the content. */
export function readInputFile(
  system: System,
  file: string,
  code: Code,
): Result<Source, Diagnostic> {
  const isPiped = file === '-';
  const path = isPiped ? file : resolve(system.cwd, file);
  const name = isPiped ? 'standard input' : displayName(system, path);
  const subject = isPiped ? name : `\`${name}\``;
  const start = startOf({ path, name, text: '' });
  const read = isPiped ? readStandardInput(system) : readBytes(system, path);
  if (!read.ok)
    return fail(
      diagnostic(
        code,
        start,
        `cannot read ${subject}: ${typeof read.error === 'string' ? read.error : read.error.detail}`,
      ),
    );
  if (read.value.length > maxStateBytes)
    return fail(
      diagnostic(
        code,
        start,
        `${subject} has ${read.value.length} bytes, but the limit is ${maxStateBytes}`,
      ),
    );
  const decoded = decodeData(read.value);
  if (decoded.ok) return ok({ path, name, text: decoded.value.text });
  return fail(
    diagnostic(code, start, `${subject} is ${decoded.error.reason}`, {
      help: 'convert it to UTF-8, for example with `iconv`',
    }),
  );
}

export function readStandardInput(system: System): Result<Uint8Array> {
  const input = system.machine().readInput('bytes');
  if (typeof input === 'string') return ok(Buffer.from(input));
  return 'detail' in input ? fail(input.detail) : ok(input);
}
