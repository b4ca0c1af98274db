/**
 * The last rows of `explain HOST VARIABLE`, which say why a run may see another value than the answer above them:
 * `may be` for a value that only may apply, such as that of a conditional `set_fact`; `unless` for what a play sets or
 * an unread file may set; and `note` for the other notes on the results of templates.
 */
import type { Leaf } from '../../ansible/layers/fold.js';
import {
  namesHelp,
  summarizeUnread,
  toUnread,
  type Unread,
} from '../../analysis/playbooks/gap-messages.js';
import type { ResultNote } from '../../analysis/templates/notes.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import { someNames } from '../../base/text/some-names.js';
import { nodeText, rowText } from './explain-text.js';
import { fitRow, partAt } from './short-rows.js';
import type { PlaysReport } from './plays-report.js';
import type { PossibleValue } from '../../analysis/answer-model/model.js';

interface Doubts {
  readonly leaves: readonly Leaf[];
  /** The notes on the results of the value's templates. */
  readonly notes: readonly ResultNote[];
  /** The variables files of the host that were not read. */
  readonly unreadFiles: readonly Unread[];
  readonly report: PlaysReport | undefined;
}

const maxRows = 2;

export function doubtLines(doubts: Doubts, keys: readonly string[]): readonly string[] {
  const { notes, report } = doubts;
  const possible = (report?.results ?? []).flatMap((result) => result.possible);
  const setters = notes.flatMap((note) => (note.kind === 'setter' ? note.subject : []));
  const isInOtherRow = (note: ResultNote): boolean =>
    note.kind === 'assumption'
      ? setters.includes(note.subject)
      : /^(?:gap|setter|unread)/.test(note.kind);
  const others = notes.flatMap((note) => (isInOtherRow(note) ? [] : note.text));
  const unread = listUnread(doubts);
  const help = new Set(unread.map(({ name }) => name)).size > 1 ? `; ${namesHelp}` : '';
  return [
    ...possibleLines(possible, keys),
    ...(setters.length === 0 ? [] : [rowText('unless', `a play sets ${someNames(setters)}`)]),
    ...(unread.length === 0 ? [] : [rowText('unless', `set in ${summarizeUnread(unread)}${help}`)]),
    ...limit([...new Set(others)].map((text) => rowText('note', text))),
  ];
}

function limit(lines: readonly string[]): readonly string[] {
  const rest = lines.length - maxRows;
  return lines
    .slice(0, maxRows)
    .map((line, index) => (rest > 0 && index === maxRows - 1 ? `${line}, and ${rest} more` : line));
}

function possibleLines(all: readonly PossibleValue[], keys: readonly string[]): readonly string[] {
  const describe = ({ value }: PossibleValue): string =>
    value ? nodeText(partAt(value, keys), true) : '(not known)';
  return limit(
    Array.from(groupedBy(all, describe), ([text, [{ value, span, origin }]]) =>
      fitRow('may be', text, formatLocation(value ? partAt(value, keys) : span), origin),
    ),
  );
}

/**
 * The unread files and roles that may change the answer. If some plays read the variable, what is missing only in
 * other plays is left out.
 */
function listUnread({ leaves, notes, unreadFiles, report }: Doubts): readonly Unread[] {
  const results = report?.results ?? [];
  const all = [...leaves, ...results.flatMap((result) => result.leaves)];
  const isNeeded = ({ name }: Unread): boolean =>
    leaves.length === 0 ||
    notes.some((note) => note.kind === 'unread-file' && note.subject === name);
  const gaps = results.some(({ reads }) => reads.length > 0)
    ? [...(report?.project.gaps ?? []), ...results.flatMap((result) => result.gaps)]
    : (report?.gaps ?? []);
  const named = new Set(gaps.map(({ name }) => name));
  const files = [
    ...(all.length === 0 || leaves.length > 0 ? unreadFiles.filter(isNeeded) : []),
    ...all.flatMap(({ rivals = [] }) => rivals.map(toUnread)),
  ];
  return [...files.filter(({ name }) => !named.has(name)), ...gaps];
}
