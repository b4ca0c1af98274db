/** Names the encoding of a file as the cause, where Ansible misreads it or reports something else. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently, decodeText } from '../../base/source/decode.js';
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
    : `it is ${decoded.error.reason}`;
  return diagnostic(
    'import/ansible-failed',
    span,
    `Ansible cannot read \`${span.source.name}\`: ${cause}`,
    {
      help:
        (decoded.ok ? undefined : decoded.error.help) ??
        'save the file as UTF-8 without a byte-order mark',
    },
  );
}

/**
 * Reports an INI file that Ansible accepts but misreads: a byte-order mark becomes part of a host's
 * name, and bytes that are not UTF-8 become invalid characters. In comments, they do no harm.
 */
export function findMisreadIni(system: System, span: Span): Diagnostic | undefined {
  const read = system.readFile(span.source.path);
  const decoded = 'bytes' in read ? decodeText(read.bytes) : undefined;
  if (decoded?.ok !== false) return findEncodingFault(system, span, true);
  const text = 'bytes' in read ? decodeLeniently(read.bytes) : '';
  const line = /^(?![ \t]*;)(?:[^#\n\ufffd]|(?<=\S)#)*\ufffd/m.exec(text);
  if (line === null) return undefined;
  const end = line.index + line[0].length;
  return diagnostic(
    'import/skipped-part',
    { source: { ...span.source, text }, start: end - 1, end },
    `Ansible misreads \`${span.source.name}\`: it is not valid UTF-8 text`,
    { help: 'save the file as UTF-8' },
  );
}
