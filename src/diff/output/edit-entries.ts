/** The entries of the ledger: the edits for which no effect was found, and those that reach no host. They have no values. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { shorten } from '../../base/text/shorten.js';
import type { ShownEdit } from '../model/review.js';
import { at, nameSome, row, type Entry } from './page.js';
import { selectDoubts, unite, type Pool } from './pool.js';

/** The edits of one file share an entry, and so do the whole files with one reason. */
export function listUnexplainedEdits(pool: Pool): readonly Entry[] {
  const groups = groupedBy(selectDoubts(pool, 'unexplained-edit'), (edit) =>
    pool.isUnfolded ? edit : (edit.key && edit.place.file) || edit.reason,
  );
  return Array.from(groups.values(), (group) => {
    const [{ key, place }] = group;
    const hints = unite(group, ({ reason, isBare }) => (isBare ? [] : [reason]));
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
export function listIdleEdits({ isUnfolded }: Pool, edits: readonly ShownEdit[]): readonly Entry[] {
  const groups = groupedBy(edits, (edit) => (isUnfolded ? edit : edit.place.file + edit.reason));
  return Array.from(groups.values(), (group) => {
    const [{ key, reason, place }] = group;
    return [row(' ', [nameSome(group.map(nameOf)), reason, key === '' ? '' : at(place)])];
  });
}

function nameOf({ key, place }: ShownEdit): string {
  return key === '' ? place.file : shorten(key, 60);
}
