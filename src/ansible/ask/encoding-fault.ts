/** Names the encoding of a file as the cause, where Ansible misreads it or reports something else. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { decodeText, describeNotText } from '../../base/source/decode.js';
import type { Span } from '../../base/source/source.js';

/** Reports a file that is not UTF-8, and an INI file with a byte-order mark. `span` is its start. */
export function findEncodingFault(
  system: System,
  span: Span,
  isIni: boolean,
): Diagnostic | undefined {
  const read = system.readFile(span.source.path);
  if (!('bytes' in read)) return undefined;
  const decoded = decodeText(read.bytes);
  if (decoded.ok && !(isIni && decoded.value.hasMark)) return undefined;
  const cause = decoded.ok
    ? 'it starts with a byte-order mark, which Ansible takes as part of the first line'
    : `it is ${describeNotText(decoded.error)}`;
  return diagnostic(
    'import/ansible-failed',
    span,
    `Ansible cannot read \`${span.source.name}\`: ${cause}`,
    { help: 'save the file as UTF-8 without a byte-order mark' },
  );
}

/** Reports the byte-order mark of an INI file that Ansible accepts, with the mark in a host's name. */
export function findMarkInIni(system: System, span: Span): Diagnostic | undefined {
  const read = system.readFile(span.source.path);
  // Ansible tolerates other encodings in comments.
  const isUtf8 = 'bytes' in read && decodeText(read.bytes).ok;
  return isUtf8 ? findEncodingFault(system, span, true) : undefined;
}
