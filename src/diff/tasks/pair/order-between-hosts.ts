/**
 * Finds the changes of order that no single host sees, because they only change which host comes first:
 *
 *     - {hosts: web, tasks: [command: start]}      # these two plays have swapped places
 *     - {hosts: db, tasks: [command: migrate]}
 *
 * Here `start` has *passed* `migrate`: the two now run in the opposite order. All tasks of a play that pass the same
 * task are reported as one move. A play with `serial` whose hosts get into other batches is a move too.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { listCallsAt } from '../../../analysis/catalog/stops.js';
import { isWork, listBatches, type Step } from '../../../analysis/traces/steps.js';
import { itemAt } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { longestIncreasingSubsequence } from '../../../base/data/increasing.js';
import { memo, once } from '../../../base/data/memo.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { Difference, MayEvaluate, Move } from '../differences.js';
import type { Catalog } from '../../../analysis/catalog/catalog.js';
import type { PlaybookComparison } from '../playbook-comparison.js';
import type { SideKey } from '../../model/model.js';
import { stepsOfRow } from '../reach/align-stops.js';
import { splitBy } from '../../model/lists.js';

/** A *step* that both sides have: a task, or the start of a play. Its `run` is the run of the play that it is in. */
interface PairedStep {
  /** Its position on each side. The sides of the playbook are lined up in *rows*, as in a diff of texts. */
  readonly rows: Both<number>;
  readonly steps: Both<Step>;
  /** The hosts that run it on both sides, each with its first *call* there, the module with evaluated arguments. */
  readonly callsByHost: () => ReadonlyMap<string, Both<Call>>;
}

/** `differences` has what the comparison of each single host has found. The moves in it are not reported again. */
export function listMovesBetweenHosts(
  playbook: PlaybookComparison,
  differences: readonly Difference[],
): readonly Difference[] {
  const { comparer, standIn } = playbook;
  const pairedSteps = listPairedSteps(playbook);
  const plays = pairedSteps.filter(({ steps }) => steps.new.kind === 'play');
  const tasks = pairedSteps.filter(
    ({ steps }) => hasFixedPlace(steps.old) && hasFixedPlace(steps.new),
  );
  const alreadyReported = new Set(
    differences.flatMap(({ hasMoved, calls }) =>
      hasMoved === 'no' ? [] : (calls.new?.step ?? []),
    ),
  );
  const tasksByRun = groupedBy(tasks, ({ steps }) => steps.new.run);
  const passings = groupedBy(findPassing(tasks, alreadyReported), ({ task }) => task.steps.new.run);
  const moves = [
    ...plays.flatMap(compareBatches),
    ...[...passings].flatMap(([run, ofRun]) =>
      splitBy(ofRun, ({ passed }) => passed).map((group) =>
        toMove(playbook, group, tasksByRun.get(run) ?? []),
      ),
    ),
  ];
  return moves.flatMap(({ callsByHost, move }) => {
    // If only a run decides whether the passed task happens, the move is only possible.
    const mayStay = move.kind !== 'batches' && move.passed.conditions.length > 0;
    return Array.from(callsByHost, ([host, calls]): Difference => ({
      host,
      calls,
      comparer,
      standIn,
      // The empty set: no changed variable or file is behind a move.
      causes: 0n,
      hasMoved: mayStay ? 'may' : 'yes',
      move,
    }));
  });
}

/**
 * Whether a step is a task that acts on a host at a fixed place in the order. Handlers run only if they are notified.
 * The files that `include_tasks: "{{ os }}.yml"` may load are alternatives, and have no order among themselves.
 */
function hasFixedPlace(step: Step): boolean {
  const { task, isHandler, scope } = step;
  const isInComputedInclude =
    scope.hosts !== undefined || scope.conditions.some(({ isGuess }) => isGuess);
  return isWork(step) && task?.action !== 'meta' && !isHandler && !isInComputedInclude;
}

/**
 * The steps that both sides have, in their new order. Some share a row. The others are found through `displaced`, which
 * has the old and new calls of one host that were paired across different rows.
 */
function listPairedSteps({
  rows,
  displaced,
  hosts,
  catalogs,
  mayEvaluate,
}: PlaybookComparison): readonly PairedStep[] {
  const inPlace = rows.flatMap((stops, row): PairedStep | [] => {
    const steps = stepsOfRow(stops);
    // If no call has changed its row, no task has moved, and only the batches of plays can differ.
    if (steps === undefined || (displaced.length === 0 && steps.new.kind !== 'play')) return [];
    const callsByHost = once(() => indexFirstCalls(catalogs, steps, hosts, mayEvaluate));
    return { rows: { old: row, new: row }, steps, callsByHost };
  });
  // A task that has moved leaves its old row without a new side, and comes into a row without an old side. If either
  // row has both sides, the tasks have stayed, and a host has only changed from one play to another.
  const pairs = displaced.filter((pair) => !rows[pair.old.row]?.new && !rows[pair.new.row]?.old);
  const inOtherRows = splitBy(pairs, (pair) => `${pair.old.row} ${pair.new.row}`).map(
    (group): PairedStep => {
      const calls = new Map<string, Both<Call>>();
      for (const pair of group) memo(calls, pair.host, () => mapBoth(pair, ({ call }) => call));
      return {
        rows: mapBoth(group[0], ({ row }) => row),
        steps: mapBoth(group[0], ({ call }) => call.step),
        callsByHost: () => calls,
      };
    },
  );
  return [...inPlace, ...inOtherRows].sort(
    (left, right) => left.rows.new - right.rows.new || left.rows.old - right.rows.old,
  );
}

/** For each host that runs a step on both sides, its first call there. */
function indexFirstCalls(
  catalogs: Both<Catalog>,
  steps: Both<Step>,
  hosts: Iterable<string>,
  mayEvaluate: MayEvaluate = () => true,
): ReadonlyMap<string, Both<Call>> {
  const byHost = new Map<string, Both<Call>>();
  for (const host of hosts) {
    const findCall = (key: SideKey): Call | undefined =>
      listCallsAt(catalogs[key], { kind: 'step', step: steps[key] }, host)[0];
    // `mayEvaluate` is false once the limit on the work is reached.
    const old = mayEvaluate(steps.new, host) && findCall('old');
    const current = old && findCall('new');
    if (old && current) byHost.set(host, { old, new: current });
  }
  return byHost;
}

interface Passing {
  readonly task: PairedStep;
  /** The nearest task of other hosts that it has passed. */
  readonly passed: PairedStep;
}

/** Whether two steps are in one order on the old side, and in the opposite order on the new side. */
function haveSwapped({ rows: left }: PairedStep, { rows: right }: PairedStep): boolean {
  return (left.old - right.old) * (left.new - right.new) < 0;
}

/** Finds the fewest tasks that have to move to give the new order, each with a task that it has passed. */
function findPassing(
  tasks: readonly PairedStep[],
  alreadyReported: ReadonlySet<Step>,
): readonly Passing[] {
  // The longest series of tasks that keeps its old order stays. The index only breaks ties between equal old rows.
  const staying = longestIncreasingSubsequence(
    tasks.map(({ rows }, index) => rows.old * tasks.length + index),
  );
  // The tasks that have got a `Passing` so far.
  const moved = new Set<PairedStep>();
  return tasks.flatMap((task, index): Passing | [] => {
    if (staying.has(index) || alreadyReported.has(task.steps.new) || task.callsByHost().size === 0)
      return [];
    const isPassedOnOtherHosts = (other: PairedStep | undefined): other is PairedStep =>
      other !== undefined &&
      haveSwapped(task, other) &&
      !moved.has(other) &&
      !alreadyReported.has(other.steps.new) &&
      other.callsByHost().size > 0 &&
      !listHosts(other).some((host) => task.callsByHost().has(host));
    // Look outwards from the task for the nearest one that it has passed. Neither task of a swap is reported twice.
    for (let distance = 1; distance < tasks.length; distance++) {
      const passed = [tasks[index - distance], tasks[index + distance]].find(isPassedOnOtherHosts);
      if (passed === undefined) continue;
      moved.add(task);
      return { task, passed };
    }
    return [];
  });
}

function listHosts({ callsByHost }: PairedStep): readonly string[] {
  return [...callsByHost().keys()];
}

interface FoundMove {
  readonly callsByHost: ReadonlyMap<string, Both<Call>>;
  readonly move: Move;
}

/**
 * `group` has the tasks of one play that pass the same task. If all tasks of the play have passed it, the move is shown
 * for the play, and otherwise for the first task.
 */
function toMove(
  { catalogs }: PlaybookComparison,
  group: readonly [Passing, ...Passing[]],
  tasksOfPlay: readonly PairedStep[],
): FoundMove {
  const [{ task, passed }] = group;
  /** The calls that these hosts make at the start of the play around a task. */
  const indexPlayCalls = (
    { steps }: PairedStep,
    hosts: Iterable<string>,
  ): FoundMove['callsByHost'] =>
    indexFirstCalls(
      catalogs,
      mapBoth(steps, ({ run }) => itemAt(run.steps, 0)),
      hosts,
    );
  // A play has not moved as a whole if one of its tasks was in the same play as the passed task on the old side.
  const isWholePlay = tasksOfPlay.every(
    (other) => haveSwapped(other, passed) && other.steps.old.run !== passed.steps.old.run,
  );
  const hosts = new Set(group.flatMap((member) => listHosts(member.task)));
  // The call of any one host serves to name what was passed. For a whole play, that is the start of the other play, and
  // otherwise the passed task.
  const [passedHost, passedCalls] = itemAt([...passed.callsByHost()], 0);
  const passedPlay = isWholePlay ? indexPlayCalls(passed, [passedHost]).get(passedHost) : undefined;
  return {
    callsByHost: isWholePlay ? indexPlayCalls(task, hosts) : task.callsByHost(),
    move: {
      kind: task.rows.new < passed.rows.new ? 'before' : 'after',
      passed: (passedPlay ?? passedCalls).new,
      passedHosts: listHosts(passed),
      tasks: group.map((member) => member.task.steps),
    },
  };
}

/**
 * With `serial`, the order of the hosts decides which get the whole play first, so `canary:rest` differs from
 * `rest:canary`. Hosts that come or go do not count.
 */
function compareBatches({ steps, callsByHost }: PairedStep): FoundMove | [] {
  const batches = mapBoth(steps, listBatches);
  const isInBoth = (host: string): boolean => batches.old.has(host) && batches.new.has(host);
  const order = mapBoth(batches, (byHost) => [...byHost.keys()].filter(isInBoth));
  // The first position at which the old and the new order have hosts of different batches, both by their new numbers.
  // With `serial: 2`, `a b c d` → `b a c d` has none, and `a b c d` → `a c b d` has one at `c`.
  const start = order.new.findIndex(
    (host, index) => batches.new.get(host) !== batches.new.get(itemAt(order.old, index)),
  );
  if (start < 0) return [];
  const hosts = mapBoth(order, (names) => names.slice(start));
  return { callsByHost: callsByHost(), move: { kind: 'batches', hosts } };
}
