/** The verdict in words: the first line of a review, the line of an environment, and the heading of a comment. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { counted } from '../../../base/text/counted.js';
import type { DiffSection } from '../change-line.js';
import type { Action, Review, ShownRemainder, ShownTask, Verdict } from '../review.js';
import { summarizeDerived } from './derived-lines.js';
import { selectDoubts } from './doubt-lines.js';
import { summarizeFiles } from './file-sections.js';
import { isCertain, isPlay } from './task-sections.js';

/** One sentence, such as "212 of 4000 hosts touched, 3 changes". A change that several hosts share counts once. */
export function summaryOf(review: Review, sections: readonly DiffSection[]): string {
  const { verdict, depth, tasks, files } = review;
  if (verdict.outcome === 'equal') return noDifferences(verdict);
  const inInventory = sections.some(({ count }) => count > 0)
    ? [countChanges(review, sections)]
    : [];
  const open = countOpen(review, selectDoubts(review, 'uncompared-file').length);
  if (depth === 'tasks') {
    const ofInventory = inInventory.map((text) => `in the inventory, ${text}`);
    if (tasks.length + files.length > 0)
      return [countTasksAndFiles(review), ...ofInventory, ...open].join('; ');
    if (open.length > 0) {
      const hasOnlyEdits =
        ofInventory.length + selectDoubts(review, 'uncompared-file').length === 0;
      return (hasOnlyEdits ? 'no task changes, but ' : '') + [...ofInventory, ...open].join('; ');
    }
    return [
      verdict.isExhaustive
        ? 'no task or file changes'
        : 'the tasks and files that could be read are the same',
      ...ofInventory,
    ].join('; ');
  }
  const onHosts = summarizeFiles(review);
  if (inInventory.length > 0)
    return [
      ...inInventory,
      ...(verdict.sparesFiles ? ['no file on a host changes'] : []),
      ...onHosts,
      ...open,
    ].join('; ');
  return [
    ...onHosts,
    ...open,
    ...(onHosts.length === 0 ? ['the compared values are the same'] : []),
  ].join('; ');
}

export function noDifferences({ restsOnAssumption }: Verdict): string {
  return restsOnAssumption ? 'no differences in what could be read' : 'no differences';
}

/** What is left for the reader to check: `files` changed files that are not compared, and the unexplained edits. */
export function countOpen(review: ShownRemainder, files: number): readonly string[] {
  const { length: edits } = selectDoubts(review, 'unexplained-edit');
  return [
    ...(files === 0 ? [] : [`${counted(files, 'changed file')} not compared`]),
    ...(edits === 0 ? [] : [`${counted(edits, 'edit is', 'edits are')} not accounted for`]),
  ];
}

/** Such as "3 of 48 hosts: 1 task changed, 1 added; 1 file changed; 1 role could not be read". */
function countTasksAndFiles({ tasks, files: hostFiles, hosts }: Review): string {
  const all = [...tasks, ...hostFiles];
  const isUnread = ({ status, module }: ShownTask): boolean =>
    status === 'may change' && (module === 'role' || module === 'unknown');
  const unread = Array.from(
    groupedBy(tasks.filter(isUnread), ({ module }) => module),
    ([module, own]) =>
      `${counted(new Set(own.map(({ name }) => name)).size, module === 'role' ? 'role' : 'part')} could not be read`,
  );
  const counts = [
    ...countByStatus(
      tasks.filter((task) => !isUnread(task) && !isPlay(task)),
      'task',
      ({ place }) => place.text,
    ),
    ...countByStatus(tasks.filter(isPlay), 'play', ({ place }) => place.text),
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
  return `${certain + possible === 0 ? 'no host of this inventory' : reached}: ${counts.join('; ')}`;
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
  { changes, hosts, hiddenSides }: Review,
  sections: readonly DiffSection[],
): string {
  const count = (action: Action): number =>
    changes.hosts.flatMap((group) => group.changes).filter((change) => change.action === action)
      .length;
  const total = sections.reduce((sum, section) => sum + section.count, 0);
  const hasUnreadEdit = changes.others.some(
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
  return `${[...touched, counted(total, 'change')].join(', ')}${summarizeDerived(changes.derived)}${notes.join('')}`;
}

const secretChanges = { old: 'a secret was added', new: 'a secret was removed' };

/** Such an edit may have added or removed a secret. */
const unreadEdit = 'a file that cannot be read has changed';
