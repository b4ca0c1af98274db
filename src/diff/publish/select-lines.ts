/**
 * Shortens a review so that it only names what changes. The line `state  present → latest` of a task becomes `state`,
 * and the changed lines of files may be dropped too. `omitsLines` then tells the reader that `--tasks` shows more.
 */
import { isDeepStrictEqual } from 'node:util';
import { distinctLines, type ChangeLine } from '../model/change-line.js';
import { type InventoryReview, type Review, mapInventories } from '../model/review.js';

/** Whose lines a review shows: those of tasks and files, only those of files, or none. */
export type ShownLines = 'all' | 'files' | 'none';

export function selectLines(review: Review, shown: ShownLines): Review {
  if (shown === 'all') return review;
  return mapInventories(review, (result) => selectOfInventory(result, shown));
}

function selectOfInventory(review: InventoryReview, shown: ShownLines): InventoryReview {
  const selected = {
    ...review,
    tasks: review.tasks.map((task) => ({ ...task, lines: keepOnlyNames(task.lines) })),
    files: shown === 'files' ? review.files : review.files.map((file) => ({ ...file, lines: [] })),
  };
  return { ...selected, omitsLines: !isDeepStrictEqual(selected, review) };
}

/** An argument or keyword leaves only its name. Conditions, failures and our own remarks stay. */
function keepOnlyNames(lines: readonly ChangeLine[]): readonly ChangeLine[] {
  return distinctLines(
    lines.map((line): ChangeLine => {
      const { sign, key, isRemark } = line;
      // `key` is the argument or keyword that the line is about, and the sign `x` marks a failure.
      if (key === 'when' || sign === 'x' || (isRemark === true && key === undefined)) return line;
      return key === undefined ? { sign: ' ', text: '…' } : { sign: '~', text: key, key };
    }),
  );
}
