/**
 * Checks the syntax of a YAML or JSON file that a task writes to a host. It is lenient, since the program that reads
 * the file may be: it reports only what hardly any parser accepts.
 */
import type { Source } from '../../base/source/source.js';
import { isDisputed } from '../../formats/yaml/errors/yaml-refusal.js';
import { isParseError, readEvents } from '../../formats/yaml/read/events.js';
import { readText } from '../../formats/yaml/read/read-text.js';
import { readLenientJson } from '../../formats/yaml/read/json.js';

/** Gives the offset at which a text stops being valid, or undefined if all of it is. */
type FindFault = (text: string) => number | undefined;

/** Undefined if the name of a file says neither YAML nor JSON. */
export function chooseSyntax(path: string): FindFault | undefined {
  if (/\.ya?ml$/i.test(path)) return findYamlFault;
  return /\.json$/i.test(path) ? findJsonFault : undefined;
}

function toSource(text: string): Source {
  return { name: '', path: '', text };
}

/** Accepts any tag, several documents and duplicate keys. */
function findYamlFault(text: string): number | undefined {
  const events = readEvents(text);
  if (!isParseError(events)) return undefined;
  // `readText` also accepts the layouts that only js-yaml refuses.
  const fault = readText(toSource(text), text, true).diagnostics.find(
    ({ code }) => code === 'syntax/invalid' || code === 'syntax/invalid-space',
  );
  if (fault === undefined || isDisputed(text)) return undefined;
  return Math.max(events.offset, fault.span.start);
}

/** Matches a string, a comment after `//` or `#`, a comment in the style of C, or a byte order mark. */
const stringOrComment = /"(?:[^"\\\n]|\\.)*"?|(?:\/\/|#).*|\/\*[^]*?(?:\*\/|$)|^\uFEFF/g;

/** Accepts comments, duplicate keys, and one document in each line. */
function findJsonFault(text: string): number | undefined {
  const bare = text.replaceAll(stringOrComment, (match) =>
    match.startsWith('"') ? match : match.replaceAll(/./g, ' '),
  );
  const read = readLenientJson(toSource(bare));
  const isDocument = (line: string): boolean =>
    line.trim() === '' || readLenientJson(toSource(line)).ok;
  return read.ok || bare.split('\n').every(isDocument) ? undefined : read.error.span.start;
}
