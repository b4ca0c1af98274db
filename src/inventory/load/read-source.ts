/** Reads a file into a `Source`, or returns one diagnostic that explains why it cannot be read. */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import {
  decodeText,
  describeNotText,
  type NotText,
  type OtherEncodings,
} from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf, type Source } from '../../base/source/source.js';

/** Reads `path` as UTF-8, or one of the `encodings`, and strips any byte-order mark. `target` is its real path. */
export function readSource(
  system: System,
  path: string,
  target: string = system.realPath(path),
  encodings: OtherEncodings = {},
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
  const decoded = decodeText(read.value, encodings);
  return decoded.ok
    ? checkShebang(source(decoded.value.text), decoded.value.hasMark)
    : { value: undefined, diagnostics: [describeFault(source, decoded.error)] };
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

/** Reports invalid UTF-8 at the offending byte, which is otherwise hard to find. */
function describeFault(source: (text: string) => Source, fault: NotText): Diagnostic {
  const message = `the file is ${describeNotText(fault)}`;
  if (fault.invalid === undefined)
    return diagnostic('load/not-text', startOf(source('')), message, { help: fault.help });
  const { text, offset, latin1 } = fault.invalid;
  return diagnostic(
    'load/not-text',
    { source: source(text), start: offset, end: offset + 1 },
    message,
    {
      help: `save the file as UTF-8${latin1 === undefined ? '' : ` (in Latin-1 the byte is \`${latin1}\`)`}`,
    },
  );
}
