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
 * A *pass* is the task for one item. A *doubt* is a condition that could not be decided for the task as a whole. Each
 * doubt is decided again for each pass, and one that stays open becomes a condition of the call. A `Job` is the task
 * and the host, with the `engine` that evaluates templates. `engine.isCompared` is true if the calls are for `diff`.
 */
import { basename } from 'node:path';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Raw } from '../../formats/jinja/expressions.js';
import { isInclude, listLoopVariables, nameOfFile } from '../playbooks/tasks.js';
import { hasFlag, mayReach } from '../plays/conditions.js';
import { findTaskDoubts, type Pass } from '../plays/loops.js';
import { describeDoubts, fromWhen, type Doubt } from '../plays/open-conditions.js';
import type { Step } from '../plays/trace.js';
import { unknownFor } from '../templates/convert-value.js';
import { isCommonFact } from '../templates/run-time-names.js';
import type { TemplateScope } from '../templates/scopes.js';
import { describeFailure } from '../host-files/contents.js';
import type { Inputs, OpenCondition } from '../host-files/model.js';
import { readItems, type Items } from '../host-files/read-items.js';
import { callOf, readKeyOfStep } from './keywords.js';
import { madeUpCall, makeCall, type CallJob } from './make-call.js';
import { isCall, type Call, type Entry, type Named, type SkipReason } from './model.js';
import { findRefusedCondition } from './refused-conditions.js';
import { findSkip, isFirstHost, explainOtherHost, readNamedValues } from './skips.js';
import { listLongLoop, listUnrendered, exceededLimit } from './unknown.js';
import { failBeforeSkip, placeFault } from './faults/before-skip.js';
import { explainByEntry, findEntryInLoop } from './faults/failing-entries.js';
import { delegatesFirst, findFailingKeyword } from './faults/failing-keywords.js';
import {
  findFailingCondition,
  findFailingLoop,
  listMissingInConditions,
  listSubjects,
} from './faults/failing-conditions.js';
import type { Fault } from './faults/model.js';
import { findUnknownModule } from './faults/wrong-words.js';
import { type TaskJob, nameStep } from './job.js';

export interface CallOptions extends Pick<CallJob, 'isWanted' | 'onlyArguments'> {
  /** True to look up the values of the conditions that skip a task. */
  readonly explainsSkips?: boolean | undefined;
}

type Job = CallJob & CallOptions;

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
  const withinLimits = (list: () => readonly Entry[]): readonly Entry[] =>
    engine.evaluate(list) ?? [
      exceededLimit(step, 'a task exceeds the limits on the work of templates'),
    ];
  const taskDoubts = findTaskDoubts(step, host);
  // Without a list of doubts, the task is certainly skipped: by a false `when`, or for a reason such as its tags.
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
  if (observed === undefined)
    return [exceededLimit(step, 'a loop exceeds the limits on the work of templates')];
  const { passes } = observed.result;
  if (passes.length === 0) return skip(job, { kind: 'empty loop' });
  const loop = { ...observed.result, doubts, notes: [...observed.notes.keys()] };
  return [
    ...runLoop(job, loop, (pass) => withinLimits(() => runPass(job, loop, pass))),
    ...listLongLoop(step, host, steers(step) ? undefined : passes),
  ];
}

/** What all passes of a task have in common. */
interface Loop extends Items {
  readonly doubts: readonly Doubt[];
  /** Sentences about why a run may have other items. */
  readonly notes: readonly string[];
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
  const open = decideDoubts(job, scope, doubts);
  // A single doubt, instead of a list, is one that does not hold.
  if ('written' in open) return open.when && skipFor(job, scope, open.when.node, true)[0];
  const conditions = findFailingCondition(job, scope, open) ? [] : open;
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

function skip({ named }: Job, reason: SkipReason): readonly Entry[] {
  return [{ ...named, kind: 'skipped', reason }];
}

/** The entry for a `condition` that is false: for all items if `isWholeTask`, and otherwise for the one in `scope`. */
function skipFor(
  job: Job,
  scope: TemplateScope,
  condition: Node,
  isWholeTask: boolean,
): readonly Entry[] {
  const failing = failBeforeSkip(job, scope, isWholeTask);
  if (failing !== undefined) return [madeUpCall(job.named, failing)];
  const { written } = fromWhen(condition, job.step);
  const values =
    job.explainsSkips === true
      ? readNamedValues(job, scope, condition, written)
      : new Map<string, never>();
  return skip(job, { kind: 'when', written, values });
}

/** The doubts that stay open in one pass, or else the one that does not hold. */
function decideDoubts(
  { scopes, engine, step, host }: Job,
  scope: TemplateScope,
  doubts: readonly Doubt[],
): readonly (OpenCondition & Doubt)[] | Doubt {
  /**
   * Whether a doubt holds. If only a run decides, this gives its inputs: all that it depends on. A doubt is a `when` of
   * this task, a `when` of a step around it, or something else, such as an include that may lead elsewhere.
   */
  const decide = ({ when, include }: Doubt): boolean | Inputs => {
    if (when?.step === step) return scopes.decide(scope, when.node);
    if (when) return scopes.decideAt({ step: when.step, host }, when.node);
    return include && engine.isCompared ? scopes.traceTask({ step: include, host }) : [];
  };
  const open = new Map<string, OpenCondition & Doubt>();
  for (const doubt of doubts) {
    const inputs = decide(doubt);
    if (inputs === false) return doubt;
    if (inputs !== true) open.set(doubt.written, { ...doubt, inputs });
  }
  return [...open.values()];
}

/** The entries of one pass: the reason why it is skipped, or its call and the files of it that were not rendered. */
function runPass(job: Job, loop: Loop, pass: Pass<Raw>): readonly Entry[] {
  const { failure } = loop;
  const locals = new Map(pass.locals);
  const scope = job.openScope(locals);
  const openConditions = decideDoubts(job, scope, loop.doubts);
  // A single doubt, instead of a list, is one that does not hold.
  if ('written' in openConditions)
    return openConditions.when ? skipFor(job, scope, openConditions.when.node, false) : [];
  const loopFailure = failure && describeFailure(job, failure);
  const conditions = [...openConditions, ...describePass(pass, loop.inputs)];
  // The failure that Ansible meets before it has decided the task's own `when`. A pass with a `doubt` may not happen at
  // all, as when the items are unknown, so nothing is held against its item.
  const earlyFault =
    findUnknownModule(job.step) ??
    findFailingLoop(job, loop, openConditions) ??
    (pass.doubt ? undefined : findFaultOfItem(job, scope, openConditions));
  // From ansible-core 2.19 on, a `when` that gives no boolean fails.
  const nonBoolean = pass.doubt ? undefined : findRefusedCondition(job, scope);
  const isListedOnlyIfFailing = onlySteers(job) && nonBoolean === undefined;
  if (isListedOnlyIfFailing && !earlyFault && !isWorthTrying(job, pass, conditions)) return [];
  const call = makeCall(job, {
    scope,
    locals,
    // A loop that fails has no items to be in doubt about.
    conditions: earlyFault && failure ? openConditions : conditions,
    loopFailure,
    refusal: nonBoolean,
    earlyFault,
    listNeededNames: () => [
      ...listSubjects(failure),
      ...listMissingInConditions(job, scope, openConditions),
    ],
  });
  if (isListedOnlyIfFailing && call.fault?.isCertain !== true) return [];
  return [{ ...call, notes: [...loop.notes, ...call.notes] }, ...listUnrendered(call)];
}

/** The fault of a `delegate_to` that Ansible evaluates before the open conditions, or else of the first open condition. */
function findFaultOfItem(
  job: Job,
  scope: TemplateScope,
  open: readonly Doubt[],
): Fault | undefined {
  const inDelegate =
    open.length > 0 && delegatesFirst(job)
      ? findFailingKeyword(job, scope, ['delegate_to'])
      : undefined;
  return inDelegate ?? findFailingCondition(job, scope, open);
}

/**
 * Whether to evaluate a task that only steers, in search of a fault. That is done for the first item where a failure is
 * likely: in a `set_fact` that certainly runs, and in a file name with a fact while `inject_facts_as_vars` is off.
 */
function isWorthTrying(
  { step: { task }, engine }: Job,
  pass: Pass<Raw>,
  conditions: readonly OpenCondition[],
): boolean {
  if (pass.index > 0) return false;
  if (task.action === 'set_fact' && conditions.length === 0) return true;
  if (engine.controller.injectsFacts) return false;
  return (nameOfFile(task).match(/\w+/g) ?? []).some(isCommonFact);
}

/** The condition of a pass that only may happen. Its item is a text only for a candidate of `first_found`. */
function describePass({ doubt, locals }: Pass<Raw>, inputs: Inputs): readonly OpenCondition[] {
  const [path] = locals.values();
  if (doubt === undefined) return [];
  return [
    typeof path === 'string'
      ? { kind: 'choice', written: `it finds ${basename(path)} first`, inputs }
      : { kind: 'loop', written: 'its loop has items', inputs },
  ];
}
