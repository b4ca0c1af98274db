/**
 * Says whether a task that cannot work makes a play fail, which turns a warning into an error. This one does not:
 *
 *     - copy: {src: motd, dest: ~}
 *       ignore_errors: true
 *
 * A *step* is a task as one play comes to it, with the roles, includes and blocks around it. A task may have several
 * steps, or none. Finding them follows whole plays and is slow, so ask these questions only about a finding.
 */
import { listLoadingPlays } from '../../analysis/file-users/loaded-places.js';
import type { Step } from '../../analysis/traces/steps.js';
import { indexPossibleSteps } from '../../analysis/traces/written-scopes.js';
import {
  flagOf,
  itemsAt,
  stringsAt,
  stringsIn,
  stringsOf,
} from '../../analysis/playbooks/fields.js';
import { realFileOf, type Project, type TaskScope } from '../../analysis/playbooks/model.js';
import { listDistinctScopes, listTasks } from '../../analysis/playbooks/scope-files.js';
import { keywordOf } from '../../analysis/playbooks/tasks.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';

/** Whether a play may come to the task at a place in a way that passes the test. */
export function hasStep(project: Project, task: Span, test: (step: Step) => boolean): boolean {
  const path = realFileOf(project, task);
  // Tasks are compared by their offset, since a play that reaches the file through a link has other nodes for it.
  return listLoadingPlays(project, path).some((play) =>
    [...indexPossibleSteps(project, play, path)].some(
      ([{ start }, steps]) => start === task.start && steps.some(test),
    ),
  );
}

/** The task, and the blocks, includes, roles and play that it may inherit a keyword from. */
export function listKeywordOwners({ play, scope, node }: Step): readonly Node[] {
  return [play.node, ...scope.keywords, node];
}

/** The keys and texts of the `module_defaults` that a step may inherit. */
export function listDefaultWords(step: Step): readonly string[] {
  const defaults = listKeywordOwners(step).flatMap(
    (owner) => nodeAt(owner, 'module_defaults') ?? [],
  );
  return stringsIn(defaults, true);
}

/** The task of a step, and the blocks, includes and roles that lead to it. */
function listEnclosing({ node, task, parent }: Step): readonly Node[] {
  return [...(parent ? listEnclosing(parent) : []), ...(task?.blocks ?? []), node];
}

export function isConditional(step: Step): boolean {
  return listEnclosing(step).some((owner) => nodeAt(owner, 'when') !== undefined);
}

/**
 * Whether a play gets to a task or role only through a role that is not on Ansible's search path, so that its folder
 * was guessed.
 */
export function isGuessed({ use, parents }: Pick<TaskScope, 'use' | 'parents'>): boolean {
  // `needs` is set for a role that Ansible finds only with another setting.
  return [use, ...parents].some((each) => each?.role.needs !== undefined);
}

/**
 * Whether Ansible certainly loads a step. It may not if the step is reached only through a guessed role, or through an
 * include whose name may be that of any file (`isWild`).
 */
export function isLoaded(step: Step): boolean {
  return !isGuessed(step) && !step.scope.conditions.some(({ isWild }) => isWild);
}

/** Whether a task of the play may notify the handler of a step. */
function isNotified(step: Step): boolean {
  const { project } = step.run;
  const names = listEnclosing(step).flatMap((owner) => [
    ...stringsAt(owner, 'name'),
    ...stringsAt(owner, 'listen'),
  ]);
  const notified = listDistinctScopes(project, [step.play])
    .flatMap((scope) => listTasks(project, scope, (text) => text.includes('notify')))
    .flatMap((task) => stringsOf(keywordOf(task, 'notify')));
  // A notification may start with the role of its handler, as in `web : Reload`.
  return notified.some((name) => names.includes(name.replace(/^\S+ : /, '')));
}

/**
 * Whether a play runs a step, and stops if it fails. It does not if the author has switched the task off with
 * `when: false`, never notifies the handler, or is prepared for a failure.
 */
export function stopsOnFailure(step: Step): boolean {
  const isSwitchedOff = (owner: Node): boolean =>
    itemsAt(owner, 'when').some((condition) => flagOf(condition) === false);
  // The innermost `ignore_errors` wins.
  const ignoreErrors = listKeywordOwners(step)
    .map((owner) => nodeAt(owner, 'ignore_errors'))
    .findLast(Boolean);
  return (
    isLoaded(step) &&
    (!step.isHandler || isNotified(step)) &&
    (ignoreErrors === undefined || flagOf(ignoreErrors) === false) &&
    nodeAt(step.node, 'failed_when') === undefined &&
    !listEnclosing(step).some((owner) => isSwitchedOff(owner) || nodeAt(owner, 'rescue'))
  );
}

/** Whether a play fails if the task at a place does. */
export function failsPlay(project: Project, task: Span): boolean {
  return hasStep(project, task, stopsOnFailure);
}
