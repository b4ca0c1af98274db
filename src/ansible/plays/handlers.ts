/** The handlers of a play. Each is a possible step wherever they are flushed, since only a run knows what has changed. */
import { memo } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { itemsOf, stringsIn, textOf } from '../playbooks/fields.js';
import type { RoleUse } from '../playbooks/model.js';
import { isTemplated, mayBe } from '../playbooks/name-pattern.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { contentsOf } from '../playbooks/scopes.js';
import { readTasks, type Task } from '../playbooks/tasks.js';
import { findEntryDoubts, ownDoubt, withCondition } from './conditions.js';
import { listSteps } from './list-steps.js';
import { roleScope } from './role-scope.js';
import type { Step, Walker, Flush } from './trace.js';

export interface Handlers {
  /** Takes the start of a role. */
  readonly add: (role: Step) => void;
  /** The last flush has all handlers, so that each is a step at least once. */
  readonly flush: (flush: Flush) => void;
}

export function openHandlers(start: Step, walker: Walker): Handlers {
  const { run, play } = start;
  const { project } = run.interpreter;
  const listPaths = ({ role, args }: RoleUse): readonly string[] =>
    findRoleFiles(project.files, role, 'handlers', args);
  const entered = new Map<string, [Step, ...Step[]]>();
  let [flushed, isFlushing] = [0, false];
  const runHandlers = (flush: Flush): void => {
    const { isLast } = flush;
    const notified = new Set(isLast ? [] : listNotified(run.steps.slice(flushed)));
    if (!isLast && notified.size === 0) return;
    const select = (parent: Step, tasks: readonly Task[]): void => {
      for (const task of tasks)
        if (isLast || isNotified(parent, task, notified))
          walker.runTasks(parent, parent.scope, [task]);
    };
    const roles = new Map<string, readonly [Step, ...Step[]]>(
      isLast ? entered : [...listLoadedRoles(start, listPaths), ...entered],
    );
    for (const [path, starts] of roles) {
      const parent = asHandlers(start, starts, flush);
      const { root } = isLast ? {} : project.files.parseIf(path);
      if (isLast) walker.enterFile(parent, parent.scope, path);
      else if (root !== undefined)
        select({ ...parent, kind: 'file', path, parent }, readTasks(root));
    }
    const own = nodeAt(play.node, 'handlers');
    if (own !== undefined) select(asHandlers(start, [start], flush), readTasks(own));
  };
  return {
    add(role) {
      for (const path of role.use ? listPaths(role.use) : [])
        if (memo(entered, path, (): [Step] => [role])[0] !== role) entered.get(path)?.push(role);
    },
    flush(flush) {
      if (isFlushing) return;
      const stepsBefore = run.steps.length;
      isFlushing = true;
      runHandlers(flush);
      isFlushing = false;
      const hasHandlers = run.steps.length > stepsBefore;
      if (hasHandlers && flush.meta && !isForEveryHost(flush.meta))
        run.conditionalFlushes.push(flush.meta);
      // A host that has skipped this flush still has its notifications at the next one.
      if (!run.interpreter.takesVisible || (flush.meta && isForEveryHost(flush.meta)))
        flushed = run.steps.length;
    },
  };
}

function isForEveryHost({ scope, node }: Step): boolean {
  return (
    nodeAt(node, 'when') === undefined &&
    scope.conditions.slice(1).every(({ isForAll }) => isForAll)
  );
}

/** The roles that are loaded with the play have their handlers from its start. */
function listLoadedRoles(
  start: Step,
  listPaths: (use: RoleUse) => readonly string[],
): readonly (readonly [string, readonly [Step]])[] {
  const { project, keep } = start.run.interpreter;
  return keep(start, listLoadedRoles, () =>
    contentsOf(project, start.play).scopes.flatMap((scope) => {
      const { use, parents } = scope;
      if (use === undefined || [...parents, use].some(({ how }) => how === 'include_role'))
        return [];
      const role: Step = { ...start, ...scope, kind: 'role', parent: start };
      return listPaths(use).map(
        (path) => [path, [{ ...role, scope: roleScope(role, start.scope) }]] as const,
      );
    }),
  );
}

/** A handler has the variables of its role, but not its conditions. It exists if the role was entered at all. */
function asHandlers(start: Step, roles: readonly [Step, ...Step[]], flush: Flush): Step {
  const [first] = roles;
  const { share } = start.run.interpreter.sharing;
  const mayRun = [ownDoubt];
  const enters = share((host) =>
    roles.some((role) => findEntryDoubts(role, host)) ? mayRun : undefined,
  );
  const { keywords, guessed } = start.scope;
  const conditions = start.scope.conditions.slice(0, 1);
  const isForAll = roles.some(({ scope }) => scope.hosts === undefined);
  const hosts = isForAll
    ? undefined
    : new Set(roles.flatMap(({ scope }) => [...(scope.hosts ?? [])]));
  const scope = withCondition(
    { ...first.scope, conditions, keywords, guessed, hosts },
    { enters, flush },
  );
  return { ...first, scope, isHandler: true };
}

function listNotified(steps: readonly Step[]): readonly string[] {
  return listSteps(steps, ({ text }) => text.includes('notify')).flatMap(({ task, scope }) =>
    [...scope.keywords, ...(task ? [task.node] : [])].flatMap((node) =>
      stringsIn(itemsOf(nodeAt(node, 'notify'))),
    ),
  );
}

/** It also adds what the handler notifies in turn. */
function isNotified({ use }: Step, { node, action, blocks }: Task, notified: Set<string>): boolean {
  const name = textOf(nodeAt(node, 'name')) ?? '';
  const names = [name, ...stringsIn(itemsOf(nodeAt(node, 'listen')))];
  const fits = (wanted: string): boolean => {
    const short = use === undefined ? wanted : wanted.replace(/^[\w.-]+ : /, '');
    return isTemplated(short) || names.some((one) => mayBe(one, short) || one === wanted);
  };
  if (!action.startsWith('import') && blocks.length === 0 && ![...notified].some(fits))
    return false;
  const next = action.startsWith('i') ? ['{{ any }}'] : stringsIn(itemsOf(nodeAt(node, 'notify')));
  for (const one of next) notified.add(one);
  return true;
}
