/** Reads a file into a `Source`, or returns one diagnostic that explains why it cannot be read. */
import { diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { decodeText } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf, type Source } from '../../base/source/source.js';

/** Reads `path`, as UTF-8 by default, and strips any byte-order mark. `target` is its real path. */
export function readSource(
  system: System,
  path: string,
  target: string = system.realPath(path),
  decode: typeof decodeText = decodeText,
): Outcome<Source | undefined> {
  const name = displayName(system, path);
  const link = target === path ? undefined : { target, paths: new Map<string, string>() };
  const source = (text: string): Source =>
    link === undefined ? { path, name, text } : { path, name, text, link };
  const fileStart = startOf(source(''));
  const read = readBytes(system, path);
  if (!read.ok) {
    const code = read.error.failure === 'missing' ? 'load/not-found' : 'load/unreadable';
    return {
      value: undefined,
      diagnostics: [diagnostic(code, fileStart, `cannot read \`${name}\`: ${read.error.detail}`)],
    };
  }
  const decoded = decode(read.value);
  if (decoded.ok) return checkShebang(source(decoded.value.text), decoded.value.hasMark);
  const { reason, damagedText = '', help = 'save the file as UTF-8' } = decoded.error;
  const start = damagedText.indexOf('\ufffd');
  const span = start < 0 ? fileStart : { source: source(damagedText), start, end: start + 1 };
  const fault = diagnostic('load/not-text', span, `the file is ${reason}`, { help });
  return { value: undefined, diagnostics: [fault] };
}

/** Returns the source, with a diagnostic if a byte-order mark or CRLF keeps its shebang from working. */
function checkShebang(value: Source, hasBom: boolean): Outcome<Source> {
  const firstLine = value.text.slice(0, value.text.indexOf('\n') + 1);
  if (!firstLine.startsWith('#!') || (!hasBom && !firstLine.endsWith('\r\n')))
    return { value, diagnostics: [] };
  const problem = hasBom ? 'a byte-order mark before it' : 'CRLF line endings';
  const shebangFault = diagnostic(
    'load/shebang-needs-plain-text',
    startOf(value),
    `the shebang has ${problem}, so the system cannot execute the file`,
    {
      help: hasBom
        ? 'save the file as UTF-8 without a byte-order mark'
        : 'save the file with LF line endings',
    },
  );
  return { value, diagnostics: [shebangFault] };
}
