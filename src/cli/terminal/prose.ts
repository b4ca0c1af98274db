/** Prepares the text of the commands that answer in prose: paths are relative, and in a terminal, lines wrap. */
import { stripVTControlCharacters } from 'node:util';
import { join } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import { overlay, type System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { phrasesOf, wrap } from '../../base/text/wrap.js';
import type { Prose } from '../arguments/define-command.js';
import type { CommandResult } from './output.js';
import { screenWidth } from './screen.js';

/** Makes the names of all files in the Git working tree relative. Without Git, an `ansible.cfg` above marks the project. */
export function withRelativeNames(system: System): System {
  const nearby =
    workTreeOf(system, system.cwd) ??
    pathAndParents(system.cwd).find(
      (folder) => system.kindOf(join(folder, 'ansible.cfg')) === 'file',
    );
  return overlay(system, { nearby });
}

/** Names the files of installed roles and collections like `…/acme/web/roles/proxy/tasks/main.yml`. */
export function withShortNames(system: System): System {
  return overlay(system, { shortensInstalled: true });
}

/** The start of a remark on standard error. Diagnostics are laid out where they are formatted. */
const remark = /^(?:inventory-script|note|error): /;

/** What a line continues below: a word such as `note:`, or the label of a row of `explain`. */
const label = /^(?:(?:note|error): | {2,}[a-z][a-z ]{8} {2}(?=\S))/;

/** Any other line continues two columns further in. The sign of a diff alone is no indentation. */
const signAndIndentation = /^(?:[-+~?x](?= ))? */;

/** Wraps the streams that go to a terminal. */
export function wrapResult(system: System, result: CommandResult, { keeps }: Prose): CommandResult {
  const { stdout, stderr, isLaidOut = false } = result;
  return {
    ...result,
    stdout:
      typeof stdout === 'string' && !isLaidOut
        ? wrapLines(stdout, screenWidth(system, 'stdout'), (line) => keeps?.test(line) !== true)
        : stdout,
    stderr: wrapLines(stderr, screenWidth(system, 'stderr'), (line) => remark.test(line)),
  };
}

function wrapLines(
  text: string,
  width: number | undefined,
  isProse: (line: string) => boolean,
): string {
  if (width === undefined) return text;
  const lines = text.split('\n').map((line) => {
    const plain = stripVTControlCharacters(line);
    if (!isProse(plain)) return line;
    const [start = ''] = label.exec(plain) ?? signAndIndentation.exec(plain) ?? [];
    const isAligned = label.test(plain) || /^\S $/.test(start);
    const indent = ' '.repeat(start.length + (isAligned ? 0 : 2));
    // A colour may precede the start, or end within it.
    const lead = line.includes(start) ? line.slice(0, line.indexOf(start) + start.length) : '';
    return wrap(phrasesOf(line.slice(lead.length)), width, indent, lead);
  });
  return lines.join('\n');
}
