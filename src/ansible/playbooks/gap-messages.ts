/** Words for what could not be read. Each role and file is named once, and many of a kind share a line. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { passwordHelp } from '../vars-files/read-vars-file.js';
import { lineOf } from './model.js';
import { distinctGaps, type Gap } from './project-files.js';

/** Starts a sentence about what could not be read. */
export const gapLead = 'plays may see other values, because';

const maxSeparateLines = 3;

const plurals: Readonly<Record<Gap['kind'], string>> = {
  'missing-role': 'roles are not installed',
  'missing-playbook': 'playbooks are missing',
  'missing-file': 'files do not exist',
  encrypted: 'files are encrypted',
  invalid: 'files have errors',
  outside: 'paths are outside the project',
  templated: 'names are known only in a run',
  cycle: 'files or roles are in cycles',
  limit: 'limits were reached',
};

export function describeGaps(
  gaps: Iterable<Gap>,
  maxNames = 10,
): readonly { kind: Gap['kind']; text: string }[] {
  return [...groupedBy(distinctGaps(gaps), ({ kind }) => kind)].flatMap(([kind, similar]) => {
    if (similar.length <= maxSeparateLines)
      return similar.map(({ message, span }) => ({
        kind,
        text: span.source.text === '' ? message : `${message} (${lineOf(span)})`,
      }));
    const names = similar.slice(0, maxNames).map(({ name }) => `\`${name}\``);
    const rest = similar.length > maxNames ? ` and ${similar.length - maxNames} more` : '';
    return { kind, text: `${similar.length} ${plurals[kind]}: ${names.join(', ')}${rest}` };
  });
}

export function warnOfGaps(gaps: Iterable<Gap>): readonly Diagnostic[] {
  return describeGaps(gaps).map(({ kind, text }) =>
    diagnostic('ansible/unread-play-file', nowhere, `${gapLead} ${text}`, {
      help: kind === 'encrypted' ? passwordHelp : undefined,
    }),
  );
}

/** The field `unread` of JSON. */
export function gapsData(gaps: readonly Gap[]): readonly object[] {
  return gaps.map(({ kind, name, message }) => ({ kind, name, message }));
}
