/**
 * Keeps a changed variable of a play or role from reaching the tasks that cannot see it. Only that play sees such a
 * variable, and `hostvars` lacks it. A *private* role is one of `include_role` without `public: true`; only its own
 * tasks and the handlers see its variables.
 *
 * A *cause* is one changed thing, here a variable. It leaves its play or role only if a task stores something that is
 * made from it, as `set_fact` does.
 */
import { isPrivateRole } from '../../../analysis/catalog/step-writes.js';
import { listChain, type Step } from '../../../analysis/traces/steps.js';
import type { Row } from './align-stops.js';
import { noCauses, type Causes, type Origins, unionOf } from './causes.js';

export interface PlayCauses {
  /** The cause for a changed variable of a step. One that a task sets, as with `set_fact`, counts in all plays. */
  readonly ofVariable: (step: Step, name: string) => Causes;
  /** Drops the causes that belong to other plays and to the private roles beside a step. */
  readonly seenAt: (step: Step, causes: Causes) => Causes;
  /**
   * The causes that a step gives to what it sets. If that lasts beyond the play or private role, they count everywhere.
   */
  readonly passedBy: (step: Step, causes: Causes) => Causes;
}

export function createPlayCauses(origins: Origins, rows: readonly Row[]): PlayCauses {
  const newSteps = new Map<Step, Step>();
  for (const { old, new: current } of rows)
    if (old && current) newSteps.set(old.step, current.step);
  const onNewSide = (step: Step): Step => newSteps.get(step) ?? step;
  const startOf = (step: Step): Step => onNewSide(step.run.steps[0] ?? step);
  /** The causes that are seen below the start of each play or private role. */
  const forTasks = new Map<Step, Causes>();
  /** All causes of each play, by its start. */
  const forHandlers = new Map<Step, Causes>();
  const findSeen = (step: Step): Causes =>
    step.isHandler
      ? (forHandlers.get(startOf(step)) ?? noCauses)
      : unionOf(
          [startOf(step), ...listChain(step).map(onNewSide)].map(
            (outer) => forTasks.get(outer) ?? noCauses,
          ),
        );
  return {
    ofVariable(step, name) {
      const cause = origins.add({ kind: 'variable', name, isOfPlay: step.kind !== 'task' });
      const add = (seen: Map<Step, Causes>, owner: Step): unknown =>
        seen.set(owner, (seen.get(owner) ?? noCauses) | origins.widen(cause));
      add(forTasks, isPrivateRole(step) ? onNewSide(step) : startOf(step));
      add(forHandlers, startOf(step));
      return cause;
    },
    seenAt(step, causes) {
      const ofPlays = causes & origins.ofPlays();
      return ofPlays === noCauses ? causes : causes & ~(ofPlays & ~findSeen(step));
    },
    passedBy(step, causes) {
      const freed = causes & origins.ofPlays();
      if (freed === noCauses || !outlastsScope(step)) return causes;
      return (
        (causes & ~freed) |
        unionOf(origins.list(freed).map(({ kind, name }) => origins.add({ kind, name })))
      );
    },
  };
}

/**
 * What a task sets lasts beyond its play. The variables of a public role last beyond a private one that includes it.
 */
function outlastsScope(step: Step): boolean {
  return step.kind === 'task' || (!isPrivateRole(step) && listChain(step).some(isPrivateRole));
}
