/** Counts the evaluated calls of a comparison, and says when the remaining hosts must be left out. */
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { isGuest, type Step } from '../../../ansible/analysis/plays/steps.js';

/** `calls` limits the work for all hosts, and `guests` that for the stand-ins of groups and hosts which no play names. */
export type WorkLimit = 'calls' | 'guests';

/**
 * The most calls. A hundred segments of a written file count as one more call. Guests have a lower limit, because each
 * joins every play that reads its variables, so that their work grows with guests times plays.
 */
const maxWork: Readonly<Record<WorkLimit, number>> = { calls: 200_000, guests: 10_000 };

export interface WorkCounter {
  /** A call that several hosts share counts once. */
  readonly count: (call: Call, host: string) => void;
  /** The limit that keeps a host from being compared in the playbook of a step, if there is one. */
  readonly findExceeded: (step: Step, host: string) => WorkLimit | undefined;
}

export function createWorkCounter(): WorkCounter {
  const counted = new WeakSet<Call>();
  const work = { calls: 0, guests: 0 };
  return {
    count(call, host) {
      if (counted.has(call)) return;
      counted.add(call);
      const cost = 1 + countSegments(call) / 100;
      work.calls += cost;
      if (isGuest(call.step, host)) work.guests += cost;
    },
    findExceeded(step, host) {
      if (work.guests > maxWork.guests && isGuest(step, host)) return 'guests';
      return work.calls > maxWork.calls ? 'calls' : undefined;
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
