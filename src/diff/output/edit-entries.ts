/**
 * The entries of a review for edited lines that change no task. An edit is *unexplained* if no effect was found, and
 * *idle* if it reaches no host for a known reason. An entry names the edited key and its place, but no value:
 *
 *     ? app_port  edited, but no effect was found  group_vars/all.yml:3
 */
import { shorten } from '../../base/text/shorten.js';
import { type ShownEdit, splitBy, unite } from '../model/review.js';
import { at, row, type Entry } from './page.js';
import { selectDoubts, type MergedReview } from './merged-review.js';
import { nameSome } from '../../base/text/some-names.js';

/**
 * Edited keys share an entry if they are in one file. Whole files, whose `key` is empty, share an entry if they have
 * the same reason. With `-v`, each edit has its own entry.
 */
export function listUnexplainedEdits(merged: MergedReview): readonly Entry[] {
  const groups = splitBy(selectDoubts(merged, 'unexplained-edit'), (edit) =>
    merged.isVerbose ? edit : (edit.key && edit.place.file) || edit.reason,
  );
  return groups.map((group) => {
    const [{ key, place }] = group;
    // A reason with `isBare` only says that no effect was found, which the row says anyway.
    const hints = unite(group, ({ reason, isBare }) => (isBare ? [] : reason));
    return [
      row('?', [
        nameSome(group.map(nameOf), 6),
        ['edited, but no effect was found', ...hints].join('; '),
        key === '' ? '' : at(place),
      ]),
    ];
  });
}

/** The edits of one file with the same reason share an entry. */
export function listIdleEdits(
  { isVerbose }: MergedReview,
  edits: readonly ShownEdit[],
): readonly Entry[] {
  const groups = splitBy(edits, (edit) => (isVerbose ? edit : edit.place.file + edit.reason));
  return groups.map((group) => {
    const [{ key, reason, place }] = group;
    return [row(' ', [nameSome(group.map(nameOf)), reason, key === '' ? '' : at(place)])];
  });
}

function nameOf({ key, place }: ShownEdit): string {
  return key === '' ? place.file : shorten(key, 60);
}
