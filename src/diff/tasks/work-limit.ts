/**
 * Counts the work of a review, and says when the rest must be left out. No host starts beyond the limit, and each stage
 * of the review stops within a reserve.
 */
import type { Call } from '../../analysis/questions/catalog/model.js';
import { isGuest, type Step } from '../../analysis/questions/plays/steps.js';
import { effortOf } from '../../analysis/questions/host-files/effort.js';
import type { Project } from '../../analysis/playbooks/model.js';

/**
 * `calls` limits the work for all hosts, and `guests` that for the stand-ins of groups and hosts which no play names.
 * A gate has two in place of `calls`: past `shown` it keeps only what may stop it, and past `gate` it gives up.
 */
export type WorkLimit = 'calls' | 'guests' | 'shown' | 'gate';

/**
 * The unit of work is one simple call. Guests have a lower limit, because each joins every play that reads its
 * variables, so that their work grows with guests times plays.
 */
const maxWork = { calls: 200_000, guests: 10_000, gate: 2_000_000 };

/** The inventories of a review share the limit on calls, but each gets at least this much, so that it shows something. */
const minOfInventory = 20_000;

/** The *reserve*, as a part of the limit on calls. Each stage may take that much beyond the limit, to finish what the earlier ones have found. */
const shareOfReserve = 1 / 4;

/** The part of the limit that the search for doubts may take. The entry of the limit says much the same as they do. */
const shareOfDoubts = 1 / 6;

/** The work of each inventory that a review has compared so far. */
export type ReviewWork = (() => number)[];

/** How many of each take about as much time and memory as a simple call. */
const perUnit = { expressions: 10, reads: 14, segments: 400, sharedCalls: 200, traces: 1.25 };

export interface WorkCounter {
  /** A call that an earlier host has made too counts far less. */
  readonly count: (call: Call, host: string) => void;
  /** Counts a step at which a host makes no call. */
  readonly countSkip: () => void;
  /** The limit that keeps a host from being compared in the playbook of a step, if there is one. */
  readonly findExceeded: (step: Step, host: string) => WorkLimit | undefined;
  /** Whether even a gate must stop. */
  readonly isPastGate: () => boolean;
  /** Starts a stage, such as the search for the other writers of a file. The result says whether that has spent its reserve. */
  readonly startStage: () => () => boolean;
  /** Runs a search for the doubts about equal calls. Undefined if such searches have spent their share. */
  readonly searchDoubts: <T>(search: () => T) => T | undefined;
}

/** The work includes all that is evaluated in these projects from now on, also for tasks that are skipped. */
export function createWorkCounter(projects: readonly Project[], ofReview: ReviewWork): WorkCounter {
  const left = ofReview.reduce((rest, spent) => rest - spent(), maxWork.calls);
  const limit = Math.max(left, minOfInventory);
  const reserve = limit * shareOfReserve;
  const counted = new WeakSet<Call>();
  const efforts = [...new Set(projects)].map(effortOf);
  const weighEfforts = (): number =>
    efforts.reduce(
      (sum, { expressions, reads, traces }) =>
        sum + expressions / perUnit.expressions + reads / perUnit.reads + traces / perUnit.traces,
      0,
    );
  const earlier = weighEfforts();
  const work = { calls: 0, guests: 0, doubts: 0 };
  const total = (): number => work.calls + weighEfforts() - earlier;
  ofReview.push(total);
  return {
    count(call, host) {
      work.calls += 1 / perUnit.sharedCalls;
      if (counted.has(call)) return;
      counted.add(call);
      // A source that only a run knows may have a thousand candidates, and each is a file.
      const cost = Math.max(1, call.files.length) + countSegments(call) / perUnit.segments;
      work.calls += cost;
      if (isGuest(call.step, host)) work.guests += cost;
    },
    countSkip() {
      work.calls += 1 / perUnit.sharedCalls;
    },
    findExceeded(step, host) {
      if (work.guests > maxWork.guests && isGuest(step, host)) return 'guests';
      return total() > limit ? 'calls' : undefined;
    },
    isPastGate: () => total() > maxWork.gate,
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

/** The size of the files that a call writes. */
export function countSegments({ files }: Call): number {
  return files.reduce(
    (sum, { content }) => sum + ('segments' in content ? content.segments.length : 0),
    0,
  );
}
