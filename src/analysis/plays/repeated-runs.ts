/**
 * Lets playbooks that start with the same plays share what is evaluated for these:
 *
 *     # web.yml                        # db.yml
 *     - import_playbook: base.yml      - import_playbook: base.yml
 *     - hosts: web …                   - hosts: db …
 *
 * A run of a play depends only on that play, on the keywords of its imports and on the plays before it. So the plays of
 * `base.yml` have the same steps and values in both playbooks. The first such run is the *original*, and the others
 * *repeat* it.
 */
import { itemAt } from '../../base/data/arrays.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { listChain } from './open-conditions.js';
import type { PlayRun, Step } from './trace.js';
import { indexAt } from './list-steps.js';

/** Takes a run that has ended, and the imports that lead to its play. Gives the run that it repeats, or else itself. */
export function findOriginal(run: PlayRun, imports: readonly MapNode[] = []): PlayRun {
  const { keep, sharing } = run.interpreter;
  const previous = run.state.runs[run.index - 1]?.original;
  const key = [run.play, ...imports.filter(passesKeywords)].map(sharing.numberOf).join();
  return keep(previous ?? findOriginal, `followed by ${key}`, () => run);
}

function passesKeywords({ entries }: MapNode): boolean {
  return entries.some(({ key }) => !/^name$|import_playbook$/.test(key));
}

/** The step of the original run that a step repeats, or else the step itself. */
export function originalOf(step: Step): Step {
  return findSameStep(step.run.original, step);
}

/** The step at the same place in a run with the same original. A made-up step has no place, and stays as it is. */
export function findSameStep(run: PlayRun | undefined, step: Step): Step {
  if (run === undefined || run === step.run) return step;
  const index = indexAt(step.run, step.time);
  if (step.run.steps[index] === step) return itemAt(run.steps, index);
  // The steps of a postponed file are in a list of their own.
  const file = listChain(step).findLast((outer) => outer !== step && outer.postponed);
  const indexInFile = file?.postponed?.listSteps().indexOf(step) ?? -1;
  return (file && findSameStep(run, file).postponed?.listSteps()[indexInFile]) ?? step;
}
