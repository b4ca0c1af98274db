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
  splitBy,
  unite,
  type Group,
} from '../model/review.js';
import { listLabels, describeNotified, describeWays } from './conditions.js';
import { keyOfScope, maxAddedRows, type Effect } from './effects.js';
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
import {
  describeScope,
  joinScopes,
  type MergedReview,
  type WithInventories,
} from './merged-review.js';
import { keepShared } from '../../query/render/describe-conditions.js';
import { nameSome } from '../../base/text/some-names.js';

type Task = WithInventories<ShownTask>;

/** One task with one result. It joins the `uses` of the task, which differ in hosts, playbooks or conditions. */
type JoinedTask = Task & {
  readonly uses: Group<Task>;
  /** Set if the task starts to run here because it has moved: the entry that says where it stops. */
  readonly movedFrom?: JoinedTask | undefined;
};

/** A single line of arguments up to this length stands beside the name of its task. */
const maxInline = 100;

/** An `Effect` is the rows of one entry, with the hosts and causes by which the page arranges the entries. */
export function listTaskEffects(merged: MergedReview, tasks: readonly Task[]): readonly Effect[] {
  // With `-v`, each task is its own key, and so gets an entry of its own.
  const byCause = splitBy(pairMoves(joinUses(tasks)), (task) =>
    merged.isVerbose ? task : keyOfCause(task),
  );
  let room = maxAddedRows;
  const groups = byCause.flatMap((group): readonly Group<JoinedTask>[] => {
    // The tasks of a newly written role each get an entry, as long as there is room for them.
    const size = group.reduce((sum, { lines }) => sum + 1 + lines.length, 0);
    if (size > room || !isNewlyWritten(group[0])) return [group];
    room -= size;
    return group.map((task) => [task]);
  });
  return groups.map((group) => toEffect(merged, group));
}

function isNewlyWritten({ status, isEdited, movedFrom }: JoinedTask): boolean {
  return status === 'added' && isEdited && movedFrom === undefined;
}

function joinUses(tasks: readonly Task[]): readonly JoinedTask[] {
  const byResult = splitBy(tasks, (task) => {
    const { place, status, kind, name, lines, reason, standIn, onlyWith } = task;
    const subject = [place.text, kind, nameModule(task), name];
    return JSON.stringify([subject, status, lines, reason, standIn === undefined, onlyWith]);
  });
  return byResult.map((uses) => ({
    ...uses[0],
    ...joinScopes(uses),
    uses,
    playbooks: unite(uses, ({ playbooks }) => playbooks),
    isOfRole: uses.every(({ isOfRole }) => isOfRole),
  }));
}

/**
 * A task that stops on some hosts or in some playbook, and starts with the same text elsewhere, has moved. Only the
 * start is kept.
 */
function pairMoves(tasks: readonly JoinedTask[]): readonly JoinedTask[] {
  const identify = (task: JoinedTask): string | undefined =>
    startsOrStops(task) && task.textDigest !== undefined
      ? JSON.stringify([task.textDigest, task.inventories, task.name, task.role, task.lines])
      : undefined;
  const stoppedByStarted = new Map<JoinedTask, JoinedTask>();
  for (const alike of splitBy(tasks, identify)) {
    const stopping = alike.filter(({ status }) => status === 'no longer run');
    const starting = alike.filter(({ status }) => status === 'added');
    if (starting.length !== stopping.length) continue;
    for (const [index, task] of starting.entries()) {
      const stopped = stopping[index];
      if (stopped && keyOfHostsAndPlaybooks(stopped) !== keyOfHostsAndPlaybooks(task))
        stoppedByStarted.set(task, stopped);
    }
  }
  const movedAway = new Set(stoppedByStarted.values());
  return tasks
    .filter((task) => !movedAway.has(task))
    .map((task) => ({ ...task, movedFrom: stoppedByStarted.get(task) }));
}

/** Equal for tasks that run on the same hosts (their *scope*) in the same playbooks. */
function keyOfHostsAndPlaybooks(task: JoinedTask): string {
  return keyOfScope(task) + task.playbooks.join();
}

/** Equal for the tasks that share an entry. A task that needs an entry of its own is its own key. */
function keyOfCause(task: JoinedTask): unknown {
  const { status, role, lines, kind, movedFrom } = task;
  const inheritedCondition = startsOrStops(task) ? task.inheritedCondition : undefined;
  const key = (...parts: readonly unknown[]): string =>
    JSON.stringify([status, keyOfScope(task), parts]);
  // Tasks that have moved together.
  if (movedFrom) return key(role, keyOfHostsAndPlaybooks(movedFrom), task.playbooks);
  // Unedited tasks that may change for the same reason.
  if (status === 'may change' && lines.length === 0 && !task.isEdited) return key(task.reason);
  // Plays with the same changed keywords.
  if (kind === 'play' && lines.length > 0) return JSON.stringify([status, lines]);
  // Tasks below the same edited `when`.
  if (inheritedCondition !== undefined) return key(role, inheritedCondition);
  // `isOfRole` says that the task starts or stops with its whole role, or only inherits a changed keyword. The tasks of
  // a role then share an entry, and so do the tasks that inherit the same change.
  if (!task.isOfRole || kind === 'play') return task;
  return startsOrStops(task) ? JSON.stringify([status, role, isNewlyWritten(task)]) : key(lines);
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
      status === 'no longer run' && condition !== '' ? `(it ran ${condition})` : condition,
      onlyWith && `only with --tags ${onlyWith.join(',')}`,
      status === 'no longer run' ? '' : describeNotified(uses),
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
  // `isOfItems` says that only some items of the loop start or stop, and these are all shown.
  const listsItems =
    startsOrStops(task) && !task.isOfItems && task.lines.every(({ sign }) => sign === ' ');
  return listsItems && task.lines.length > 4 ? 3 : Infinity;
}

/** One entry for several tasks with the same cause. It counts them, and shows the lines that they share. */
function describeGroup(merged: MergedReview, sign: Sign, group: Group<JoinedTask>): Entry {
  const [first] = group;
  const roles = group.every(({ role }) => role) ? unite(group, ({ role = '' }) => role) : [];
  const count = counted(countPlaces(group), first.kind === 'play' ? 'play' : 'task');
  const names = group.map((task) =>
    task.name === undefined ? nameModule(task) : `"${shorten(task.name, 40)}"`,
  );
  // Tasks that start or stop have different arguments, and share at most an edited `when`.
  const shared = startsOrStops(first)
    ? first.lines.slice(0, first.inheritedCondition === undefined ? 0 : 1)
    : first.lines;
  const inline = inlineOf(shared);
  const guards = keepShared(group.map((task) => task.guards));
  const labels = keepShared(group.map(({ uses }) => listLabels(uses)));

  return [
    row(sign, [
      roles.length === 0 ? count : `${nameSome(roles)} : ${count}`,
      describeStatus(merged, group),
      inline,
      // Added tasks show the `when` (`guards`) and the labels, such as "rescue", that all of them have.
      ...(first.status === 'added' && shared.length === 0
        ? describeWays([{ hosts: [], conditions: guards, guards, labels }], false)
        : []),
      aside(nameSome(names)),
      countPlaces(group) === 1
        ? at(first.place)
        : aside(startsOrStops(first) ? nameSome(group.flatMap(({ playbooks }) => playbooks)) : ''),
    ]),
    ...(inline ? [] : shared).map(showLine),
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
  return only.sign === ' ' || only.key ? value(`${only.sign} ${only.text}`.trim()) : undefined;
}
