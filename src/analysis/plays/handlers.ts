/**
 * Appends the steps of the handlers of a play at each *flush*: after a section of the play, and at `meta: flush_handlers`.
 * Only a run knows which tasks report a change, so each handler that a task since the last flush notifies is a step that
 * only may run.
 */
import { itemAt } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { stringAt, stringsAt } from '../playbooks/fields.js';
import { isTemplated, mayBe } from '../jinja/name-pattern.js';
import { readTasks, type Task } from '../playbooks/tasks.js';
import type { ByHost } from './by-host.js';
import { ownDoubt, withCondition, isReachedByAll, mayReach } from './conditions.js';
import {
  isBeforePlay,
  isIncluded,
  listHandlerFiles,
  listLoads,
  readHandlerFile,
  type FileLoad,
} from './handler-loads.js';
import { listSteps } from './list-steps.js';
import type { Doubts, Step, Walker, Flush } from './trace.js';
import { listArriving } from './writes.js';

export interface Handlers {
  /** Takes the start of a role, also of one that is skipped because it has run. */
  readonly add: (role: Step) => void;
  /** The last flush has all handlers, so that each is a step at least once. */
  readonly flush: (flush: Flush) => void;
}

export function openHandlers(start: Step, walker: Walker): Handlers {
  const { run, play } = start;
  // The starts of the roles with handlers that the play has entered so far.
  const entered: Step[] = [];
  // How many steps of the play came before the last flush that has used up their notifications.
  let flushed = 0;
  let isFlushing = false;
  const runHandlers = (flush: Flush): void => {
    const { isLast } = flush;
    const notified = new Set(isLast ? [] : listNotified(run.steps.slice(flushed)));
    if (!isLast && notified.size === 0) return;
    const runNotified = (parent: Step, tasks: readonly Task[]): void => {
      for (const task of tasks)
        if (isLast || isNotified(parent, task, notified))
          walker.runTasks(parent, parent.scope, [task]);
    };
    // A load is the file of handlers that one use of a role adds to the play.
    const runFile = (load: FileLoad): void => {
      const { path } = load;
      const parent = asHandlers(start, flush, load);
      if (isLast) walker.enterFile(parent, parent.scope, path);
      else runNotified({ ...parent, kind: 'file', path, parent }, readHandlerFile(start, path));
    };
    const loads = listLoads(start, entered, flush, start.time + flushed);
    loads.filter(({ role }) => isBeforePlay(role)).forEach(runFile);
    const ofPlay = nodeAt(play.node, 'handlers');
    if (ofPlay !== undefined) runNotified(asHandlers(start, flush), readTasks(ofPlay));
    loads.filter(({ role }) => !isBeforePlay(role)).forEach(runFile);
  };
  return {
    add(role) {
      if (listHandlerFiles(role).length > 0) entered.push(role);
    },
    flush(flush) {
      if (isFlushing) return;
      const stepsBefore = run.steps.length;
      isFlushing = true;
      runHandlers(flush);
      isFlushing = false;
      const { meta } = flush;
      const isCertain = meta !== undefined && isForEveryHost(meta);
      if (meta && !isCertain && run.steps.length > stepsBefore) run.conditionalFlushes.push(meta);
      // A host that has skipped this flush still has its notifications at the next one. Only lists of tasks, which are
      // made with `takesVisible`, need that.
      if (!run.interpreter.takesVisible || isCertain) flushed = run.steps.length;
    },
  };
}

function isForEveryHost({ scope, node }: Step): boolean {
  return nodeAt(node, 'when') === undefined && isReachedByAll(scope);
}

/** The doubts, or open conditions, of every handler: only a run knows whether it is notified. */
const mayRun = [ownDoubt];

/**
 * The start of a list of handlers. Those of a role have the variables, keywords and `when` that its tasks inherit.
 * The `when` of an include is not among these, since it is judged once.
 */
function asHandlers(start: Step, flush: Flush, load?: FileLoad): Step {
  const role = load?.role ?? start;
  const outer = {
    ...role.scope,
    // The first condition says that a host is in the play.
    conditions: start.scope.conditions.slice(0, 1),
    guessed: start.scope.guessed,
    hosts: load && joinHosts(load.uses),
  };
  const enters = load && isIncluded(role) ? whereIncluded(load) : () => mayRun;
  const scope = (load ? role.scope.conditions : []).reduce(
    (inner, { when }) => (when ? withCondition(inner, { when }) : inner),
    withCondition(outer, { enters, flush, load }),
  );
  return { ...role, scope, isHandler: true };
}

/**
 * For the handlers of an included role: whether they may run for a host. Once any host has included the role, they are
 * there for all, and count for the hosts that use the role elsewhere.
 */
function whereIncluded({ role, uses }: FileLoad): ByHost<Doubts> {
  const { share, once } = role.run.interpreter.sharing;
  const isLoaded = once(() => listArriving(role).length > 0);
  return share((host) =>
    mayReach(role, host) || (usesRole(uses)(host) && isLoaded()) ? mayRun : undefined,
  );
}

const usesRole = oncePerObject((uses: FileLoad['uses']) =>
  itemAt(uses, 0).run.interpreter.sharing.share((host) =>
    uses.some((role) => mayReach(role, host)),
  ),
);

/** The hosts that can get to any use of a role. Undefined for all hosts of the play. */
const joinHosts = oncePerObject((uses: FileLoad['uses']) =>
  uses.some(({ scope }) => scope.hosts === undefined)
    ? undefined
    : new Set(uses.flatMap(({ scope }) => [...(scope.hosts ?? [])])),
);

function listNotified(steps: readonly Step[]): readonly string[] {
  return listSteps(steps, ({ text }) => text.includes('notify')).flatMap(({ task, scope }) =>
    [...scope.keywords, task?.node].flatMap((node) => stringsAt(node, 'notify')),
  );
}

/**
 * Whether a handler may be one of the `notified` names. If so, it adds what the handler notifies in turn, which for an
 * include or import may be anything.
 */
function isNotified({ use }: Step, { node, action, blocks }: Task, notified: Set<string>): boolean {
  const name = stringAt(node, 'name') ?? '';
  const names = [name, ...stringsAt(node, 'listen')];
  const fits = (wanted: string): boolean => {
    // A handler of a role can be notified as `role : name`.
    const short = use === undefined ? wanted : wanted.replace(/^[\w.-]+ : /, '');
    return isTemplated(short) || names.some((text) => mayBe(text, short) || text === wanted);
  };
  if (!action.startsWith('import') && blocks.length === 0 && ![...notified].some(fits))
    return false;
  // Of the actions that the analysis follows, the includes and imports are those that start with `i`.
  const next = action.startsWith('i') ? ['{{ any }}'] : stringsAt(node, 'notify');
  for (const text of next) notified.add(text);
  return true;
}
