/**
 * Answers questions about the *steps* in the run of a play, such as which of them a host gets to. A step is a task, the
 * start of a play, role or file, or the end of a play:
 *
 *     - hosts: web            # the start of the play
 *       roles: [nginx]        # the start of the role, and a step for each of its tasks
 *       tasks: [{ping: {}}]   # a task outside roles, and then the end of the play
 *
 * Code outside the analysis gets the types and helpers of the interpreter through this file. In it, `keep` is the
 * interpreter's cache by object and key.
 */
import { itemAt } from '../../base/data/arrays.js';
import { memo, oncePerKey } from '../../base/data/memo.js';
import type { VarsSource } from '../playbooks/role-order.js';
import { nameOfFile } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { findEntryDoubts, toVerdict, mayReach } from '../plays/conditions.js';
import { findNamed } from '../plays/find-files.js';
import { otherHost } from '../plays/hosts.js';
import { isWork, listSteps, listStepsWithin } from '../plays/list-steps.js';
import { listOwnItems, listTaskVars } from '../plays/ranks.js';
import { variablesAt } from '../plays/read.js';
import type { PlannedPlay } from '../plays/run-playbooks.js';
import type { Condition, PlayRun, Scope, Step, TaskStep } from '../plays/trace.js';
import { findBatchSize } from '../plays/writes.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapIterations } from '../plays/loops.js';
import { withoutConditions } from '../plays/state.js';

export { fromWhen, listChain } from '../plays/open-conditions.js';
export { isUsersName } from '../plays/open-world.js';
export { isWork, listSteps, otherHost, type PlannedPlay, type PlayRun, type Step };

/** Whether the host gets into the play and the includes around a step. */
export function getsTo(step: Step, host: string): Verdict {
  return toVerdict(findEntryDoubts(step, host));
}

/**
 * Whether the host is a *guest*. If the real hosts are not known, `world.standIns` has made-up ones. A guest is one of
 * these that only shows the variables of a group or host which no play names.
 */
export function isGuest({ run }: Step, host: string): boolean {
  // Only a guest has `visits`, the list of the plays that it joins although they do not name it.
  return run.interpreter.hosts.world?.standIns.get(host)?.visits !== undefined;
}

/** The start of a play before anything in it has run, with only what is written around its tasks. */
export function openingOf(planned: PlannedPlay): Step {
  const start = planned.open();
  return start.run.interpreter.keep(start, openingOf, () => withoutConditions(start));
}

/**
 * For a play with `serial`: its hosts in their order, as far as that is known, each with the number of its batch.
 * If the size of a batch is not one number, each host counts as a batch.
 */
export function listBatches(step: Step): ReadonlyMap<string, number> {
  const size = findBatchSize(step) ?? 1;
  const hosts = size === Infinity ? [] : step.run.listInOrder();
  return new Map(hosts.map((host, index) => [host, Math.floor(index / size)]));
}

export function endOf({ steps }: PlayRun): Step {
  return itemAt(steps, -1);
}

/**
 * Returns a function that gives those of the steps which a host may get to. That depends only on the *gate* of a step,
 * the innermost play or include around it, so one sample step is judged for each gate. Hosts that pass the same gates
 * share a list.
 */
function openStepFilter(steps: readonly Step[]): (host: string) => readonly Step[] {
  const samples = new Map<Condition | undefined, Step>();
  for (const step of steps) memo(samples, gateOf(step), () => step);
  const byVerdicts = new Map<string, readonly Step[]>();
  return oncePerKey((host) => {
    const verdicts = new Map(Array.from(samples, ([gate, step]) => [gate, getsTo(step, host)]));
    return memo(byVerdicts, [...verdicts.values()].join(), () =>
      steps.filter((step) => verdicts.get(gateOf(step)) !== 'no'),
    );
  });
}

/** The condition of the innermost play or include around a step. Only such conditions have `enters`. */
function gateOf({ scope }: Step): Condition | undefined {
  return scope.conditions.findLast(({ enters }) => enters);
}

/**
 * The tasks outside the roles of a play that do something on the host. Those that only set variables or include others
 * are left out.
 */
export function listWorkOutside(run: PlayRun, host: string): readonly Step[] {
  // `use` is the use of a role that a step belongs to. `listSteps` parses only those files that its test accepts.
  const isOutside = ({ use }: Step): boolean => use === undefined;
  const list = (): readonly Step[] =>
    listSteps(run.steps, (_source, step) => isOutside(step)).filter(
      (step) => isOutside(step) && isWork(step),
    );
  return run.interpreter.keep(run, listWorkOutside, () => openStepFilter(list()))(host);
}

/** The steps that the start of a play stands for: its tasks outside roles, and its end. */
export function listOutside(run: PlayRun, host: string): readonly Step[] {
  return [...listWorkOutside(run, host), endOf(run)];
}

/** Takes the start of a role, and gives the tasks that do something on the host in it, and in what it includes. */
export function listInRole(role: Step, host: string): readonly Step[] {
  return listStepsWithin(role).filter((step) => isWork(step) && mayReach(step, host));
}

/**
 * A made-up step that stands for all tasks of a play outside its roles, to ask which variables these see:
 *
 *     - set_fact: {a: 1}            # `a` is certain, since it is set before the first task that acts on the host
 *     - ping: {}
 *     - set_fact: {b: 2}            # `b` is only possible
 *     - {ping: {}, vars: {c: 3}}    # `c` is only possible, since the other `ping` lacks it
 */
export function startOf(run: PlayRun, host: string): Step {
  const tasks = listWorkOutside(run, host);
  const firstWork = findFirstWork(run, host, tasks);
  // The step depends on the host only through `tasks` and `firstWork`, so these two identify it in the cache.
  return run.interpreter.keep(tasks, firstWork, (): Step => {
    const playStart = itemAt(run.steps, 0);
    const vars = combineTaskVars(tasks.map(listTaskVars));
    // `params` are the parameters of the includes around a task, and the variables of loops.
    const params = combineTaskVars(
      tasks.map((step) => [...step.scope.params, ...listOwnItems(step)]),
    );
    // The start of a play may see all that is set in the play, and a step certainly sees what is set before its `time`,
    // its position in the run. So moving the start down to the first `ping` makes `a` certain, and leaves `b` possible.
    return { ...playStart, time: firstWork.time, scope: { ...playStart.scope, vars, params } };
  });
}

/**
 * The first task outside roles that does something on the host. Without one, it is the first such task in a role, or
 * else the end of the play. Handlers do not count.
 */
function findFirstWork(run: PlayRun, host: string, workOutside: readonly Step[]): Step {
  const mayStartWork = (step: Step): boolean =>
    !step.isHandler && (isWork(step) || isUnparsedFileWithWork(step)) && mayReach(step, host);
  return (
    workOutside.find(({ isHandler }) => !isHandler) ?? run.steps.find(mayStartWork) ?? endOf(run)
  );
}

/**
 * Matches a task's key that is the full name of a module, as in `- ansible.builtin.copy:`, also on a later line of the
 * task. It does not match includes and imports, such as `- ansible.builtin.include_tasks:`.
 */
const moduleCallLine = /^[- ] [\w.]+\.(?!import_|include)\w+:/m;

/** Whether a step stands for a file whose parsing is `postponed`, and that has a task which acts on a host. */
function isUnparsedFileWithWork({ postponed, run }: Step): boolean {
  // `listSteps` parses the file, which a look at its text often makes needless.
  return (
    postponed !== undefined &&
    (postponed.paths.some((path) =>
      run.project.files.readIf(path, (text) => moduleCallLine.test(text)),
    ) ||
      postponed.listSteps().some(isWork))
  );
}

/**
 * A map of variables with a `condition` is only possible, and answers quote the condition after its origin. This one
 * says that the map applies only to the tasks at which it is written.
 */
const onlyAtItsTasks = 'only there';

/** Joins the maps of variables of several tasks. A map that only some of the tasks have counts as possible. */
function combineTaskVars(sourcesByTask: readonly Scope['params'][]): readonly VarsSource[] {
  // `from` is the map or file. The item of a loop has none if it differs between hosts, and is then left out.
  const sources = sourcesByTask.flat().filter((source) => 'from' in source);
  return Array.from(groupedBy(sources, ({ from }) => from).values(), (uses) => {
    const source = itemAt(uses, -1);
    return uses.length >= sourcesByTask.length ? source : { ...source, condition: onlyAtItsTasks };
  });
}

/** The variables of a task in each iteration of its loop. */
export function listRounds(step: Step, host: string): readonly Variables[] {
  // A `TaskStep` is just a step that has a `task`.
  return step.task
    ? mapIterations(step as TaskStep, host, (variables) => variables)
    : [variablesAt({ step, host })];
}

/**
 * The files that a task such as `template` may name for a host. With `isOpen`, its name has a template that is not
 * known, so it may name any other file too.
 */
export function listNamedFiles(
  step: Step,
  host: string,
): { readonly paths: readonly string[]; readonly isOpen: boolean } {
  const written = step.task ? nameOfFile(step.task) : '';
  const rounds = written.includes('{') ? listRounds(step, host) : [variablesAt({ step, host })];
  const results = rounds.map((variables) => findNamed(step, variables, written));
  return {
    paths: [...new Set(results.flatMap(({ paths }) => paths))],
    isOpen: results.some(({ gap }) => gap?.kind === 'templated'),
  };
}

/** The steps whose task, or whose entry of a role, is written in a file. `path` is its real path. */
export function listStepsIn(run: PlayRun, path: string): readonly Step[] {
  const { project, keep } = run.interpreter;
  const { realPath } = project.files;
  const byPath = keep(run, listStepsIn, () => {
    const index = new Map<string, Step[]>();
    for (const step of run.steps) {
      const files = step.postponed?.paths ?? (step.kind === 'file' ? [] : [step.node.source.path]);
      for (const file of files) memo(index, realPath(file), () => []).push(step);
    }
    return index;
  });
  // A postponed step stands for several files, so `listSteps` opens it, and the steps of the other files are dropped.
  return listSteps(byPath.get(path) ?? [], (source) => realPath(source.path) === path).filter(
    ({ kind, node }) => kind !== 'file' && realPath(node.source.path) === path,
  );
}
