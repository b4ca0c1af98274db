/** The line that sums up a diff. */
import { counted } from '../../base/text/counted.js';
import { summarizeDerived } from './derived/derived-lines.js';
import type { DiffSection } from './change-line.js';
import { summarizeFiles } from './files/file-sections.js';
import { hasDifferences, type Change, type Diff } from './model.js';

/**
 * The summary in one sentence, such as "212 of 4000 hosts touched, 3 changes"; a change that
 * several hosts share counts once.
 */
export function summaryOf(diff: Diff, sections: readonly DiffSection[]): string {
  const { changes, notCompared = [] } = diff;
  const files =
    notCompared.length === 0 ? [] : [`${counted(notCompared.length, 'changed file')} not compared`];
  const onHosts = summarizeFiles(diff);
  const noFile = leavesFilesAlone(diff) ? ['no file on a host changes'] : [];
  if (changes.length > 0)
    return [countChanges(diff, sections), ...noFile, ...onHosts, ...files].join('; ');
  const equal = hasNews(diff) ? 'the compared values are the same' : 'no differences';
  return [...onHosts, ...files, ...(onHosts.length === 0 ? [equal] : [])].join('; ');
}

/**
 * Whether it is certain that no file on a host changes. Any task can change one, as `lineinfile` does, and
 * so can a new host, play or service.
 */
function leavesFilesAlone(diff: Diff): boolean {
  const { hostFiles, changes } = diff;
  return (
    hostFiles?.length === 0 &&
    !mayChangeMore(diff) &&
    changes.every(({ subject }) => subject === 'variable')
  );
}

/** Whether a run may change in a way that the differences do not show. */
export function mayChangeMore(diff: Diff): boolean {
  const { notices = [], notCompared = [], otherTasks = [], ownLookups = [] } = diff;
  return (
    diff.hasUnread === true ||
    [notices, notCompared, otherTasks, ownLookups].some(({ length }) => length > 0)
  );
}

/** Whether there is more to show than "no differences". */
export function hasNews(diff: Diff): boolean {
  const { notices = [], notCompared = [], otherTasks = [] } = diff;
  return hasDifferences(diff) || notices.length + notCompared.length + otherTasks.length > 0;
}

function countChanges(
  { changes, hosts, hiddenSides }: Diff,
  sections: readonly DiffSection[],
): string {
  const count = (action: Change['action']): number =>
    changes.filter((change) => change.subject === 'host' && change.action === action).length;
  const total = sections.reduce((sum, section) => sum + section.count, 0);
  const hasUnreadEdit = changes.some(
    ({ subject, action }) => subject === 'file' && action === 'changed',
  );
  const notes = hiddenSides.map(
    (side) =>
      `; some ${side} values are hidden because ${hasUnreadEdit ? unreadEdit : secretChanges[side]}`,
  );
  const moves = (['added', 'removed', 'renamed'] as const).filter((action) => count(action) > 0);
  const others = Math.max(0, hosts.touched - count('added') - count('renamed'));
  const touched =
    moves.length === 0
      ? [`${others === 0 ? 'no hosts' : `${others} of ${counted(hosts.new, 'host')}`} touched`]
      : moves.map(
          (action, index) =>
            `${index === 0 ? counted(count(action), 'host') : count(action)} ${action}`,
        );
  if (moves.length > 0 && others > 0) touched.push(`${counted(others, 'other')} touched`);
  return `${[...touched, counted(total, 'change')].join(', ')}${summarizeDerived(changes)}${notes.join('')}`;
}

const secretChanges = { old: 'a secret was added', new: 'a secret was removed' };

/** Such an edit may have added or removed a secret. */
const unreadEdit = 'a file that cannot be read has changed';
