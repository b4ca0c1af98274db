/**
 * Keeps a changed variable of a play or role from reaching the tasks that cannot see it. Only that play sees such a
 * variable, and `hostvars` lacks it. A *private* role is one of `include_role` without `public: true`; only its own
 * tasks and the handlers see its variables.
 *
 * A *cause* is one changed thing, here a variable. It leaves its play or role only if a task stores something that is
 * made from it, as `set_fact` does. `Causes` is a bit mask, and `origins.ofPlays()` masks the causes that are bound to
 * a play or role. A *step* is a task, or the start of a play, role or file.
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
  // The maps below are keyed by the steps of the new side, so that both sides of a play share their entries.
  const newSteps = new Map<Step, Step>();
  for (const { old, new: current } of rows)
    if (old && current) newSteps.set(old.step, current.step);
  const onNewSide = (step: Step): Step => newSteps.get(step) ?? step;
  const startOfPlay = (step: Step): Step => onNewSide(step.run.steps[0] ?? step);
  /** The causes that are seen below the start of each play or private role. */
  const forTasks = new Map<Step, Causes>();
  /** Maps the start of each play to all its causes, since its handlers also see those of its private roles. */
  const forHandlers = new Map<Step, Causes>();
  const findSeen = (step: Step): Causes =>
    step.isHandler
      ? (forHandlers.get(startOfPlay(step)) ?? noCauses)
      : unionOf(
          [startOfPlay(step), ...listChain(step).map(onNewSide)].map(
            (outer) => forTasks.get(outer) ?? noCauses,
          ),
        );
  return {
    ofVariable(step, name) {
      const cause = origins.add({ kind: 'variable', name, isOfPlay: step.kind !== 'task' });
      const showTo = (seen: Map<Step, Causes>, owner: Step): unknown =>
        seen.set(owner, (seen.get(owner) ?? noCauses) | origins.widen(cause));
      showTo(forTasks, isPrivateRole(step) ? onNewSide(step) : startOfPlay(step));
      showTo(forHandlers, startOfPlay(step));
      return cause;
    },
    seenAt(step, causes) {
      const ofPlays = causes & origins.ofPlays();
      return ofPlays === noCauses ? causes : causes & ~(ofPlays & ~findSeen(step));
    },
    passedBy(step, causes) {
      const bound = causes & origins.ofPlays();
      if (bound === noCauses || !outlastsScope(step)) return causes;
      // Each bound cause is replaced with one of the same name that lacks `isOfPlay`.
      return (
        (causes & ~bound) |
        unionOf(origins.list(bound).map(({ kind, name }) => origins.add({ kind, name })))
      );
    },
  };
}

/**
 * Whether the variables that a step sets remain after its play or private role has ended. Those of a task do, as with
 * `set_fact`. So do those of a public role that a private role includes.
 */
function outlastsScope(step: Step): boolean {
  return step.kind === 'task' || (!isPrivateRole(step) && listChain(step).some(isPrivateRole));
}
