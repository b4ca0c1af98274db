/** Lists the steps of a trace, with those of the postponed files that a question needs. */
import type { Source } from '../../base/source/source.js';
import { actions } from './actions/index.js';
import type { Step } from './trace.js';

/** Says from its text whether a file can matter. It gets the step of the postponed file that has or includes it. */
export type FileTest = (source: Source, step: Step) => boolean;

/** A play is followed for this many steps. */
export const maxSteps = 50_000;

export function listSteps(trace: readonly Step[], isWanted: FileTest): readonly Step[] {
  const steps: Step[] = [];
  const add = (step: Step): void => {
    steps.push(step);
    if (step.postponed === undefined || steps.length > trace.length + maxSteps) return;
    if (hasWantedFile(step, isWanted)) step.postponed.listSteps().forEach(add);
  };
  trace.forEach(add);
  return steps;
}

/** Whether one of the files that a step postpones passes the test. `ifUnread` is the answer for a file that cannot be read. */
export function hasWantedFile(step: Step, isWanted: FileTest, ifUnread = false): boolean {
  const { files } = step.run.interpreter.project;
  return (step.postponed?.paths ?? []).some((path) => {
    const source = files.readIf(path, () => true);
    return source === undefined ? ifUnread : isWanted(source, step);
  });
}

/** Tasks that only load or set variables, or lead to others, do not count as what a play does. */
export function isWork({ task }: Step): boolean {
  return task !== undefined && !actions.has(task.action);
}
