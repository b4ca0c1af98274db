/**
 * Says which tasks may have registered the result that a condition reads:
 *
 *     - {command: systemctl is-active app, register: probe}
 *     - {service: {name: app, state: started}, when: probe is failed}
 *
 * The answer is the last such task before the condition if that task certainly runs, and otherwise every task whose
 * `register` can reach the condition.
 */
import type { Definition } from '../../analysis/search/definitions.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import { keyOfRealSpan, type Project } from '../../analysis/playbooks/model.js';
import { isInclude, type Task } from '../../analysis/playbooks/tasks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listCheckedTasks, type TaskList } from '../plays/checked-tasks.js';
import { chooseDefinitions, indexDefinitions } from './reaching-definitions.js';
import type { Conditions } from './written-conditions.js';

/** A task that registers its whole result. */
export interface Registration {
  readonly task: Task;
  /** The value of its `register`. */
  readonly register: Node;
  readonly list: TaskList;
  /** The offset at which the next include of its list starts. `Infinity` if none follows. */
  readonly nextInclude: number;
}

/** Maps each name to all tasks of the project that register it. */
export const indexRegistrations = oncePerObject((project: Project) =>
  groupedBy(listCheckedTasks(project).flatMap(listRegistrations), ({ register }) =>
    textOf(register),
  ),
);

function listRegistrations(list: TaskList): readonly Registration[] {
  const registrations: Registration[] = [];
  // The tasks are read from the end, so that the include which follows a task is already known.
  let nextInclude = Infinity;
  for (const task of list.tasks.toReversed()) {
    const register = nodeAt(task.node, 'register');
    if (register?.kind === 'string') registrations.push({ task, register, list, nextInclude });
    if (isInclude(task)) nextInclude = task.node.start;
  }
  return registrations;
}

/**
 * Returns a function that lists the tasks which may have registered a name for some conditions. The list is empty if
 * anything other than `register` may have set the name.
 */
export function openRegistrations(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): (name: string, conditions: Conditions) => readonly Registration[] {
  const { project } = files;
  const listDefinitions = indexDefinitions(files, hosts);
  const byPlace = oncePerObject(
    (registrations: readonly Registration[]) =>
      new Map(
        registrations.map((registration) => [
          keyOfRealSpan(project, registration.register),
          registration,
        ]),
      ),
  );
  return (name, { keyword, value: { source }, owners }) => {
    const ofName = indexRegistrations(project).get(name);
    if (ofName === undefined) return [];
    const findRegistration = ({ span }: Definition): Registration | undefined =>
      byPlace(ofName).get(keyOfRealSpan(project, span));
    // `owners` are the play, blocks and task around the condition. `until`, `failed_when` and `changed_when` see the
    // result of their own task.
    const reader = { source, owners, seesOwnResult: keyword !== 'when' && keyword !== 'that' };
    const definitions = listDefinitions(name, source.path) ?? [];
    // If an earlier task of the same file sets the name, it alone is `nearest`, and `replaced` has the other
    // definitions.
    const [nearest, replaced] = chooseDefinitions(project, definitions, reader, name);
    // The replaced definitions count too, unless the nearest one certainly runs last.
    const [nearestTask] = nearest.map(findRegistration);
    const owner = owners.at(-1);
    const isNearestLast =
      nearestTask !== undefined && owner !== undefined && isLastBefore(project, nearestTask, owner);
    const registrations = (isNearestLast ? nearest : [...nearest, ...replaced]).map(
      findRegistration,
    );
    return registrations.every((registration) => registration !== undefined) ? registrations : [];
  };
}

/**
 * Whether a registration is certainly the last to set its name before the `owner` of a condition runs. A `when` on the
 * registering task does not matter, since a skipped task registers too.
 */
function isLastBefore(
  project: Project,
  { task, list, nextInclude }: Registration,
  owner: Node,
): boolean {
  if (task.node === owner) return true;
  const containsOwner = (outer: Node | undefined): boolean =>
    outer !== undefined && outer.start <= owner.start && owner.end <= outer.end;
  // A handler runs only if it is notified.
  const isHandler =
    classifyPath(project, list.path).kind === 'handlers' ||
    containsOwner(nodeAt(list.play, 'handlers'));
  // In a block with a `rescue`, a failure ends `block` early, and `rescue` runs only after one. So the task may not
  // have run, unless the condition is in the same section. `task.parts` has that section for each block around the
  // task.
  const mayBePassedOver = task.blocks.some(
    (block, index) => nodeAt(block, 'rescue') !== undefined && !containsOwner(task.parts[index]),
  );
  // An include between the two may register the name again.
  return !isHandler && !mayBePassedOver && owner.start <= nextInclude;
}
