/**
 * Decides which changed tasks share one entry of the review, in three steps:
 *
 * 1. `joinUses`: a task that changes in the same way for `web` and for `db` counts once.
 * 2. `pairMoves`: a task that stops on `web1` and starts on `web2` counts once, as moved.
 * 3. `keyOfCause`: the tasks that change for one cause, such as all those of an added role, form a group.
 */
import {
  nameModule,
  startsOrStops,
  type ShownTask,
  splitBy,
  unite,
  type Group,
} from '../model/review.js';
import { keyOfScope, maxAddedRows } from './effects.js';
import { joinScopes, type MergedReview, type WithInventories } from './merged-review.js';

export type Task = WithInventories<ShownTask>;

/** One task with one result. It joins the `uses` of the task, which differ in hosts, playbooks or conditions. */
export type JoinedTask = Task & {
  readonly uses: Group<Task>;
  /** Set if the task starts to run here because it has moved: the entry that says where it stops. */
  readonly movedFrom?: JoinedTask | undefined;
};

export function groupTasks(
  merged: MergedReview,
  tasks: readonly Task[],
): readonly Group<JoinedTask>[] {
  // With `-v`, each task is its own key, and so gets an entry of its own.
  const byCause = splitBy(pairMoves(joinUses(tasks)), (task) =>
    merged.isVerbose ? task : keyOfCause(task),
  );
  let room = maxAddedRows;
  return byCause.flatMap((group): readonly Group<JoinedTask>[] => {
    // The tasks of a newly written role each get an entry, as long as there is room for them.
    const size = group.reduce((sum, { lines }) => sum + 1 + lines.length, 0);
    if (size > room || !isNewlyWritten(group[0])) return [group];
    room -= size;
    return group.map((task) => [task]);
  });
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
  // `splitBy` leaves out the tasks without a key. Among equal tasks, the first start is paired with the first stop, and
  // so on, but only if there are as many starts as stops.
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
  // What is left shares an entry only if its change comes from the role or play around it, which `isOfRole` says.
  if (!task.isOfRole || kind === 'play') return task;
  // Tasks that start or stop with their whole role.
  if (startsOrStops(task)) return JSON.stringify([status, role, isNewlyWritten(task)]);
  // Unedited tasks that inherit the same change, such as a new `become: true` of their play.
  return key(lines);
}
