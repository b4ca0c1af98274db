/** The entries of the ledger: the edits for which no effect was found, and those that reach no host. They have no values. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { shorten } from '../../base/text/shorten.js';
import type { ShownEdit } from '../model/review.js';
import { at, nameSome, remark, row, type Entry } from './page.js';
import { selectDoubts, unite, type Pool } from './pool.js';

/** The edits of one file share an entry, and so do the files of a role that are edited as a whole. */
export function listUnexplainedEdits(pool: Pool): readonly Entry[] {
  const groups = groupedBy(selectDoubts(pool, 'unexplained-edit'), (edit) =>
    pool.isUnfolded ? edit : ((edit.key === '' ? edit.role : undefined) ?? edit.place.file),
  );
  return Array.from(groups.values(), (group) => {
    const [{ key, place }] = group;
    const hints = unite(group, ({ reason, isBare }) => (isBare ? [] : [reason]));
    return [
      row('?', [
        nameSome(group.map(nameOf), 6),
        'edited, but no effect was found',
        key === '' ? '' : at(place),
      ]),
      ...hints.map(remark),
    ];
  });
}

export function listIdleEdits({ idleEdits }: Pool): readonly Entry[] {
  return idleEdits.map((edit) => [
    row(' ', [nameOf(edit), edit.reason, edit.key === '' ? '' : at(edit.place)]),
  ]);
}

function nameOf({ key, place }: ShownEdit): string {
  return key === '' ? place.file : shorten(key, 60);
}
