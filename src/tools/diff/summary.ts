/** The line that sums up a diff. */
import { counted } from '../../base/text/counted.js';
import { summarizeDerived } from './derived/derived-lines.js';
import type { DiffSection } from './change-line.js';
import type { Change, Diff } from './model.js';

/**
 * The summary in one sentence, such as "212 of 4000 hosts touched, 3 changes"; a change that
 * several hosts share counts once.
 */
export function summaryOf(diff: Diff, sections: readonly DiffSection[]): string {
  const { changes, notCompared = [] } = diff;
  const files =
    notCompared.length === 0 ? [] : [`${counted(notCompared.length, 'changed file')} not compared`];
  const equal = hasNews(diff) ? 'the compared values are the same' : 'no differences';
  return (changes.length === 0 ? [...files, equal] : [countChanges(diff, sections), ...files]).join(
    '; ',
  );
}

/** Whether there is more to show than "no differences". */
export function hasNews({ changes, notices = [], notCompared = [] }: Diff): boolean {
  return changes.length + notices.length + notCompared.length > 0;
}

function countChanges(
  { changes, hosts, hiddenSides }: Diff,
  sections: readonly DiffSection[],
): string {
  const count = (action: Change['action']): number =>
    changes.filter((change) => change.subject === 'host' && change.action === action).length;
  const parts = [
    ['added', count('added')],
    ['removed', count('removed')],
    ['renamed', count('renamed')],
  ] as const;
  const total = sections.reduce((sum, section) => sum + section.count, 0);
  const hasUnreadEdit = changes.some(
    ({ subject, action }) => subject === 'file' && action === 'changed',
  );
  const notes = hiddenSides.map(
    (side) =>
      `; some ${side} values are hidden because ${hasUnreadEdit ? unreadEdit : secretChanges[side]}`,
  );
  const hostCounts = parts.flatMap(([verb, number]) => (number === 0 ? [] : [`${number} ${verb}`]));
  return `${hosts.touched === 0 ? `no ${count('removed') === 0 ? '' : 'remaining '}hosts` : `${hosts.touched} of ${counted(hosts.new, 'host')}`} touched${hostCounts.length === 0 ? '' : ` (${hostCounts.join(', ')})`}, ${counted(total, 'change')}${summarizeDerived(changes)}${notes.join('')}`;
}

const secretChanges = { old: 'a secret was added', new: 'a secret was removed' };

/** Such an edit may have added or removed a secret. */
const unreadEdit = 'a file that cannot be read has changed';
