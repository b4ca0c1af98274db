/**
 * Only one play sees the variables of that play and its roles, and `hostvars` lacks them. Their changes therefore stay in
 * that play, unless a task stores something that is made from them.
 */
import type { PlayRun } from '../../../analysis/plays/trace.js';
import type { Step } from '../../../analysis/traces/steps.js';
import type { Row } from './align-stops.js';
import { noCauses, type Causes, type Origins } from './causes.js';

export interface PlayCauses {
  /** The cause for a variable that a step sets in another way. */
  readonly ofVariable: (step: Step, name: string) => Causes;
  /** Drops the causes that belong to other plays. */
  readonly seenAt: (step: Step, causes: Causes) => Causes;
  /** The causes as a step passes them on. What a task sets or registers outlasts its play. */
  readonly passedBy: (step: Step, causes: Causes) => Causes;
}

export function createPlayCauses(origins: Origins, rows: readonly Row[]): PlayCauses {
  const newRuns = new Map<PlayRun, PlayRun>();
  for (const { old, new: current } of rows)
    if (old && current) newRuns.set(old.step.run, current.step.run);
  const runOf = ({ run }: Step): PlayRun => newRuns.get(run) ?? run;
  const byRun = new Map<PlayRun, Causes>();
  const ownAt = (step: Step): Causes => byRun.get(runOf(step)) ?? noCauses;
  return {
    ofVariable(step, name) {
      const cause = origins.add({ kind: 'variable', name, isOfPlay: step.kind !== 'task' });
      byRun.set(runOf(step), ownAt(step) | origins.widen(cause));
      return cause;
    },
    seenAt: (step, causes) => causes && (causes & ~origins.ofPlays()) | (causes & ownAt(step)),
    passedBy: (step, causes) =>
      step.kind === 'task'
        ? origins
            .list(causes & origins.ofPlays())
            .reduce(
              (sum, { kind, name }) => sum | origins.add({ kind, name }),
              causes & ~origins.ofPlays(),
            )
        : causes,
  };
}
