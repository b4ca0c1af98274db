/** The handlers of a play. Each is a possible step wherever they are flushed, since only a run knows what has changed. */
import { itemAt } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { itemsOf, stringsIn, textOf } from '../playbooks/fields.js';
import { isTemplated, mayBe } from '../jinja/name-pattern.js';
import { readTasks, type Task } from '../playbooks/tasks.js';
import type { ByHost } from './by-host.js';
import { findEntryDoubts, ownDoubt, withCondition } from './conditions.js';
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
  const entered: Step[] = [];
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
    const runFile = (load: FileLoad): void => {
      const { path } = load;
      const parent = asHandlers(start, flush, load);
      if (isLast) walker.enterFile(parent, parent.scope, path);
      else select({ ...parent, kind: 'file', path, parent }, readHandlerFile(start, path));
    };
    const loads = listLoads(start, entered, flush, start.time + flushed);
    const isEarly = ({ role }: FileLoad): boolean => isBeforePlay(role);
    loads.filter(isEarly).forEach(runFile);
    const own = nodeAt(play.node, 'handlers');
    if (own !== undefined) select(asHandlers(start, flush), readTasks(own));
    loads.filter((load) => !isEarly(load)).forEach(runFile);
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

const mayRun = [ownDoubt];

/**
 * The start of a list of handlers. Those of a role have the variables, keywords and `when` that its tasks inherit.
 * The `when` of an include is not among these, since it is judged once.
 */
function asHandlers(start: Step, flush: Flush, load?: FileLoad): Step {
  const role = load?.role ?? start;
  const outer = {
    ...role.scope,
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

/** The handlers that one host includes are there for all hosts. They count for those that use the role too. */
function whereIncluded({ role, uses }: FileLoad): ByHost<Doubts> {
  const { share, once } = role.run.interpreter.sharing;
  const isLoaded = once(() => listArriving(role).length > 0);
  return share((host) =>
    findEntryDoubts(role, host) || (usesRole(uses)(host) && isLoaded()) ? mayRun : undefined,
  );
}

const usesRole = oncePerObject((uses: FileLoad['uses']) =>
  itemAt(uses, 0).run.interpreter.sharing.share((host) =>
    uses.some((role) => findEntryDoubts(role, host)),
  ),
);

const joinHosts = oncePerObject((uses: FileLoad['uses']) =>
  uses.some(({ scope }) => scope.hosts === undefined)
    ? undefined
    : new Set(uses.flatMap(({ scope }) => [...(scope.hosts ?? [])])),
);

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
