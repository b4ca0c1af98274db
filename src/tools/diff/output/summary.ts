/** The verdict on a diff: its first line, the line of an environment, and the heading of a comment. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { formatLocation } from '../../../base/source/position.js';
import { counted } from '../../../base/text/counted.js';
import { summarizeDerived } from './derived-lines.js';
import type { DiffSection } from '../change-line.js';
import { summarizeFiles } from './file-sections.js';
import { hasDifferences, type Change, type Diff } from '../model.js';
import { isCertain } from './task-sections.js';
import type { CallChange } from '../task-changes.js';
import { restsOnUnread } from './account-lines.js';

/**
 * The summary in one sentence, such as "212 of 4000 hosts touched, 3 changes"; a change that
 * several hosts share counts once.
 */
export function summaryOf(diff: Diff, sections: readonly DiffSection[]): string {
  const { changes, notCompared = [] } = diff;
  const files =
    notCompared.length === 0 ? [] : [`${counted(notCompared.length, 'changed file')} not compared`];
  if (diff.tasks && hasNews(diff))
    return [
      ...summarizeTasks(diff, files.length === 0),
      ...(changes.length === 0 ? [] : [`in the inventory, ${countChanges(diff, sections)}`]),
      ...files,
    ].join('; ');
  const onHosts = summarizeFiles(diff);
  const noFile = leavesFilesAlone(diff) ? ['no file on a host changes'] : [];
  if (changes.length > 0)
    return [countChanges(diff, sections), ...noFile, ...onHosts, ...files].join('; ');
  const equal = hasNews(diff) ? 'the compared values are the same' : noDifferences(diff);
  return [...onHosts, ...files, ...(onHosts.length === 0 ? [equal] : [])].join('; ');
}

/** The verdict on a diff without news. */
export function noDifferences(diff: Diff): string {
  return restsOnUnread(diff) ? 'no differences in what could be read' : 'no differences';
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
  // With `--tasks`, all that a change may reach is among its differences.
  if (diff.tasks) return false;
  const {
    notices = [],
    notCompared = [],
    otherTasks = [],
    ownLookups = [],
    unreadReaders = [],
    assumingUndefined = [],
  } = diff;
  return (
    diff.hasUnread === true ||
    [notices, notCompared, otherTasks, ownLookups, unreadReaders, assumingUndefined].some(
      ({ length }) => length > 0,
    )
  );
}

/** Whether there is more to show than "no differences". */
export function hasNews(diff: Diff): boolean {
  const { notices = [], notCompared = [], otherTasks = [], taskNotices = [] } = diff;
  return (
    hasDifferences(diff) ||
    taskNotices.length + notices.length + notCompared.length + otherTasks.length > 0
  );
}

/** Such as "3 of 48 hosts: 1 task changed, 1 added; 1 file changed; 1 role could not be read". */
function summarizeTasks(diff: Diff, isAllCompared: boolean): readonly string[] {
  const { tasks = [], hostFiles = [], hosts, unreadReaders = [], ownLookups = [] } = diff;
  const all = [...tasks, ...hostFiles];
  if (all.length === 0) {
    if (!isAllCompared) return [];
    return [
      unreadReaders.length + ownLookups.length === 0 && !restsOnUnread(diff)
        ? 'no task or file changes'
        : 'the tasks and files that could be read are the same',
    ];
  }
  const isUnread = ({ status, module }: CallChange): boolean =>
    status === 'may change' && (module === 'role' || module === 'unknown');
  const unread = Array.from(
    groupedBy(tasks.filter(isUnread), ({ module }) => module),
    ([module, own]) =>
      `${counted(new Set(own.map(({ name }) => name)).size, module === 'role' ? 'role' : 'part')} could not be read`,
  );
  const counts = [
    ...countByStatus(
      tasks.filter((task) => !isUnread(task)),
      'task',
      ({ span }) => formatLocation(span),
    ),
    ...countByStatus(hostFiles, 'file', ({ path }) => path),
    ...unread,
  ];
  const certain = new Set(all.flatMap((one) => (isCertain(one) ? one.hosts : []))).size;
  const possible = new Set(all.flatMap((one) => one.hosts)).size - certain;
  const total = counted(Math.max(hosts.old, hosts.new, certain + possible), 'host');
  const reached =
    certain === 0
      ? `possibly ${possible} of ${total}`
      : `${certain} of ${total}${possible === 0 ? '' : `, possibly ${possible} more`}`;
  return [
    `${certain + possible === 0 ? 'no host of this inventory' : reached}: ${counts.join('; ')}`,
  ];
}

const statuses = [
  'fails',
  'changed',
  'added',
  'no longer run',
  'no longer written',
  'moved',
  'may change',
];

function countByStatus<T extends { readonly status: string }>(
  items: readonly T[],
  noun: string,
  keyOf: (item: T) => string,
): readonly string[] {
  const counts = statuses
    .map((status) => ({
      status,
      count: new Set(items.filter((one) => one.status === status).map(keyOf)).size,
    }))
    .filter(({ count }) => count > 0);
  const texts = counts.map(
    ({ status, count }, index) =>
      `${index === 0 ? counted(count, noun) : count} ${status === 'fails' && count > 1 ? 'fail' : status}`,
  );
  return texts.length === 0 ? [] : [texts.join(', ')];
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
