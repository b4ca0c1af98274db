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

/**
 * Gives the original of a run that has ended, which may be the run itself. `imports` are the `import_playbook` entries
 * that lead to its play.
 */
export function findOriginal(run: PlayRun, imports: readonly MapNode[] = []): PlayRun {
  const { keep, sharing } = run.interpreter;
  const previous = run.state.runs[run.index - 1]?.original;
  const key = [run.play, ...imports.filter(passesKeywords)].map(sharing.numberOf).join();
  // `keep` is a cache by object and key, so the first run with this key after the same previous original becomes the
  // original. The first play of a playbook has no previous run, and this function serves as the object for all of
  // these.
  return keep(previous ?? findOriginal, `followed by ${key}`, () => run);
}

/** Whether an `import_playbook` entry has more than its file and a `name`, such as `vars` or `when`. */
function passesKeywords({ entries }: MapNode): boolean {
  return entries.some(({ key }) => !/^name$|import_playbook$/.test(key));
}

/** The step (a task, or the start of a play, role or file) that this one repeats, or else the step itself. */
export function originalOf(step: Step): Step {
  return findSameStep(step.run.original, step);
}

/**
 * The step at the same place in `run`, which must have the same original as `step.run`. A step that is in no list of
 * its run, since it was made up for a question, is returned as it is.
 */
export function findSameStep(run: PlayRun | undefined, step: Step): Step {
  if (run === undefined || run === step.run) return step;
  const index = indexAt(step.run, step.time);
  if (step.run.steps[index] === step) return itemAt(run.steps, index);
  // A *postponed* file of tasks is parsed only on demand, and has its own list of steps. So the file is found first,
  // among the steps around this one, and then the step in that file.
  const file = listChain(step).findLast((outer) => outer !== step && outer.postponed);
  const indexInFile = file?.postponed?.listSteps().indexOf(step) ?? -1;
  return (file && findSameStep(run, file).postponed?.listSteps()[indexInFile]) ?? step;
}
