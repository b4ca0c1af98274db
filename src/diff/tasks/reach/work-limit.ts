/**
 * Limits the time that `diff` spends on tasks. Work is counted in *units*, and not in seconds, so the same change
 * always gives the same review. One unit is one simple *call* of a module on one host: a task with 3 items and other
 * arguments on each of 100 hosts costs about 300.
 *
 * Past the limit, only the tasks next to an edit are still compared. Each later *stage* of the review, such as the
 * search for the other tasks that write a changed file, then has a small reserve. A review with `--fail-on`, a *gate*,
 * goes on much longer.
 */
import type { Catalog } from '../../../analysis/catalog/catalog.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { isGuest, type Step } from '../../../analysis/traces/steps.js';
import { effortOf } from '../../../analysis/host-files/effort.js';
import { unite } from '../../model/lists.js';

/**
 * Which limit has cut a comparison short.
 * - `calls`: the limit on the work for all hosts.
 * - `guests`: the limit on the work for *guests*. If the hosts are not known, these are the made-up hosts for the
 *   groups and hosts that no play names.
 * - `shown`: a gate has passed the limit on calls, and keeps only the differences that may make it fail.
 * - `gate`: a gate gives up.
 */
export type WorkLimit = 'calls' | 'guests' | 'shown' | 'gate';

/** The limit on calls. The lower one is for a user who has not asked for tasks, and is worth about five seconds. */
const maxCalls = { asked: 200_000, unasked: 15_000 };

/** Each guest joins every play that reads its variables, so that their work grows with guests times plays. */
const maxOfGuests = 10_000;

/**
 * The inventories of a review share the limit on calls, but each gets at least this part, so that it shows something.
 */
const shareOfInventory = 1 / 10;

/**
 * The *reserve*, as a part of the limit on calls. Each stage may take that much beyond the limit, to finish what the
 * earlier ones have found.
 */
const shareOfReserve = 1 / 4;

/**
 * The part of the limit for `searchDoubts`. It is small, because little is lost without those searches: the review then
 * says that the limit was exceeded, and that tasks may change.
 */
const shareOfDoubts = 1 / 6;

/** The work that all inventories of a review share. */
export interface ReviewWork {
  readonly limit: keyof typeof maxCalls;
  /** The work for one inventory past which a gate gives up. */
  readonly maxOfGate: number;
  /** For each inventory that has been compared so far, a function that gives its work. */
  readonly spent: (() => number)[];
}

export function startReviewWork(isAsked: boolean): ReviewWork {
  return { limit: isAsked ? 'asked' : 'unasked', maxOfGate: 2_000_000, spent: [] };
}

/**
 * How many of each take about as much time and memory as one unit. For example, ten evaluated expressions count as one.
 */
const perUnit = {
  expressions: 10,
  /** Values that the arguments, conditions and templates of tasks read. */
  reads: 14,
  /** Values that are read to follow the plays, as for the name of an included file. */
  readsOfPlays: 7,
  /** Pieces of text in a rendered file. */
  segments: 400,
  /** Calls that an earlier host has made too, and skipped tasks. */
  sharedCalls: 200,
  /** Tasks and other places of a playbook that are lined up with those of the other side. */
  stops: 5,
  /** Values that only a run knows, and whose inputs are worked out. */
  traces: 1.25,
};

export interface WorkCounter extends Pick<ReviewWork, 'limit'> {
  /** A call that an earlier host has made too counts far less. */
  readonly count: (call: Call, host: string) => void;
  /** Counts a task at which a host makes no call. */
  readonly countSkip: () => void;
  /** Counts the tasks and other places of a playbook that were traced and lined up, whichever hosts get there. */
  readonly countStops: (count: number) => void;
  /** Whether the work has passed the limit on calls, so that no host is compared in full any more. */
  readonly isOverLimit: () => boolean;
  /** The limit that keeps a host from being compared in the playbook of a step, if there is one. */
  readonly findExceeded: (step: Step, host: string) => WorkLimit | undefined;
  /** Whether even a gate must stop. */
  readonly isPastGate: () => boolean;
  /**
   * Starts a stage, such as the search for the other writers of a file. The result says whether that has spent its
   * reserve.
   */
  readonly startStage: () => () => boolean;
  /**
   * Runs a search for whether calls that look equal may differ in a part that was not evaluated. Undefined if such
   * searches have spent their share.
   */
  readonly searchDoubts: <T>(search: () => T) => T | undefined;
}

/**
 * Starts counting for one inventory. `catalogs` evaluate the tasks of its sides. The work includes all that they
 * evaluate from now on, also for skipped tasks, and for the conditions, loops and file names that are needed to follow
 * the plays.
 */
export function createWorkCounter(catalogs: readonly Catalog[], ofReview: ReviewWork): WorkCounter {
  const max = maxCalls[ofReview.limit];
  // What the earlier inventories of the review have left over.
  const leftOver = ofReview.spent.reduce((rest, spent) => rest - spent(), max);
  const limit = Math.max(leftOver, max * shareOfInventory);
  const reserve = limit * shareOfReserve;
  const counted = new WeakSet<Call>();
  const countEvaluations = createEvaluationCounter(catalogs);
  const evaluationsAtStart = countEvaluations();
  // The units so far. `guests` and `doubts` are parts of the total, which have limits of their own.
  const work = { calls: 0, guests: 0, doubts: 0 };
  const total = (): number => work.calls + countEvaluations() - evaluationsAtStart;
  ofReview.spent.push(total);
  return {
    limit: ofReview.limit,
    count(call, host) {
      work.calls += 1 / perUnit.sharedCalls;
      if (counted.has(call)) return;
      counted.add(call);
      const segmentCount = call.files.reduce(
        (sum, { content }) => sum + ('segments' in content ? content.segments.length : 0),
        0,
      );
      // A source that only a run knows may have a thousand candidates, and each is a file.
      const cost = Math.max(1, call.files.length) + segmentCount / perUnit.segments;
      work.calls += cost;
      if (isGuest(call.step, host)) work.guests += cost;
    },
    countSkip() {
      work.calls += 1 / perUnit.sharedCalls;
    },
    countStops(count) {
      work.calls += count / perUnit.stops;
    },
    isOverLimit: () => total() > limit,
    findExceeded(step, host) {
      if (work.guests > maxOfGuests && isGuest(step, host)) return 'guests';
      return total() > limit ? 'calls' : undefined;
    },
    isPastGate: () => total() > ofReview.maxOfGate,
    searchDoubts(search) {
      if (work.doubts > limit * shareOfDoubts) return undefined;
      const before = total();
      const result = search();
      work.doubts += total() - before;
      return result;
    },
    startStage() {
      const ceiling = Math.max(total(), limit) + reserve;
      return () => total() > ceiling;
    },
  };
}

/**
 * Returns a function that gives, in units, the expressions and variables that were evaluated for the catalogs so far.
 */
function createEvaluationCounter(catalogs: readonly Catalog[]): () => number {
  const efforts = unite(catalogs, ({ plays }) => effortOf(plays.project));
  const runners = unite(catalogs, ({ interpreter }) => interpreter.templates);
  return () =>
    efforts.reduce(
      (sum, { expressions, reads, traces }) =>
        sum + expressions / perUnit.expressions + reads / perUnit.reads + traces / perUnit.traces,
      runners.reduce((sum, { countReads }) => sum + countReads() / perUnit.readsOfPlays, 0),
    );
}
