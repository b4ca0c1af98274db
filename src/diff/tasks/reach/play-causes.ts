/**
 * Only one play sees the variables of that play and its roles, and `hostvars` lacks them. Those of a private role are seen
 * only inside it, and by handlers. A change of such a variable goes no further, unless a task stores something that is made from it.
 */
import { isPrivateRole } from '../../../analysis/catalog/step-writes.js';
import { listChain, type Step } from '../../../analysis/traces/steps.js';
import type { Row } from './align-stops.js';
import { noCauses, type Causes, type Origins } from './causes.js';

export interface PlayCauses {
  /** The cause for a changed variable of a step. One that a task sets, as with `set_fact`, counts in all plays. */
  readonly ofVariable: (step: Step, name: string) => Causes;
  /** Drops the causes that belong to other plays and to the private roles beside a step. */
  readonly seenAt: (step: Step, causes: Causes) => Causes;
  /** The causes as a step passes them on. */
  readonly passedBy: (step: Step, causes: Causes) => Causes;
}

export function createPlayCauses(origins: Origins, rows: readonly Row[]): PlayCauses {
  const newSteps = new Map<Step, Step>();
  for (const { old, new: current } of rows)
    if (old && current) newSteps.set(old.step, current.step);
  const onNewSide = (step: Step): Step => newSteps.get(step) ?? step;
  const startOf = (step: Step): Step => onNewSide(step.run.steps[0] ?? step);
  /** By the start of a play or of a private role. Handlers see all causes of their play. */
  const [forTasks, forHandlers] = [new Map<Step, Causes>(), new Map<Step, Causes>()];
  const listSeen = (step: Step): readonly (Causes | undefined)[] =>
    step.isHandler
      ? [forHandlers.get(startOf(step))]
      : [startOf(step), ...listChain(step).map(onNewSide)].map((outer) => forTasks.get(outer));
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
      if (ofPlays === noCauses) return causes;
      const seen = listSeen(step).reduce<Causes>(
        (sum, ofScope = noCauses) => sum | ofScope,
        noCauses,
      );
      return causes & ~(ofPlays & ~seen);
    },
    passedBy(step, causes) {
      const freed = causes & origins.ofPlays();
      if (freed === noCauses || !outlastsScope(step)) return causes;
      return origins
        .list(freed)
        .reduce((sum, { kind, name }) => sum | origins.add({ kind, name }), causes & ~freed);
    },
  };
}

/** What a task sets lasts beyond its play. The variables of a public role last beyond a private one that includes it. */
function outlastsScope(step: Step): boolean {
  return step.kind === 'task' || (!isPrivateRole(step) && listChain(step).some(isPrivateRole));
}
