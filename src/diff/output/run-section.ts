/** The last section of a review: the commands that it affects, each ready to be pasted. */
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import type { Run } from '../model/review.js';
import { row, section, value, type Entry, type Section } from './page.js';
import type { Pool } from './pool.js';

const maxRuns = 10;

/** `isLacking` is true if an affected inventory was not compared. */
export function listRunSections(
  { reviews, isUnfolded }: Pool,
  isLacking: boolean,
): readonly Section[] {
  const entries = reviews.flatMap(({ runs }) => runs.list).map(describeRun);
  const isComplete = !isLacking && reviews.every(({ runs }) => runs.isComplete);
  const rest = isUnfolded ? [] : entries.splice(maxRuns);
  return section(
    `Affected runs (choose those that you mean to run${isComplete ? '' : '; the list may be incomplete'})`,
    [
      ...entries,
      ...(rest.length > 0 ? [[row(' ', [`… and ${rest.length} more; -v lists all`])]] : []),
    ],
  );
}

function describeRun({ directory, command, remarks }: Run): Entry {
  const words = command.map(shellWord).join(' ');
  const line = directory === '.' ? words : `(cd ${fileWord(directory)} && ${words})`;
  return [row(' ', [value(remarks.length === 0 ? line : `${line}    # ${remarks.join('; ')}`)])];
}
