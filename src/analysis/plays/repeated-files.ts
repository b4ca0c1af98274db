/**
 * Keeps the walk through a play (`walk.ts`) from following files of tasks without end. If `retry.yml` has one of these:
 *
 *     - include_tasks: retry.yml    # it is entered twice, and the second visit stands for all further ones
 *     - import_tasks: retry.yml     # it is entered once, since Ansible cannot load a cycle of imports
 *
 * Files that are nested too deeply are not entered either. A *step* is a task, or the start of a file, at one place of
 * the run. A *gap* is the record of something that was not followed.
 */
import { maxDepth } from '../playbooks/read-playbooks.js';
import { checkNesting } from '../playbooks/scopes.js';
import { noteGap } from './conditions.js';
import type { Step } from './trace.js';
import { listChain } from './open-conditions.js';

/** Whether the walk goes from `parent` into the file. If it does not, the reason may be recorded as a gap. */
export function mayEnter(parent: Step, path: string): boolean {
  const { project } = parent.run;
  const { realPath } = project.files;
  const openFiles = listChain(parent)
    .filter((step) => step.path !== undefined)
    .reverse();
  // The visits to this same file that are still going on, innermost first.
  const [lastVisit, earlierVisit] = openFiles.filter(
    (step) => realPath(step.path ?? '') === realPath(path),
  );
  // Each include adds a condition with a `stretch`. If none was added since the last visit, imports alone have led back
  // here.
  const isImportCycle =
    lastVisit !== undefined &&
    !parent.scope.conditions
      .slice(lastVisit.scope.conditions.length)
      .some(({ stretch }) => stretch);
  // A *stretch* is the range of steps in one iteration of an include. That of the second visit stands for the further
  // ones, so it is marked as one that `repeats`: its steps may see what its own later tasks set.
  const stretch = lastVisit?.scope.conditions.findLast((condition) => condition.stretch)?.stretch;
  if (earlierVisit !== undefined && stretch !== undefined) stretch.order = 'repeats';
  if (earlierVisit !== undefined && !isImportCycle) {
    noteCut(parent, 'a file includes itself, and is followed only twice');
    return false;
  }
  if (!isImportCycle && openFiles.length < maxDepth) return true;
  // `checkNesting` words the gap. It reports a cycle if the map has the path, and otherwise the depth.
  const nesting = new Map(
    openFiles.map((_step, depth) => [isImportCycle ? path : String(depth), true]),
  );
  noteGap(parent, checkNesting(project, nesting, path, true));
  return false;
}

/**
 * Records that a repeated file or role is not followed further. That matters only if the run serves to list the tasks
 * of hosts (`takesVisible`). For variables, the earlier rounds have all values that the rest could set.
 */
export function noteCut(step: Step, message: string): void {
  const { project, takesVisible } = step.run.interpreter;
  if (takesVisible) noteGap(step, project.files.note('limit', 'repeats', step.node, message));
}
