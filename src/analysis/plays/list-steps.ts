/**
 * Lists the steps of a play. A file of tasks that changes nothing for later tasks is *postponed*: it has a single step,
 * and is parsed only if a question needs its tasks. The caller says from the text of such a file whether it does.
 */
import type { Source } from '../../base/source/source.js';
import { actions } from './actions/index.js';
import type { PlayRun, Step } from './trace.js';

/** Says from its text whether a file can matter. It gets the step of the postponed file that has or includes it. */
export type FileTest = (source: Source, step: Step) => boolean;

/** A play is followed for this many steps. */
export const maxSteps = 50_000;

/** The steps of `trace`, each followed by the steps of its postponed files if one of these passes `isWanted`. */
export function listSteps(
  trace: readonly Step[],
  isWanted: FileTest = () => true,
): readonly Step[] {
  const steps: Step[] = [];
  const add = (step: Step): void => {
    steps.push(step);
    if (step.postponed === undefined || steps.length > trace.length + maxSteps) return;
    if (hasWantedFile(step, isWanted)) step.postponed.listSteps().forEach(add);
  };
  trace.forEach(add);
  return steps;
}

/** All steps that the start of a role stands for, including those of postponed files. */
export function listStepsWithin({ run, time, until }: Step): readonly Step[] {
  return listSteps(run.steps.slice(indexAt(run, time), indexAt(run, until)));
}

/** The index in `run.steps` of the step with a time. The steps of a postponed file have its time, but are not there. */
export function indexAt({ steps }: PlayRun, time: number): number {
  return time - (steps[0]?.time ?? 0);
}

/** Whether one of the files that a step postpones passes the test. `ifUnread` is the answer for a file that cannot be read. */
export function hasWantedFile(step: Step, isWanted: FileTest, ifUnread = false): boolean {
  const { files } = step.run.project;
  return (step.postponed?.paths ?? []).some((path) => {
    const source = files.readIf(path);
    return source === undefined ? ifUnread : isWanted(source, step);
  });
}

/**
 * Whether a step is a task that does something on a host. Tasks that only set variables or groups, or include others, do
 * not.
 */
export function isWork({ task }: Step): boolean {
  return task !== undefined && !actions.has(task.action);
}
