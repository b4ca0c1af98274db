/** Reads a file into a `Source`, or returns one diagnostic that explains why it cannot be read. */
import { diagnostic, type Diagnostic, type Outcome } from '../diagnostics/diagnostic.js';
import type { System } from '../platform/system.js';
import { displayName } from '../source/display-name.js';
import { startOf, type Source } from '../source/source.js';
import { decodeUtf8, describeByte, type NotText } from '../source/utf8.js';

/** Reads `path` as UTF-8 and strips any byte-order mark. `target` is its real path. */
export function readSource(
  system: System,
  path: string,

  target: string = system.realPath(path),
): Outcome<Source | undefined> {
  const name = displayName(system.cwd, path);
  const link = target === path ? undefined : { target, paths: new Map<string, string>() };
  const source = (text: string): Source =>
    link === undefined ? { path, name, text } : { path, name, text, link };
  const fileStart = startOf(source(''));
  const read = system.readFile(path);
  if ('failure' in read) {
    const code = read.failure === 'missing' ? 'load/not-found' : 'load/unreadable';
    return {
      value: undefined,
      diagnostics: [diagnostic(code, fileStart, `cannot read \`${name}\`: ${read.detail}`)],
    };
  }
  const kind = describeBytes(read.bytes);
  const text = kind === undefined ? decodeUtf8(read.bytes, true) : undefined;
  if (text === undefined) {
    const message = `the file is ${kind ?? ''}, not UTF-8 text`;
    return { value: undefined, diagnostics: [diagnostic('load/not-text', fileStart, message)] };
  }
  if (typeof text !== 'string')
    return { value: undefined, diagnostics: [describeFault(source(text.text), text)] };
  return checkShebang(source, text);
}

function checkShebang(source: (text: string) => Source, text: string): Outcome<Source> {
  const hasBom = text.startsWith('\uFEFF');
  const value = source(hasBom ? text.slice(1) : text);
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
function describeFault(source: Source, { offset, byte }: NotText): Diagnostic {
  const { name, latin1 } = describeByte(byte);
  return diagnostic(
    'load/not-text',
    { source, start: offset, end: offset + 1 },
    `the file is not valid UTF-8 text: unexpected byte ${name}`,
    {
      help: `save the file as UTF-8${latin1 === undefined ? '' : ` (in Latin-1 the byte is \`${latin1}\`)`}`,
    },
  );
}

/** Names the file's format if it is clearly not UTF-8 text. */
function describeBytes(bytes: Uint8Array): string | undefined {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff)) return 'UTF-16';
  return bytes.subarray(0, 8192).includes(0) ? 'binary data' : undefined;
}
