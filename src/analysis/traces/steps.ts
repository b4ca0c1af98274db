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

/** Whether the host is made up, only to show the variables of a group or host that no play names. */
export function isGuest({ run }: Step, host: string): boolean {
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
 * A made-up step that stands for all tasks of a play outside its roles. It certainly sees the variables that are set
 * before the first of these tasks that does something on the host, and may see those that are set later. If there is no
 * such task outside roles, the first one in a role counts.
 */
export function startOf(run: PlayRun, host: string): Step {
  const { steps, interpreter } = run;
  const outside = listWorkOutside(run, host);
  const mayStartWork = (step: Step): boolean =>
    !step.isHandler && (isWork(step) || isUnparsedFileWithWork(step)) && mayReach(step, host);
  const first =
    outside.find(({ isHandler }) => !isHandler) ?? steps.find(mayStartWork) ?? endOf(run);
  // The step depends on the host only through `outside` and `first`, so these two identify it in the cache.
  return interpreter.keep(outside, first, (): Step => {
    const start = itemAt(steps, 0);
    const vars = combineTaskVars(outside.map(listTaskVars));
    const params = combineTaskVars(
      outside.map((step) => [...step.scope.params, ...listOwnItems(step)]),
    );
    // A step certainly sees what is set before its `time`, and may see what is set up to its `until`. The new step
    // keeps the `until` of `start`, which is the end of the play.
    return { ...start, time: first.time, scope: { ...start.scope, vars, params } };
  });
}

/**
 * Whether a step stands for a file whose parsing is `postponed`, and that has a task which does something on a host. If
 * its text has a line such as `- ansible.builtin.copy:`, the file need not be parsed.
 */
function isUnparsedFileWithWork({ postponed, run }: Step): boolean {
  const namesModule = (text: string): boolean =>
    /^[- ] [\w.]+\.(?!import_|include)\w+:/m.test(text);
  const { files } = run.project;
  return (
    postponed !== undefined &&
    (postponed.paths.some((path) => files.readIf(path, namesModule)) ||
      postponed.listSteps().some(isWork))
  );
}

/**
 * Joins the variables of several tasks. Those that only some of the tasks have count as possible. Items of loops that
 * differ between hosts are left out.
 */
function combineTaskVars(lists: readonly Scope['params'][]): readonly VarsSource[] {
  // An item that differs between hosts has no `from`.
  const sources = lists.flat().filter((source) => 'from' in source);
  return Array.from(groupedBy(sources, ({ from }) => from).values(), (uses) => {
    const source = itemAt(uses, -1);
    return uses.length >= lists.length ? source : { ...source, condition: 'only there' };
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
