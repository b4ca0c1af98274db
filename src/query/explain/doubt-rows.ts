/** What can make a short answer wrong, with one line for each kind of doubt. */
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
  /** Those of the results of its templates. */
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
  const isSaid = (note: ResultNote): boolean =>
    note.kind === 'assumption'
      ? setters.includes(note.subject)
      : /^(?:gap|setter|unread)/.test(note.kind);
  const others = notes.flatMap((note) => (isSaid(note) ? [] : note.text));
  const unread = listUnread(doubts);
  const isCounted = new Set(unread.map(({ name }) => name)).size > 1;
  return [
    ...possibleLines(possible, keys),
    ...(setters.length === 0 ? [] : [rowText('unless', `a play sets ${someNames(setters)}`)]),
    ...(unread.length === 0
      ? []
      : [
          rowText(
            'unless',
            `set in ${summarizeUnread(unread)}${isCounted ? `; ${namesHelp}` : ''}`,
          ),
        ]),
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

/** Once a play reads the variable, what is missing in the others cannot change what it sees. */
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
