/**
 * Lists the files of handlers that the roles of a play have added to it by the time of a *flush*, at which the notified
 * handlers run. Each use of a role *loads* its file again, and a later handler replaces an earlier one of the same
 * name:
 *
 *     roles:
 *       - {role: web, port: 80}
 *       - {role: web, port: 81}    # the handlers of this use replace those of the first
 *
 * Ansible's order is: `roles` and their dependencies, the play's own handlers, each `import_role`, and then each
 * `include_role` that runs. All but the last kind are *static*, which means that they are loaded with the play.
 *
 * A `Step` is a place in the run, and its `time` counts the steps. The step at which a role or play starts stands for
 * it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { stringAt } from '../playbooks/fields.js';
import type { RoleUse } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { isEncrypted } from '../playbooks/project-files.js';
import { describeCachedRole } from '../playbooks/role-entries.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { contentsOf, linksOf, type Links, listLinkedRoles } from '../playbooks/scopes.js';
import { mayImport, readTasks, type Task } from '../playbooks/tasks.js';
import { withKeywords, isReachedByAll } from './conditions.js';
import { roleScope, listUses } from './role-scope.js';
import type { Flush, HandlerLoad, Step } from './trace.js';
import { listChain } from './open-conditions.js';
import { firstOfEach } from '../../base/data/distinct.js';

export interface FileLoad extends HandlerLoad {
  readonly path: string;
  /** The starts of all uses that add this file. */
  readonly uses: readonly Step[];
}

/**
 * `start` is the start of the play, and `entered` has the starts of its roles so far. `flushedAt` is the time of the last
 * flush that every host took. A use of a role is left out if a later one replaces all its handlers.
 */
export function listLoads(
  start: Step,
  entered: readonly Step[],
  { isLast, meta }: Flush,
  flushedAt: number,
): readonly FileLoad[] {
  const { numberOf } = start.run.interpreter.sharing;
  // Identifies a role by the chain of entries and tasks that leads to it.
  const keyOf = (role: Step): string =>
    listUses(role)
      .map(({ node }) => numberOf(node))
      .join();
  const staticEntered = entered.filter((role) => !isIncluded(role));
  const enteredKeys = new Set(staticEntered.map(keyOf));
  // The roles that are loaded with the play have their handlers before the run gets to them.
  const staticAhead = isLast
    ? []
    : listStaticRoles(start).filter((role) => !enteredKeys.has(keyOf(role)));
  const loads = [
    ...[...staticEntered, ...staticAhead].sort((left, right) =>
      comparePositions(positionOf(left), positionOf(right)),
    ),
    ...entered.filter(isIncluded),
  ].flatMap((role) => listHandlerFiles(role).map((path) => ({ role, path })));
  // Each file is judged alone, and the loads that it keeps then return to their order in `loads`. The last flush of a
  // play ignores `flushedAt`, so that it keeps each load whose handlers could run at any time.
  const keptLoads = new Map(
    [...groupedBy(loads, ({ path }) => path).values()].flatMap((ofFile) =>
      dropReplaced(ofFile, isLast ? -Infinity : flushedAt, meta),
    ),
  );
  return loads.flatMap((load) => keptLoads.get(load) ?? []);
}

export function listHandlerFiles({ run, use }: Step): readonly string[] {
  return use ? findRoleFiles(run.project.files, use.role, 'handlers', use.args) : [];
}

/** The tasks of an encrypted file are not followed, even with the password. */
export function readHandlerFile({ run }: Step, path: string): readonly Task[] {
  const { files } = run.project;
  const { root } = isEncrypted(files, path) ? {} : files.parseIf(path);
  return root ? readTasks(root) : [];
}

/**
 * Whether the handlers of a role come before those of its play. That holds unless an include or import leads to the role.
 * A use of a role has `args` only if it is such a task.
 */
export function isBeforePlay(role: Step): boolean {
  return listUses(role).every(({ args }) => args === undefined);
}

/** Whether a step is inside an include, so that Ansible loads it only while the play runs. */
export function isIncluded({ scope }: Step): boolean {
  // The field `isOnlyWay` only serves as a mark here: the condition of an include has it, and no other does.
  return scope.conditions.some(({ isOnlyWay }) => isOnlyWay !== undefined);
}

/** Whether the play has the handlers of a role whatever its hosts do. */
export function isAlwaysLoaded(role: Step): boolean {
  return !isIncluded(role) || isReachedByAll(role.scope);
}

type Load = Pick<FileLoad, 'role' | 'path'>;

/**
 * Takes the loads of one file, and returns those that still count, each with its full description. It goes from the last
 * load to the first. A load is dropped if a later one has replaced it by the time at which its handlers could run:
 *
 *     roles: [web]                     # load A, there from the start
 *     tasks:
 *       - include_role: {name: web}    # load B, there from this task on
 *
 * A counts as long as a task before the include may have notified its handlers. It is dropped once `flushedAt` has
 * passed the include. If B were a second entry in `roles`, A would be dropped from the start.
 *
 * A replaced load still counts if the file has a handler that nothing can replace, or if an old version of Ansible runs
 * that load. `flushTask` is the `meta` task that asks for the flush.
 */
function dropReplaced(
  loads: readonly [Load, ...Load[]],
  flushedAt: number,
  flushTask: Step | undefined,
): readonly (readonly [Load, FileLoad])[] {
  const uses = loads.map(({ role }) => role);
  const handlers = loads.length > 1 ? readHandlerFile(loads[0].role, loads[0].path) : [];
  const hasIrreplaceable = handlers.some(isIrreplaceable);
  const loadOfOldCore = findLoadOfOldCore(loads);
  // With `listen`, the oldest versions run a handler once for each use that they take for another role.
  const listens = handlers.some(({ node }) => nodeAt(node, 'listen'));
  const firstOfOldRoles = new Set(firstOfEach(loads, ({ role }) => keyInOldCore(role) ?? role));
  // The earliest time at which one of the later loads is certainly there.
  let replacedFrom = Infinity;
  return loads.toReversed().flatMap((load) => {
    const { role } = load;
    const since = findLoadingTime(role);
    const isForOldCore = load === loadOfOldCore;
    // The handlers of this load can run only after it is there (`since`), and after the last flush. In the example, B
    // sets `replacedFrom` to the time of the include, so A is replaced once `flushedAt` has reached that time.
    const isReplaced = replacedFrom <= Math.max(since, flushedAt);
    if (isAlwaysLoaded(role)) replacedFrom = Math.min(replacedFrom, since);
    // A host may skip this load. But if the flush is inside the use, every host that flushes has loaded the file.
    else if (isInside(flushTask, role)) replacedFrom = -Infinity;
    const isKept =
      !isReplaced || hasIrreplaceable || isForOldCore || (listens && firstOfOldRoles.has(load));
    return isKept ? [[load, { ...load, uses, since, isForOldCore }] as const] : [];
  });
}

/** Whether a task is inside an included role, which shows in that it inherits the innermost condition of that role. */
function isInside(task: Step | undefined, role: Step): boolean {
  const { conditions } = role.scope;
  return task?.scope.conditions[conditions.length - 1] === conditions.at(-1);
}

/** Only a fixed name lets one handler replace another. */
function isIrreplaceable({ node, action }: Task): boolean {
  const name = stringAt(node, 'name');
  return name === undefined || isTemplated(name) || mayImport(action);
}

/**
 * The load whose handlers ansible-core 2.14 runs. That version takes all loads with the same key for one role, so this
 * is the first load that has the key of the last static one.
 */
function findLoadOfOldCore(loads: readonly [Load, ...Load[]]): Load | undefined {
  const lastStatic = loads.findLast(({ role }) => !isIncluded(role)) ?? loads[0];
  const key = keyInOldCore(lastStatic.role);
  return key === undefined ? undefined : loads.find(({ role }) => keyInOldCore(role) === key);
}

/**
 * Equal for the entries in `roles` or `dependencies` that ansible-core 2.14 takes for one role. Undefined for an include
 * or import.
 */
function keyInOldCore({ use }: Step): string | undefined {
  return use === undefined || use.args !== undefined ? undefined : describeCachedRole(use);
}

/** The time of the innermost include around a role, since Ansible loads all items of an include before it runs the first. */
function findLoadingTime(role: Step): number {
  if (!isIncluded(role)) return -Infinity;
  return (listChain(role).findLast(({ task }) => task?.action.startsWith('include')) ?? role).time;
}

/** The position of each role that a play or role names, by the node that names it. */
const indexUses = oncePerObject(
  (links: Links) => new Map(listLinkedRoles(links).map(({ node }, index) => [node, index])),
);

/**
 * Numbers that sort the static roles: the index of the entry at each level of nesting, between two more numbers. The
 * first puts imports last, and the final one puts a role after the roles that it leads to. So the second entry in
 * `roles` has `[0, 1, MAX]`, and its first dependency has `[0, 1, 0, MAX]`.
 */
const positionOf = oncePerObject((role: Step): readonly number[] => {
  const { project } = role.run;
  const uses = listUses(role);
  const indexes = uses.map(({ node }, depth) => {
    const places = indexUses(linksOf(project, role.play, uses[depth - 1]));
    return places.get(node) ?? places.size;
  });
  return [Number(!isBeforePlay(role)), ...indexes, Number.MAX_SAFE_INTEGER];
});

function comparePositions(left: readonly number[], right: readonly number[]): number {
  const depth = left.findIndex((index, at) => index !== right[at]);
  return (left[depth] ?? 0) - (right[depth] ?? 0);
}

/** Made-up starts for all roles with handlers that Ansible loads with the play. */
const listStaticRoles = oncePerObject((start: Step): readonly Step[] => {
  const { project } = start.run;
  const isStatic = (use: RoleUse, user: RoleUse | undefined): boolean =>
    use.args === undefined ||
    linksOf(project, start.play, user).calls.some((call) => call.use === use && call.isStatic);
  return contentsOf(project, start.play).scopes.flatMap((scope) => {
    const uses = listUses(scope);
    const role: Step = { ...start, ...scope, kind: 'role', parent: start };
    if (listHandlerFiles(role).length === 0) return [];
    if (!uses.every((use, depth) => isStatic(use, uses[depth - 1]))) return [];
    const outer = uses.map(({ node }) => node).reduce(withKeywords, start.scope);
    return { ...role, node: scope.use?.node ?? role.node, scope: roleScope(role, outer) };
  });
});
