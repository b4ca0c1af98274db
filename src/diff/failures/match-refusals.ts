/**
 * Finds the new *refusals* of a side. A refusal is a mistake for which Ansible refuses to load a file, such as an
 * unknown keyword. Those of the two sides are paired one by one, so that an old one does not hide a new one in the same
 * file: if both sides have `becom`, and the change adds `with_item`, only the latter is reported.
 */
import type { JudgedRefusal } from '../../analysis/playbooks/refusals/judge.js';
import type { Span } from '../../base/source/source.js';
import { pairBy } from '../plays/pair-plays.js';
import { textAfter, textBefore } from '../../analysis/search/mentions.js';
import { listUnpaired } from '../inventory/pair-lists.js';

export interface Located {
  readonly refusal: JudgedRefusal;
  /** The name that both sides give its file. */
  readonly file: string;
}

/** A module is the same with or without this prefix. */
const ownCollection = /\bansible\.(?:builtin|legacy)\./g;

function restOfLine(span: Span): string {
  return textAfter({ ...span, end: span.start }).split('\n', 1)[0] ?? '';
}

/** The nearest line above that is not empty. */
function lineAbove(span: Span): string {
  const lines = textBefore(span).split('\n');
  return (
    lines
      .slice(0, -1)
      .map((line) => line.trim())
      .findLast(Boolean) ?? ''
  );
}

/**
 * The texts by which a refusal is recognised, in the order in which they are tried. It keeps the first if nothing near
 * it is edited, the second if its task moves, and the third if its own line is edited.
 */
const marks: readonly ((span: Span) => string)[] = [
  (span) => `${lineAbove(span)}\n${restOfLine(span)}`,
  restOfLine,
  lineAbove,
];

/**
 * The refusals without a counterpart among `others`. A counterpart has the same file and message, and agrees in at
 * least one of the `marks`.
 */
export function listUnmatched(
  refusals: readonly Located[],
  others: readonly Located[],
): readonly Located[] {
  const keys = marks.map(
    (markOf) =>
      ({ file, refusal }: Located) =>
        [file, refusal.message, markOf(refusal.span)].join('\n').replaceAll(ownCollection, ''),
  );
  return listUnpaired(pairBy({ old: others.toReversed(), new: refusals }, keys), 'new');
}
