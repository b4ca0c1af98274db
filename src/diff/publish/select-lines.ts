/** Leaves the arguments of tasks and the lines of files out of a review, so that it only names what changes. */
import { isDeepStrictEqual } from 'node:util';
import { mapResult } from '../model/comparison.js';
import { distinctLines, type ChangeLine } from '../model/change-line.js';
import type { Review, SeveralReviews, Setting, ShownTask } from '../model/review.js';

/** Whose lines a review shows: those of tasks and files, only those of files, or none. */
export type ShownLines = 'all' | 'files' | 'none';

export function selectLines<Changes>(review: Review<Changes>, shown: ShownLines): Review<Changes> {
  if (shown === 'all') return review;
  const selected = {
    ...review,
    tasks: review.tasks.map(nameTask),
    taskNotices: review.taskNotices.map((notice) => ({
      ...notice,
      ...(notice.edit && { edit: nameKeys(notice.edit) }),
    })),
    files: review.files.map((file) => ({
      ...file,
      lines: shown === 'files' ? file.lines : [],
      ...(file.settings && { settings: file.settings.map(nameSetting) }),
    })),
  };
  return { ...selected, omitsLines: !isDeepStrictEqual(selected, review) };
}

export function selectLinesOfSeveral<Changes>(
  reviews: SeveralReviews<Changes>,
  shown: ShownLines,
): SeveralReviews<Changes> {
  const inventories = reviews.inventories.map((entry) =>
    mapResult(entry, (review) => selectLines(review, shown)),
  );
  return { ...reviews, inventories };
}

function nameTask(task: ShownTask): ShownTask {
  const named = { ...task, lines: nameKeys(task.lines), settings: task.settings.map(nameSetting) };
  return named.status === 'may change' && named.why.kind === 'edited'
    ? { ...named, why: { ...named.why, edit: nameKeys(named.why.edit) } }
    : named;
}

function nameSetting(setting: Setting): Setting {
  return { ...setting, lines: [] };
}

/** An argument or keyword leaves only its name. Conditions, failures and our own remarks stay. */
function nameKeys(lines: readonly ChangeLine[]): readonly ChangeLine[] {
  return distinctLines(
    lines.map((line): ChangeLine => {
      const { sign, key, isRemark } = line;
      if (key === 'when' || sign === 'x' || (isRemark === true && key === undefined)) return line;
      return key === undefined ? { sign: ' ', text: '…' } : { sign: '~', text: key, key };
    }),
  );
}
