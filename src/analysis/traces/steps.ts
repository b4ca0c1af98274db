/** The steps of a run, for those who ask about them: which a host gets to, and those that stand for many. */
import { itemAt } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import type { VarsSource } from '../playbooks/role-order.js';
import { nameOfFile } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { findEntryDoubts, toVerdict } from '../plays/conditions.js';
import { findNamed } from '../plays/find-files.js';
import { otherHost } from '../plays/hosts.js';
import { isWork, listSteps, type FileTest } from '../plays/list-steps.js';
import { listIterations, withItem } from '../plays/loops.js';
import { listOwnItems, listTaskVars } from '../plays/ranks.js';
import { variablesAt } from '../plays/read.js';
import type { PlannedPlay } from '../plays/run-playbooks.js';
import type { Condition, PlayRun, Scope, Step, TaskStep } from '../plays/trace.js';
import { findBatchSize } from '../plays/writes.js';

export { isWork, listSteps, otherHost, type PlannedPlay, type PlayRun, type Step };

/** Whether the host gets into the play and the includes around a step. */
export function getsTo(step: Step, host: string): Verdict {
  return toVerdict(findEntryDoubts(step, host));
}

/** Whether the host stands in for a group or host that no play names. */
export function isGuest({ run }: Step, host: string): boolean {
  return run.interpreter.hosts.world?.findStandIn(host)?.visits !== undefined;
}

/** The start of a play before anything in it has run, with only what is written around its tasks. */
export function openingOf(planned: PlannedPlay): Step {
  const start = planned.open();
  return start.run.interpreter.keep(start, openingOf, () => ({
    ...start,
    scope: { ...start.scope, conditions: [] },
  }));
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

/** Some steps that a host gets to. Hosts that get to them alike share the object. */
interface Way {
  readonly steps: readonly Step[];
  readonly isCertain: (step: Step) => boolean;
}

/** Returns a function that gives the way of a host through the steps. */
function openWays(steps: readonly Step[]): (host: string) => Way {
  const gates = new Map<Condition | undefined, Step>();
  for (const step of steps) memo(gates, gateOf(step), () => step);
  const ways = new Map<string, Way>();
  const find = (host: string): Way => {
    const verdicts = new Map(Array.from(gates, ([gate, step]) => [gate, getsTo(step, host)]));
    return memo(ways, [...verdicts.values()].join(), () => ({
      steps: steps.filter((step) => verdicts.get(gateOf(step)) !== 'no'),
      isCertain: (step) => verdicts.get(gateOf(step)) === 'yes',
    }));
  };
  const byHost = new Map<string, Way>();
  return (host) => memo(byHost, host, find);
}

/** The innermost play or include around a step. */
function gateOf({ scope }: Step): Condition | undefined {
  return scope.conditions.findLast(({ enters }) => enters);
}

const isOutsideRoles: FileTest = (_source, { use }) => use === undefined;

/** The tasks of a play that do something outside its roles. */
export function listWorkOutside(run: PlayRun, host: string): readonly Step[] {
  const list = (): readonly Step[] =>
    listSteps(run.steps, isOutsideRoles).filter((step) => step.use === undefined && isWork(step));
  return run.interpreter.keep(run, listWorkOutside, () => openWays(list()))(host).steps;
}

/** The steps that the start of a play stands for: its tasks outside roles, and its end. */
export function listOutside(run: PlayRun, host: string): readonly Step[] {
  return [...listWorkOutside(run, host), endOf(run)];
}

/** The tasks that do something in a role, and in what it includes. */
export function listInRole({ run, time, until }: Step, host: string): readonly Step[] {
  const first = run.steps[0]?.time ?? 0;
  return listSteps(run.steps.slice(time - first, until - first), () => true).filter(
    (step) => isWork(step) && getsTo(step, host) !== 'no',
  );
}

/**
 * A step that stands for all tasks outside roles. What is written before the first of them has happened,
 * and the rest may have. Without such tasks, the first task in a role takes that place.
 */
export function startOf(run: PlayRun, host: string): Step {
  const { steps, interpreter } = run;
  const outside = listWorkOutside(run, host);
  const isFirst = (step: Step): boolean =>
    !step.isHandler && (isWork(step) || hasWork(step)) && getsTo(step, host) !== 'no';
  const first = outside.find(({ isHandler }) => !isHandler) ?? steps.find(isFirst) ?? endOf(run);
  return interpreter.keep(outside, first, (): Step => {
    const start = itemAt(steps, 0);
    const vars = combine(outside.map(listTaskVars));
    const params = combine(outside.map((step) => [...step.scope.params, ...listOwnItems(step)]));
    return { ...start, time: first.time, scope: { ...start.scope, vars, params } };
  });
}

/** Whether a postponed file does something. A line that names a module spares parsing it. */
function hasWork({ postponed, run }: Step): boolean {
  const namesModule = (text: string): boolean =>
    /^[- ] [\w.]+\.(?!import_|include)\w+:/m.test(text);
  const { files } = run.interpreter.project;
  return (
    postponed !== undefined &&
    (postponed.paths.some((path) => files.readIf(path, namesModule)) ||
      postponed.listSteps().some(isWork))
  );
}

/** What only some of the tasks get is possible. Items that differ between hosts are left out. */
function combine(lists: readonly Scope['params'][]): readonly VarsSource[] {
  const all = lists.flat().filter((source) => 'from' in source);
  const counts = new Map<VarsSource['from'], number>();
  for (const { from } of all) counts.set(from, (counts.get(from) ?? 0) + 1);
  return [...new Map(all.map((source) => [source.from, source])).values()].map((source) =>
    (counts.get(source.from) ?? 0) >= lists.length
      ? source
      : { ...source, condition: 'only there' },
  );
}

/** The variables of a task in each iteration of its loop. */
export function listRounds(step: Step, host: string): readonly Variables[] {
  const variables = variablesAt({ step, host });
  return step.task === undefined
    ? [variables]
    : listIterations(step as TaskStep, variables).map((one) => withItem(variables, one));
}

/** The files that a task such as `template` may name for a host. If it `isOpen`, it may name any other too. */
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
  const { system } = project.files;
  const byPath = keep(run, listStepsIn, () => {
    const index = new Map<string, Step[]>();
    for (const step of run.steps)
      for (const own of step.postponed?.paths ??
        (step.kind === 'file' ? [] : [step.node.source.path]))
        memo(index, system.realPath(own), () => []).push(step);
    return index;
  });
  return listSteps(
    byPath.get(path) ?? [],
    (source) => system.realPath(source.path) === path,
  ).filter(({ kind, node }) => kind !== 'file' && system.realPath(node.source.path) === path);
}
export { fromWhen, listChain } from '../plays/open-conditions.js';
export { isUsersName } from '../plays/open-world.js';
