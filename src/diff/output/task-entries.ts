/**
 * The entries for the tasks that change. A task has an entry of its own, unless several change for one cause, such
 * as a role that a play gains or a keyword that they inherit:
 *
 *     ~ nginx : Install  apt  state  present → latest  roles/nginx/tasks/main.yml:1
 *     + backup : 4 tasks  "Install", "Configure", "Schedule" and 1 more  site.yml
 */
import { counted } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import type { ChangeLine } from '../model/change-line.js';
import {
  findMissingName,
  findUncertainty,
  isCertain,
  nameModule,
  startsOrStops,
  type ShownTask,
  unite,
  type Group,
} from '../model/review.js';
import { listLabels, describeNotified, describeWays } from './conditions.js';
import { keyOfScope, type Effect } from './effects.js';
import {
  aside,
  at,
  remark,
  row,
  showLine,
  value,
  type Entry,
  type Sign,
  type Cell,
  signs,
} from './page.js';
import { describeScope, joinScopes, type MergedReview } from './merged-review.js';
import { keepShared } from '../../query/render/describe-conditions.js';
import { nameSome } from '../../base/text/some-names.js';
import { groupTasks, type JoinedTask, type Task } from './group-tasks.js';

/** A single line of arguments up to this length stands beside the name of its task. */
const maxInline = 100;

/** An `Effect` is the rows of one entry, with the hosts and causes by which the page arranges the entries. */
export function listTaskEffects(merged: MergedReview, tasks: readonly Task[]): readonly Effect[] {
  return groupTasks(merged, tasks).map((group) => toEffect(merged, group));
}

function toEffect(merged: MergedReview, group: Group<JoinedTask>): Effect {
  const [first] = group;
  const hasMovedOnSameHosts = first.movedFrom && keyOfScope(first.movedFrom) === keyOfScope(first);
  const sign = hasMovedOnSameHosts ? '~' : signs[first.status];
  const isSingle = group.length === 1;
  return {
    ...joinScopes(group),
    rows: isSingle ? describeTask(merged, sign, first) : describeGroup(merged, sign, group),
    sign,
    noun: 'task',
    names: group.map(titleOf),
    causes: unite(
      group.flatMap(({ uses }) => uses),
      ({ causes }) => causes,
    ),
    // Several tasks that come or go with their role (`isOfRole`) do not count as edited.
    isEdited: first.isEdited && (isSingle || !first.isOfRole),
    // Effects with the same origin are results of one task on different hosts, which the page may fold.
    ...(isSingle && { origin: first.status + first.place.text }),
  };
}

/** As Ansible prints it, such as `nginx : Install`. */
export function titleOf(task: ShownTask): string {
  const { kind, role, name } = task;
  if (countsAsTask(task))
    return (role === undefined ? '' : `${role} : `) + shorten(name ?? nameModule(task), 80);
  if (name === undefined) return kind;
  return `${kind} ${kind === 'play' ? `"${shorten(name, 80)}"` : name}`;
}

/** False for the entry of a whole play, playbook or role. */
function countsAsTask({ kind }: ShownTask): boolean {
  return kind === 'task' || kind === 'vault' || kind === 'unread';
}

function describeTask(merged: MergedReview, sign: Sign, task: JoinedTask): Entry {
  const { status, name, onlyWith, uses, lines } = task;
  const shown = merged.isVerbose ? lines : lines.slice(0, countShownLines(task));
  const readers = unite(uses, (use) => use.readers).map((reader) => `"${shorten(reader, 60)}"`);
  const editedWhen = lines.find(({ key }) => key === 'when')?.text;
  // `label` is a word such as "rescue", and `condition` says what a run has yet to decide.
  const [label, condition] = describeWays(uses, merged.isVerbose, editedWhen);
  const namesModule = name !== undefined && countsAsTask(task);
  const hasStopped = status === 'no longer run';
  const inline = inlineOf(shown);
  const remarks = [
    shown.length < lines.length ? `… and ${lines.length - shown.length} more; -v lists all` : '',
    explain(task),
    readers.length === 0
      ? ''
      : `its result is read by ${nameSome(readers, merged.isVerbose ? Infinity : 3)}`,
  ];
  return [
    row(sign, [
      titleOf(task),
      // The module without its collection: `apt` for `ansible.builtin.apt`.
      namesModule ? nameModule(task).replace(/^.*\./, '') : '',
      describeStatus(merged, [task]),
      inline,
      label,
      // "no longer runs  if x" would say that it still runs otherwise.
      hasStopped && condition !== '' ? `(it ran ${condition})` : condition,
      onlyWith && `only with --tags ${onlyWith.join(',')}`,
      hasStopped ? '' : describeNotified(uses),
      at(task.place),
    ]),
    ...(inline ? [] : shown).map(showLine),
    ...remarks.filter(Boolean).map(remark),
  ];
}

/**
 * How many lines of a task are shown without `-v`. An edited task shows all, except that a few items are enough for
 * a loop that is added or removed whole.
 */
function countShownLines(task: JoinedTask): number {
  if (!task.isEdited) return 20;
  // `isOfItems` says that only some items of the loop start or stop, and these are all shown. A task that starts or
  // stops as a whole lists its items in lines without a sign.
  const listsWholeLoop =
    startsOrStops(task) && !task.isOfItems && task.lines.every(({ sign }) => sign === ' ');
  return listsWholeLoop && task.lines.length > 4 ? 3 : Infinity;
}

/** One entry for several tasks with the same cause. It counts them, and shows the lines that they share. */
function describeGroup(merged: MergedReview, sign: Sign, group: Group<JoinedTask>): Entry {
  const [first] = group;
  const roles = group.every(({ role }) => role) ? unite(group, ({ role = '' }) => role) : [];
  const placeCount = countPlaces(group);
  const count = counted(placeCount, first.kind === 'play' ? 'play' : 'task');
  const names = group.map((task) =>
    task.name === undefined ? nameModule(task) : `"${shorten(task.name, 40)}"`,
  );
  // Tasks that start or stop have different arguments. They share at most an edited `when` that they all inherit
  // (`inheritedCondition`), which is then the first of their lines.
  const sharedLines = startsOrStops(first)
    ? first.lines.slice(0, first.inheritedCondition === undefined ? 0 : 1)
    : first.lines;
  const inline = inlineOf(sharedLines);
  const guards = keepShared(group.map((task) => task.guards));
  const labels = keepShared(group.map(({ uses }) => listLabels(uses)));

  return [
    row(sign, [
      roles.length === 0 ? count : `${nameSome(roles)} : ${count}`,
      describeStatus(merged, group),
      inline,
      // Added tasks show the `when` (`guards`) and the labels, such as "rescue", that all of them have.
      ...(first.status === 'added' && sharedLines.length === 0
        ? describeWays([{ hosts: [], conditions: guards, guards, labels }], false)
        : []),
      aside(nameSome(names)),
      // Tasks at several places show no place. If they start or stop, they show their playbooks instead.
      placeCount === 1
        ? at(first.place)
        : aside(startsOrStops(first) ? nameSome(group.flatMap(({ playbooks }) => playbooks)) : ''),
    ]),
    ...(inline ? [] : sharedLines).map(showLine),
    ...[explain(first)].filter(Boolean).map(remark),
  ];
}

export function countPlaces(tasks: readonly Pick<ShownTask, 'place'>[]): number {
  return new Set(tasks.map(({ place }) => place.text)).size;
}

/** What happens to the tasks, if their sign does not say it. */
function describeStatus(merged: MergedReview, group: Group<JoinedTask>): string {
  const [task] = group;
  const { status, movedFrom } = task;
  const runs = countPlaces(group) === 1 ? 'runs' : 'run';
  if (movedFrom !== undefined) {
    const hosts =
      keyOfScope(movedFrom) === keyOfScope(task) ? [] : [describeScope(merged, movedFrom)];
    const playbooks =
      movedFrom.playbooks.join() === task.playbooks.join() ? [] : [nameSome(movedFrom.playbooks)];
    return `moved here from ${[...hosts, ...playbooks].join(' in ')}`;
  }
  const isOfItems = group.every(({ uses }) =>
    uses.every((use) => startsOrStops(use) && use.isOfItems),
  );
  if (isOfItems)
    return status === 'added' ? `${runs} for more items` : `no longer ${runs} for some items`;
  // `isRepeat` says that the task goes with its play, while the host keeps its role in another play.
  const isRepeat = group.every((member) => startsOrStops(member) && member.isRepeat);
  if (status === 'no longer run')
    return `no longer ${runs}${isRepeat ? ' in this play, but another play has the role' : ''}`;
  if (status === 'moved') return `${isCertain(task) ? runs : 'may run'} in another order`;
  if (status === 'may change' && explain(task) === '') return status;
  return status === 'works again' ? 'loads again' : '';
}

/** The remark below a task that says why it may change or fail. Empty if the page says that elsewhere. */
function explain(task: ShownTask): string {
  const { status, reason } = task;
  const missingName = findMissingName(task);
  if (missingName?.isExpected) return describeExpected(missingName.name);
  // The section "Not known" already says that an added role is missing.
  if (task.kind === 'role' && startsOrStops(task)) return '';
  // The changed inputs stand beside the task as its causes.
  if (findUncertainty(task, 'changed inputs') && task.causes.length > 0) return '';
  return status === 'may change' && reason !== undefined
    ? `may change, because ${reason}`
    : (reason ?? '');
}

export function describeExpected(name: string): string {
  return `needs ${name}, which the play expects from the run, as with -e ${name}=VALUE`;
}

/** The cell for a single short line, which then stands beside the name of its task and not below it. */
function inlineOf([only, second]: readonly ChangeLine[]): Cell | undefined {
  if (!only || second || only.isRemark || only.text.length > maxInline) return undefined;
  // A line with `+` or `-` qualifies only if it has a `key`, the argument or keyword that it is about.
  return only.sign === ' ' || only.key ? value(`${only.sign} ${only.text}`.trim()) : undefined;
}
