/**
 * Keeps a changed variable of a play or role from reaching the tasks that cannot see it:
 *
 *     - hosts: web
 *       vars: { port: 81 }      # changed
 *     - hosts: db               # a task here that reads `port` is not affected, unless `set_fact` has stored it above
 *
 * Likewise, only its own tasks and the handlers see the variables of a *private* role, which is one of `include_role`
 * without `public: true`.
 *
 * `Causes` is a bit mask of changed things, and `origins.ofPlays()` masks those that are bound to a play or role. A
 * `Step` is a task, or the start of a play, role or file.
 */
import { isPrivateRole } from '../../../analysis/catalog/step-writes.js';
import { listChain, type Step } from '../../../analysis/traces/steps.js';
import type { Row } from './align-stops.js';
import { noCauses, type Causes, type Origins, unionOf } from './causes.js';

export interface PlayCauses {
  /**
   * Registers the cause for a changed variable that a step sets. If the step is a task, such as `set_fact`, the cause
   * counts in all plays.
   */
  readonly ofVariable: (step: Step, name: string) => Causes;
  /**
   * Keeps the causes that a step can see: it drops those of other plays, and of private roles that the step is not in.
   */
  readonly seenAt: (step: Step, causes: Causes) => Causes;
  /**
   * Given the causes that reach a step, returns the causes for the variables that it sets. If these variables outlast
   * the play or private role, the causes are no longer bound to it.
   */
  readonly passedBy: (step: Step, causes: Causes) => Causes;
}

/** `rows` pairs the steps of the old side with those of the new side. */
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
  const findVisibleCauses = (step: Step): Causes =>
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
      // A cause has two bits: one for the hosts that it concerns, and one with which it counts for all hosts. `add`
      // gives only the first, and `widen` adds the second, so that the `owner` sees the cause in both forms.
      const showTo = (seen: Map<Step, Causes>, owner: Step): unknown =>
        seen.set(owner, (seen.get(owner) ?? noCauses) | origins.widen(cause));
      showTo(forTasks, isPrivateRole(step) ? onNewSide(step) : startOfPlay(step));
      showTo(forHandlers, startOfPlay(step));
      return cause;
    },
    seenAt(step, causes) {
      const bound = causes & origins.ofPlays();
      // `bound & ~visible` are the causes of other plays and roles, which are removed from `causes`.
      return bound === noCauses ? causes : causes & ~(bound & ~findVisibleCauses(step));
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
