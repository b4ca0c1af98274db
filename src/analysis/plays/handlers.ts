/**
 * Adds the handlers of a play to its *steps*, the list of tasks that the interpreter builds for all hosts at once. That
 * happens at each *flush*: after a section of the play, and at `meta: flush_handlers`.
 *
 *     - template: {src: nginx.conf.j2, dest: /etc/nginx/nginx.conf}
 *       notify: restart nginx
 *     - meta: flush_handlers     # adds a step for the handler `restart nginx`
 *
 * Only a run knows which tasks report a change, so such a step is marked as one that only may run.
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
  /**
   * Registers the handlers of a role, given the step that starts it. A role counts even if Ansible skips it as a
   * repeat.
   */
  readonly add: (role: Step) => void;
  /** Adds the notified handlers. The last flush adds all handlers, so that each is a step at least once. */
  readonly flush: (flush: Flush) => void;
}

/** `start` is the first step of the play, and `walker` appends the further ones. */
export function openHandlers(start: Step, walker: Walker): Handlers {
  const { run, play } = start;
  // The starts of the roles with handlers that the play has entered so far.
  const enteredRoles: Step[] = [];
  // The number of steps, from the start of the play, whose notifications a flush has used up.
  let flushedSteps = 0;
  let isFlushing = false;
  const runHandlers = (flush: Flush): void => {
    const { isLast } = flush;
    // The last flush adds every handler, and so needs no names. In any other, `followNotification` extends this set
    // with the names that the handlers notify in turn.
    const notified = new Set(isLast ? [] : listNotified(run.steps.slice(flushedSteps)));
    if (!isLast && notified.size === 0) return;
    const runNotified = (parent: Step, tasks: readonly Task[]): void => {
      for (const task of tasks)
        if (isLast || followNotification(parent, task, notified))
          walker.runTasks(parent, parent.scope, [task]);
    };
    // A load is the file of handlers that one use of a role adds to the play.
    const runFile = (load: FileLoad): void => {
      const { path } = load;
      const parent = makeParentStep(start, flush, load);
      // The last flush follows the whole file. Any other picks the notified handlers from it.
      if (isLast) walker.enterFile(parent, parent.scope, path);
      else runNotified({ ...parent, kind: 'file', path, parent }, readHandlerFile(start, path));
    };
    const loads = listLoads(start, enteredRoles, flush, start.time + flushedSteps);
    // Ansible's order: the handlers of `roles`, those of the play itself, and those of imported and included roles.
    loads.filter(({ role }) => isBeforePlay(role)).forEach(runFile);
    const ofPlay = nodeAt(play.node, 'handlers');
    if (ofPlay !== undefined) runNotified(makeParentStep(start, flush), readTasks(ofPlay));
    loads.filter(({ role }) => !isBeforePlay(role)).forEach(runFile);
  };
  return {
    add(role) {
      if (listHandlerFiles(role).length > 0) enteredRoles.push(role);
    },
    flush(flush) {
      // A handler may itself be a `meta: flush_handlers`.
      if (isFlushing) return;
      const stepsBefore = run.steps.length;
      isFlushing = true;
      runHandlers(flush);
      isFlushing = false;
      // `meta` is the task that asks for the flush. It is undefined at the end of a section.
      const { meta } = flush;
      const isMetaForEveryHost = meta !== undefined && isForEveryHost(meta);
      if (meta && !isMetaForEveryHost && run.steps.length > stepsBefore)
        run.conditionalFlushes.push(meta);
      // Marks the notifications so far as used up. An interpreter that lists tasks (`takesVisible`) does so only after
      // a `meta` that every host takes, since a host that skips a flush still has its notifications at the next one.
      // For answers about variables, that makes no difference.
      if (!run.interpreter.takesVisible || isMetaForEveryHost) flushedSteps = run.steps.length;
    },
  };
}

function isForEveryHost({ scope, node }: Step): boolean {
  return nodeAt(node, 'when') === undefined && isReachedByAll(scope);
}

/** The undecided conditions (*doubts*) of every handler. There is one: only a run knows whether it is notified. */
const mayRun = [ownDoubt];

/**
 * Makes the step from which a list of handlers inherits its scope: for a file of a role, or without `load` for the
 * play's own handlers. Those of a role inherit the same variables, keywords and `when` as its tasks, except for the
 * `when` of an include, which Ansible judges only once.
 */
function makeParentStep(start: Step, flush: Flush, load?: FileLoad): Step {
  const role = load?.role ?? start;
  const baseScope = {
    ...role.scope,
    // The first condition says that a host is in the play.
    conditions: start.scope.conditions.slice(0, 1),
    // Even if the role was only a guess for a computed name, its handlers are not part of that guess.
    guessed: start.scope.guessed,
    hosts: load && hostsOfUses(load.uses),
  };
  // The second condition is the flush. Its `enters` gives the doubts for a host, or undefined if the host stays out.
  const enters = load && isIncluded(role) ? doubtsOfIncludedRole(load) : () => mayRun;
  let scope = withCondition(baseScope, { enters, flush, load });
  // Each `when` that the role's tasks inherit follows.
  for (const { when } of load ? role.scope.conditions : [])
    if (when) scope = withCondition(scope, { when });
  return { ...role, scope, isHandler: true };
}

/**
 * Says for which hosts the handlers of an included role may run: those that get to the include, and, once any host has
 * included the role, also those that use it elsewhere. `share` caches the answer for hosts that are alike.
 */
function doubtsOfIncludedRole({ role, uses }: FileLoad): ByHost<Doubts> {
  const { share, once } = role.run.interpreter.sharing;
  const isLoaded = once(() => listArriving(role).length > 0);
  return share((host) =>
    mayReach(role, host) || (usesRole(uses)(host) && isLoaded()) ? mayRun : undefined,
  );
}

/** Gives a test for whether a host may get to any of these uses of a role. */
const usesRole = oncePerObject((uses: FileLoad['uses']) =>
  itemAt(uses, 0).run.interpreter.sharing.share((host) =>
    uses.some((role) => mayReach(role, host)),
  ),
);

/** The hosts that can get to any use of a role. Undefined for all hosts of the play. */
const hostsOfUses = oncePerObject((uses: FileLoad['uses']) =>
  uses.some(({ scope }) => scope.hosts === undefined)
    ? undefined
    : new Set(uses.flatMap(({ scope }) => [...(scope.hosts ?? [])])),
);

/** The names in the `notify` of these steps, and of the blocks and roles around them. */
function listNotified(steps: readonly Step[]): readonly string[] {
  return listSteps(steps, ({ text }) => text.includes('notify')).flatMap(({ task, scope }) =>
    [...scope.keywords, task?.node].flatMap((node) => stringsAt(node, 'notify')),
  );
}

/**
 * Returns whether a handler may be one of the `notified` names. If so, it also adds to `notified` what the handler
 * notifies in turn.
 */
function followNotification(
  { use }: Step,
  { node, action, blocks }: Task,
  notified: Set<string>,
): boolean {
  const name = stringAt(node, 'name') ?? '';
  const names = [name, ...stringsAt(node, 'listen')];
  const fits = (wanted: string): boolean => {
    // A handler of a role can be notified as `role : name`.
    const withoutRole = use === undefined ? wanted : wanted.replace(/^[\w.-]+ : /, '');
    return (
      isTemplated(withoutRole) || names.some((text) => mayBe(text, withoutRole) || text === wanted)
    );
  };
  // An import of handlers and a handler in a block always count.
  const mayBeNotified =
    action.startsWith('import') || blocks.length > 0 || [...notified].some(fits);
  if (!mayBeNotified) return false;
  // An include or import may notify anything. A template stands for that, since it fits any name.
  const notifiedInTurn = /^(?:include|import)/.test(action)
    ? ['{{ any }}']
    : stringsAt(node, 'notify');
  for (const text of notifiedInTurn) notified.add(text);
  return true;
}
