/**
 * Finds the moves that no single host sees, because they only change which host comes first:
 *
 *     - {hosts: web, tasks: [command: start]}      # these two plays have swapped places
 *     - {hosts: db, tasks: [command: migrate]}
 *
 * All tasks that pass the same task together are one difference.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { listCallsAt } from '../../../analysis/catalog/stops.js';
import { isWork, listBatches, type Step } from '../../../analysis/traces/steps.js';
import { itemAt } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { longestIncreasingSubsequence } from '../../../base/data/increasing.js';
import { memo, once } from '../../../base/data/memo.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { Row } from '../reach/align-stops.js';
import type { Difference, MayEvaluate, Move } from '../differences.js';
import type { PlaybookPair } from '../reach/pair-playbooks.js';
import type { CallComparer, PlacedCall } from './call-comparer.js';

export interface OrderRequest extends PlaybookPair {
  readonly rows: readonly Row[];
  readonly comparer: CallComparer;
  /** The paired calls of each host whose rows differ. */
  readonly displaced: readonly (Both<PlacedCall> & { readonly host: string })[];
  readonly mayEvaluate: MayEvaluate;
}

/** A task that both sides have, or the start of such a play. */
interface Item {
  readonly rows: Both<number>;
  readonly steps: Both<Step>;
  /** The hosts that run it on both sides, each with its first call. */
  readonly callsByHost: () => ReadonlyMap<string, Both<Call>>;
}

/** `differences` are those of the single hosts in this playbook. */
export function listMovesBetweenHosts(
  request: OrderRequest,
  differences: readonly Difference[],
): readonly Difference[] {
  const { comparer, standIn, displaced } = request;
  const items = listItems(request, displaced.length === 0 ? isPlay : () => true);
  const plays = items.filter(({ steps }) => isPlay(steps.new));
  const tasks = items.filter(({ steps }) => hasFixedPlace(steps.old) && hasFixedPlace(steps.new));
  const shown = new Set(
    differences.flatMap(({ hasMoved, calls }) =>
      hasMoved === 'no' ? [] : (calls.new?.step ?? []),
    ),
  );
  const tasksByRun = groupedBy(tasks, ({ steps }) => steps.new.run);
  const passings = groupedBy(findPassing(tasks, shown), ({ task }) => task.steps.new.run);
  const moves = [
    ...plays.flatMap(compareBatches),
    ...[...passings].flatMap(([run, ofRun]) =>
      Array.from(groupedBy(ofRun, ({ passed }) => passed).values(), (group) =>
        toMove(request, group, tasksByRun.get(run) ?? []),
      ),
    ),
  ];
  return moves.flatMap(({ callsByHost, move }) => {
    const mayStay = move.kind !== 'batches' && move.passed.conditions.length > 0;
    const hasMoved = mayStay ? 'may' : 'yes';
    return Array.from(callsByHost, ([host, calls]): Difference => {
      return { host, calls, comparer, standIn, causes: 0n, hasMoved, move };
    });
  });
}

function isPlay({ kind }: Step): boolean {
  return kind === 'play';
}

/** Handlers run only if they are notified, and the files that a computed name gives have no order of their own. */
function hasFixedPlace(step: Step): boolean {
  const { task, isHandler, scope } = step;
  const isChosen = scope.hosts !== undefined || scope.conditions.some(({ isGuess }) => isGuess);
  return isWork(step) && task?.action !== 'meta' && !isHandler && !isChosen;
}

/** In their new order. A host that only changes from one play to another moves no task. */
function listItems(
  { rows, displaced, hosts, catalogs, mayEvaluate }: OrderRequest,
  isWanted: (step: Step) => boolean,
): readonly Item[] {
  const inPlace = rows.flatMap(({ old, new: current }, row): Item | [] => {
    if (old?.kind !== 'step' || current?.kind !== 'step' || !isWanted(current.step)) return [];
    const findCalls = (host: string): (readonly [string, Both<Call>])[] => {
      if (!mayEvaluate(current.step, host)) return [];
      const [before] = listCallsAt(catalogs.old, old, host);
      const [after] = before ? listCallsAt(catalogs.new, current, host) : [];
      return before && after ? [[host, { old: before, new: after }]] : [];
    };
    return {
      rows: { old: row, new: row },
      steps: { old: old.step, new: current.step },
      callsByHost: once(() => new Map(hosts.flatMap(findCalls))),
    };
  });
  const pairs = displaced.filter((pair) => !rows[pair.old.row]?.new && !rows[pair.new.row]?.old);
  const elsewhere = Array.from(
    groupedBy(pairs, (pair) => `${pair.old.row} ${pair.new.row}`).values(),
    (group): Item => {
      const calls = new Map<string, Both<Call>>();
      for (const pair of group) memo(calls, pair.host, () => mapBoth(pair, ({ call }) => call));
      return {
        rows: mapBoth(group[0], ({ row }) => row),
        steps: mapBoth(group[0], ({ call }) => call.step),
        callsByHost: () => calls,
      };
    },
  );
  return [...inPlace, ...elsewhere].sort(
    (left, right) => left.rows.new - right.rows.new || left.rows.old - right.rows.old,
  );
}

interface Passing {
  readonly task: Item;
  /** The nearest task of other hosts that it has passed. */
  readonly passed: Item;
}

function haveSwapped({ rows: left }: Item, { rows: right }: Item): boolean {
  return (left.old - right.old) * (left.new - right.new) < 0;
}

/** The fewest tasks that have to move to give the new order. `shown` has those whose move some host sees. */
function findPassing(tasks: readonly Item[], shown: ReadonlySet<Step>): readonly Passing[] {
  const staying = longestIncreasingSubsequence(
    tasks.map(({ rows }, index) => rows.old * tasks.length + index),
  );
  const moved = new Set<Item>();
  return tasks.flatMap((task, index): Passing | [] => {
    if (staying.has(index) || shown.has(task.steps.new) || task.callsByHost().size === 0) return [];
    const isPassed = (other: Item | undefined): other is Item =>
      other !== undefined &&
      haveSwapped(task, other) &&
      !moved.has(other) &&
      !shown.has(other.steps.new) &&
      areOnOtherHosts(task, other);
    for (let distance = 1; distance < tasks.length; distance++) {
      const passed = [tasks[index - distance], tasks[index + distance]].find(isPassed);
      if (passed === undefined) continue;
      moved.add(task);
      return { task, passed };
    }
    return [];
  });
}

function areOnOtherHosts(task: Item, other: Item): boolean {
  const hosts = [...other.callsByHost().keys()];
  return hosts.length > 0 && !hosts.some((host) => task.callsByHost().has(host));
}

interface FoundMove {
  readonly callsByHost: ReadonlyMap<string, Both<Call>>;
  readonly move: Move;
}

/** The play stands for its tasks if all of them have passed. Otherwise the first task does. */
function toMove(
  { catalogs }: OrderRequest,
  group: readonly [Passing, ...Passing[]],
  tasksOfPlay: readonly Item[],
): FoundMove {
  const [{ task, passed }] = group;
  const findStart = ({ steps }: Item, host: string): Both<Call> | undefined => {
    const { old, new: current } = mapBoth(steps, ({ run }, key) =>
      listCallsAt(catalogs[key], { kind: 'step', step: itemAt(run.steps, 0) }, host).at(0),
    );
    return old && current && { old, new: current };
  };
  const isWholePlay = tasksOfPlay.every(
    (other) => haveSwapped(other, passed) && other.steps.old.run !== passed.steps.old.run,
  );
  const hosts = new Set(group.flatMap((member) => [...member.task.callsByHost().keys()]));
  const starts = [...hosts].flatMap((host) => {
    const calls = findStart(task, host);
    return calls ? [[host, calls] as const] : [];
  });
  const [passedHost, passedCalls] = itemAt([...passed.callsByHost()], 0);
  return {
    callsByHost: isWholePlay ? new Map(starts) : task.callsByHost(),
    move: {
      kind: task.rows.new < passed.rows.new ? 'before' : 'after',
      passed: ((isWholePlay ? findStart(passed, passedHost) : undefined) ?? passedCalls).new,
      passedHosts: [...passed.callsByHost().keys()],
      tasks: group.map((member) => member.task.steps),
    },
  };
}

/**
 * With `serial`, the order of the hosts decides which get the whole play first, so `canary:rest` differs from
 * `rest:canary`. Hosts that come or go do not count.
 */
function compareBatches({ steps, callsByHost }: Item): FoundMove | [] {
  const batches = mapBoth(steps, listBatches);
  const isInBoth = (host: string): boolean => batches.old.has(host) && batches.new.has(host);
  const order = mapBoth(batches, (byHost) => [...byHost.keys()].filter(isInBoth));
  const start = order.new.findIndex(
    (host, index) => batches.new.get(host) !== batches.new.get(itemAt(order.old, index)),
  );
  if (start < 0) return [];
  const hosts = mapBoth(order, (names) => names.slice(start));
  return { callsByHost: callsByHost(), move: { kind: 'batches', hosts } };
}
