/**
 * The last section of a review: the `ansible-playbook` commands that bring the change to the hosts, each ready to be
 * pasted.
 */
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { joinWithAnd } from '../../base/text/some-names.js';
import type { Run, Trap } from '../model/review.js';
import { keepFirst, row, section, value, type Entry, type Section } from './page.js';
import type { MergedReview } from './merged-review.js';

const maxRuns = 10;

/** `isLacking` is true if an affected inventory was not compared. */
export function listRunSections(
  { reviews, isVerbose }: MergedReview,
  isLacking: boolean,
): readonly Section[] {
  const entries = reviews.flatMap(({ runs }) => runs.list).map(describeRun);
  const isComplete = !isLacking && reviews.every(({ runs }) => runs.isComplete);

  return section(
    `Affected runs (choose those that you mean to run${isComplete ? '' : '; the list may be incomplete'})`,
    keepFirst(entries, isVerbose ? Infinity : maxRuns),
  );
}

/** Why a command has no `--limit`: what a task of its playbook does that needs the other hosts. */
const wordsOfTrap: Readonly<Record<Trap['kind'], string>> = {
  adds: 'adds hosts, or sets their facts',
  fetches: 'fetches a file that other hosts may need',
  ends: 'may end the play for all hosts',
  counts: 'depends on which hosts are in the play',
  selects: 'reads the limit, or a group that the run fills',
  reads: 'may read the facts or results of other hosts',
  unread: 'was not read, and may depend on other hosts',
};

function describeRun({ directory, command, trap, needs, lacksValues }: Run): Entry {
  const options = [...(lacksValues ? ['the values of -e'] : []), ...needs].slice(0, 3);
  const remarks = [
    ...(trap ? [`no limit: ${trap.place} ${wordsOfTrap[trap.kind]}`] : []),
    ...(options.length > 0 ? [`may need ${joinWithAnd(options)}`] : []),
  ];
  const words = command.map(shellWord).join(' ');
  const line = directory === '.' ? words : `(cd ${fileWord(directory)} && ${words})`;
  return [row(' ', [value(remarks.length === 0 ? line : `${line}    # ${remarks.join('; ')}`)])];
}
