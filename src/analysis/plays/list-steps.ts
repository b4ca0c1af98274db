/**
 * Lists the *steps* of a play: its tasks and the starts of its roles and files, in the order of the run.
 *
 * A file of tasks that changes nothing for later tasks, as one with only `apt` and `copy`, is *postponed*: the run has
 * a single step for it, and the file is not parsed. `listSteps` adds the tasks of such a file if the caller wants them,
 * which the caller decides from the text of the file.
 */
import type { Source } from '../../base/source/source.js';
import { actions } from './actions/index.js';
import type { PlayRun, Step } from './trace.js';

/** Says from its text whether a file can matter. `step` stands for that file, or for the file that includes it. */
export type FileTest = (source: Source, step: Step) => boolean;

/** The most steps for which a play is followed. */
export const maxSteps = 50_000;

/** The steps of `trace`, each followed by the steps of its postponed files if one of these files passes `isWanted`. */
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

/** Takes the start of a role, and lists all steps up to the end of that role, including those of postponed files. */
export function listStepsWithin({ run, time, until }: Step): readonly Step[] {
  return listSteps(run.steps.slice(indexAt(run, time), indexAt(run, until)));
}

/**
 * Converts a `time`, which counts the steps of the whole playbook, to an index in the steps of one play. The tasks of a
 * postponed file share the time of that file, and are not in `run.steps`.
 */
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
