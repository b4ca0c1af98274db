/**
 * Lists what one task does on one host: a call of its module for each item of its loop, or the reason why it is
 * skipped. These results are the *entries* of the catalog.
 *
 *     - user: {name: "{{ item }}"}
 *       loop: [ann, bob]
 *       when: [item != "bob", probe is changed]
 *
 * This gives a call for `ann` under the condition `probe is changed`, and a skipped entry for `bob`.
 *
 * A *pass* is the task for one item. A *doubt* is a condition that could not be decided for the task as a whole. This
 * file finds the doubts and the passes, and `pass-entries.ts` decides each pass. A `Job` is the task and the host, with
 * the `engine` that evaluates templates. `engine.isCompared` is true if the calls are for `diff`.
 */
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Raw } from '../../formats/jinja/expressions.js';
import { isInclude, listLoopVariables } from '../playbooks/tasks.js';
import { hasFlag, mayReach } from '../plays/conditions.js';
import { findTaskDoubts, type Pass } from '../plays/loops.js';
import { describeDoubts, type Doubt } from '../plays/open-conditions.js';
import type { Step } from '../plays/trace.js';
import { unknownFor } from '../templates/convert-value.js';
import type { OpenCondition } from '../host-files/model.js';
import { readItems } from '../host-files/read-items.js';
import { callOf, readKeyOfStep } from './keywords.js';
import { madeUpCall, makeCall } from './make-call.js';
import { isCall, type Call, type Entry, type Named } from './model.js';
import { findSkip, isFirstHost, explainOtherHost } from './skips.js';
import { listLongLoop, exceededLimit } from './unknown.js';
import { placeFault } from './faults/before-skip.js';
import { explainByEntry, findEntryInLoop } from './faults/failing-entries.js';
import { findFailingCondition } from './faults/failing-conditions.js';
import type { Fault } from './faults/model.js';
import { type TaskJob, nameStep } from './job.js';
import { decideDoubts, runPass, skip, skipFor, type Job, type Loop } from './pass-entries.js';

export type CallOptions = Pick<Job, 'isWanted' | 'onlyArguments' | 'explainsSkips'>;

/**
 * Whether a task only decides what later ones do, as an include or `set_fact` does. Such a task is an entry only if it
 * is skipped or fails.
 */
export function steers({ task }: Step): boolean {
  return (
    task !== undefined &&
    (isInclude(task) || task.action === 'set_fact' || task.action === 'include_vars')
  );
}

/** Like `steers`, except that a comparison lists a `set_fact` which notifies, may fail or fills the cache of facts. */
function onlySteers({ step, engine }: Job): boolean {
  const { action, node, args } = step.task;
  const furtherEffect =
    nodeAt(node, 'notify') ?? nodeAt(node, 'failed_when') ?? nodeAt(args, 'cacheable');
  const doesMore = engine.isCompared && action === 'set_fact' && furtherEffect !== undefined;
  return steers(step) && !doesMore;
}

/** The entries of a task on a host. There are none for an import, or if the host does not get to the task. */
export function listCalls(
  taskJob: TaskJob,
  { isWanted, onlyArguments, explainsSkips }: CallOptions,
): readonly Entry[] {
  const { step, host, engine } = taskJob;
  if (step.task.action.startsWith('import_') || !mayReach(step, host)) return [];
  const job: Job = { ...taskJob, isWanted, onlyArguments, explainsSkips, named: nameTask(taskJob) };
  // `engine.evaluate` gives undefined if the templates need too much work.
  const reportLimit = (what: 'task' | 'loop'): readonly Entry[] => [
    exceededLimit(step, `a ${what} exceeds the limits on the work of templates`),
  ];
  const withinLimits = (list: () => readonly Entry[]): readonly Entry[] =>
    engine.evaluate(list) ?? reportLimit('task');
  const taskDoubts = findTaskDoubts(step, host);
  // Without a list of doubts, the task is certainly skipped: by a false `when`, or for a reason such as its tags.
  // The `true` tells `skipFor` that the condition is false for all items.
  if (taskDoubts === undefined) {
    const reason = findSkip(step, host);
    return 'condition' in reason
      ? withinLimits(() => skipFor(job, job.openScope(), reason.condition, true))
      : skip(job, reason);
  }
  // Ansible runs `add_host` and `pause` for one host only, as if they had `run_once`.
  const runsOnce =
    !steers(step) &&
    !step.isHandler &&
    (hasFlag(step, 'run_once') || /^(?:add_host|pause)$/.test(job.named.module));
  const isFirst = runsOnce ? isFirstHost(step, host) : 'yes';
  if (isFirst === 'no') return skip(job, explainOtherHost(step, host));
  const doubts = [
    ...describeDoubts(job, taskDoubts),
    ...(isFirst === 'may' ? [{ kind: 'once', written: 'it is the first host' } as const] : []),
  ];
  // `observe` gives the items as its `result`, and notes on why a run may have others.
  const observed = engine.evaluate(() => engine.observe(() => readItems(job, step, host)));
  if (observed === undefined) return reportLimit('loop');
  const { passes } = observed.result;
  if (passes.length === 0) return skip(job, { kind: 'empty loop' });
  const loop = {
    ...observed.result,
    doubts,
    notes: [...observed.notes.keys()],
    onlySteers: onlySteers(job),
  };
  return [
    ...runLoop(job, loop, (pass) => withinLimits(() => runPass(job, loop, pass))),
    // One more entry says so if the loop has more items than we follow. For a task that steers, the interpreter's
    // lower limit counts, so `listLongLoop` gets no passes and asks the interpreter.
    ...listLongLoop(step, host, steers(step) ? undefined : passes),
  ];
}

/**
 * Lists the entries of all passes. One case needs more: an item may hold all variables of a host, as in
 * `groups.web | map('extract', hostvars)`, and one of these may need something undefined. Such a *broken entry* of
 * `hostvars` fails its own pass or the whole loop (`faults/failing-entries.ts`).
 */
function runLoop(
  job: Job,
  { doubts, passes }: Loop,
  listEntriesOf: (pass: Pass<Raw>) => readonly Entry[],
): readonly Entry[] {
  const { engine } = job;
  const brokenEntry = findEntryInLoop(job, passes);
  if (brokenEntry === undefined) return passes.flatMap(listEntriesOf);
  if (brokenEntry.kind === 'item fails')
    return passes.flatMap((pass) =>
      pass.index === brokenEntry.pass.index
        ? listEntriesOf(brokenEntry.pass).map((entry) => explainByEntry(entry, brokenEntry.fault))
        : listEntriesOf(pass),
    );
  // From here on, the whole loop fails.
  const loopFailure = engine.evaluate(() => failLoop(job, doubts, brokenEntry.fault));
  // A false condition has excused the failure, or our limits were exceeded. So the task is skipped, or runs as usual.
  if (loopFailure?.kind !== 'call')
    return loopFailure ? [loopFailure] : passes.flatMap(listEntriesOf);
  if (!engine.isCompared) return [loopFailure];
  // A comparison still needs the arguments, since a run may give the missing name.
  const entries = passes.flatMap(listEntriesOf);
  const firstCall = entries.find(isCall);
  if (firstCall === undefined) return [loopFailure];
  return entries.map((entry) =>
    entry === firstCall ? { ...firstCall, fault: loopFailure.fault } : entry,
  );
}

/**
 * The entry for a loop that has failed. Ansible then evaluates the conditions without an item, and forgets the failure
 * if one is false.
 */
function failLoop(job: Job, doubts: readonly Doubt[], fault: Fault): Entry | undefined {
  const scope = job.openScope(
    withItem(job, { kind: 'undefined', message: 'the loop has no item' }),
  );
  // `decideDoubts` gives the list of the conditions that stay open, or else the one doubt that does not hold.
  const decided = decideDoubts(job, scope, doubts);
  if ('written' in decided) return decided.when && skipFor(job, scope, decided.when.node, true)[0];
  // If the first open condition fails too, no condition can excuse the failure of the loop.
  const conditions = findFailingCondition(job, scope, decided) ? [] : decided;
  return madeUpCall(job.named, {
    isIdle: true,
    conditions,
    fault: placeFault(fault, job.step, conditions),
  });
}

/** Gives the variables of the task's loop one value. */
function withItem({ step }: TaskJob, item: Raw): ReadonlyMap<string, Raw> {
  return new Map(listLoopVariables(step.task).map((name) => [name, item]));
}

/** The calls of a skipped task, as they would be if the conditions held. An empty loop gets one unknown item. */
export function listCallsIfRun(
  taskJob: TaskJob,
  conditions: readonly OpenCondition[],
): readonly Call[] {
  const { engine, step, host, openScope } = taskJob;
  const job = { ...taskJob, named: nameTask(taskJob) };
  const passes = engine.evaluate(() => readItems(job, step, host).passes) ?? [];
  const anyItem = { locals: withItem(job, unknownFor('run-time', 'only a run knows it')) };
  return (passes.length > 0 ? passes : [anyItem]).flatMap((pass) => {
    const locals = new Map(pass.locals);
    const call = engine.evaluate(() =>
      makeCall(job, { scope: openScope(locals), locals, conditions }),
    );
    // Whatever makes the task run may also set the names that it lacks.
    return call ? { ...call, fault: undefined } : [];
  });
}

function nameTask(job: TaskJob): Named {
  const { task } = job.step;
  return {
    ...nameStep(job.step, task.action || callOf(task).module),
    name: readKeyOfStep(job, 'name'),
  };
}
