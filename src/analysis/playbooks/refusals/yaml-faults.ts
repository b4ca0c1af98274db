/** Says why Ansible cannot load a file as YAML, in words that quote none of its values. */
import type { Files } from '../../../ansible/files/files.js';
import { mapsOf } from '../fields.js';
import { maxLength } from '../project-files.js';
import type { Code } from '../../../base/diagnostics/codes.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { decodeLeniently, decodeText } from '../../../base/source/decode.js';
import { displayName } from '../../../base/source/display-name.js';
import type { Span } from '../../../base/source/source.js';
import { isDisputed } from '../../../formats/yaml/errors/yaml-refusal.js';
import type { Node } from '../../../formats/yaml/node.js';

export interface YamlFault {
  readonly span: Span;
  /** Such as "the indentation contains a tab". */
  readonly cause: string;
  readonly help: string;
}

type Wording = readonly [cause: string, help: string];

const quoteIfText = 'quote the value if it is text';

/**
 * The errors of our parser for which Ansible refuses a file too. With `'of the parser'`, its own message is used. Other
 * errors are limits of our parser, or mean that the file is encrypted.
 */
const wordings: Readonly<Partial<Record<Code, Wording | 'of the parser'>>> = {
  'syntax/invalid': 'of the parser',
  'syntax/invalid-space': 'of the parser',
  'syntax/merge-not-map': 'of the parser',
  'syntax/control-character': [
    'it contains a control character',
    'remove it, or write it as an escape inside double quotes',
  ],
  'syntax/multiple-documents': [
    'a second YAML document starts here',
    'remove this `---`, or split the file',
  ],
  'syntax/key-not-string': [
    'a map or a list stands where a key belongs',
    'quote a value that starts with `{{`',
  ],
  'syntax/unknown-anchor': [
    'a value that starts with `*` is an alias, and this one has no anchor above it',
    `${quoteIfText}, or define the anchor in this file`,
  ],
  'syntax/duplicate-anchor': ['this anchor is set twice', 'rename one of them'],
  'syntax/unknown-tag': [
    'a value that starts with `!` has a tag, and Ansible does not know this one',
    `${quoteIfText}, or remove the tag`,
  ],
  'syntax/tag-mismatch': ['the value does not fit its tag', 'change the value, or remove the tag'],
  'syntax/invalid-date': ['the value looks like a date, but is not a valid one', quoteIfText],
  'syntax/reserved-scalar': ['YAML reserves this sign', quoteIfText],
  'syntax/lone-surrogate': [
    'the escape is half of a surrogate pair',
    'write the character itself, or `\\U` and its eight digits',
  ],
};

/** Undefined if Ansible loads the file, and if it is encrypted, too large or cannot be opened. */
export function findYamlFault(files: Files, path: string): YamlFault | undefined {
  const fault = findFaultInText(files, path);
  return fault && !files.isUnlocked(path) ? fault : undefined;
}

/**
 * Like `findYamlFault`, but also for a file that git-crypt has unlocked. The caller must keep the text of that file
 * secret.
 */
export function findFaultInText(files: Files, path: string): YamlFault | undefined {
  const read = files.read(path, maxLength);
  if (!read.ok)
    return read.error.failure === 'not-text' ? findEncodingFault(files, path) : undefined;
  const parsed = files.parse(read.value);
  return parsed.ok ? findIndentedStart(parsed.value) : describeError(parsed.error);
}

function describeError(error: Diagnostic): YamlFault | undefined {
  const { code, span, message, help = 'correct the syntax' } = error;
  const wording = wordings[code];
  if (wording === undefined || isAcceptedByAnsible(error)) return undefined;
  // The parser's help may end with a colon and the corrected text, which quotes the file. That end is cut off.
  return wording === 'of the parser'
    ? { span, cause: withoutValues(message), help: help.replace(/: `.*/s, '') }
    : { span, cause: wording[0], help: wording[1] };
}

/** Whether an error is only one of our parser, while Ansible loads the text. */
function isAcceptedByAnsible({ code, span: { source, start }, related }: Diagnostic): boolean {
  // An alias inside its own anchor, as in `&a [*a]`. Its error has that anchor as a related place.
  if (code === 'syntax/unknown-anchor') return related.length > 0;
  // A text is disputed if the library js-yaml rejects it, but the library `yaml` reads it.
  if ((code === 'syntax/invalid' || code === 'syntax/invalid-space') && isDisputed(source.text))
    return true;
  // An anchor directly before a colon, as in `&a: 1`.
  if (/^[ -]*&[\w-]+:\s/m.test(source.text)) return true;
  // A value that starts with `?`, as in `[?a]`, or a comment directly after the `|` or `>` of a block of text.
  const character = source.text.charAt(start);
  const previous = source.text.charAt(start - 1);
  return character === '?' || (character === '#' && /[|>+\d-]/.test(previous));
}

/** Our parser accepts an indented `---`. To Ansible it starts a text, which must not run into a key. */
function findIndentedStart(root: Node): YamlFault | undefined {
  const { source } = root;
  const marker = /^ +---[ \r]*$/m.exec(source.text.slice(0, root.start));
  if (marker === null || mapsOf(root).length === 0) return undefined;
  const span = { source, start: marker.index, end: marker.index + marker[0].trimEnd().length };
  return { span, cause: '`---` is indented', help: 'remove the spaces before it' };
}

/**
 * Removes the quotations that have a letter or digit of the file. One that starts the message becomes "this text".
 * `key: value` and `%YAML` stay, since they are fixed parts of the parser's messages.
 */
function withoutValues(message: string): string {
  return message.replace(/ ?(?:`[^`]*`|"[^"]*")/g, (quote, offset) => {
    if (!/[\p{L}\p{N}]/u.test(quote) || /`(?:key: value|%YAML)`/.test(quote)) return quote;
    return offset === 0 ? 'this text' : '';
  });
}

/** Binary data is no fault, since a tool that we do not know may have encrypted the file. */
function findEncodingFault({ system }: Files, path: string): YamlFault | undefined {
  const read = system.readFile(path);
  if (!('bytes' in read)) return undefined;
  const decoded = decodeText(read.bytes);
  const text = decodeLeniently(read.bytes);
  // A control character other than a tab or a line break marks binary data.
  if (decoded.ok || /[^\P{Cc}\t\r\n]/u.test(text)) return undefined;
  // `decodeLeniently` gives U+FFFD for bytes that it cannot decode, so the fault points at the first of them.
  const start = Math.max(text.indexOf('\ufffd'), 0);
  return {
    span: { source: { path, name: displayName(system, path), text }, start, end: start + 1 },
    cause: `it is ${decoded.error.reason}`,
    help: 'save it as UTF-8',
  };
}
