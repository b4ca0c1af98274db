/** What one task does on one host: a call for each item of its loop, or the reason why there is none. */
import { basename } from 'node:path';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Raw } from '../../formats/jinja/expressions.js';
import { isInclude, listLoopVariables, nameOfFile } from '../playbooks/tasks.js';
import { findEntryDoubts, hasFlag } from '../plays/conditions.js';
import { findTaskDoubts, type Pass } from '../plays/loops.js';
import { describeDoubts, fromWhen, type Doubt } from '../plays/open-conditions.js';
import { listTags } from '../plays/tags.js';
import type { Step, TaskStep } from '../plays/trace.js';
import { unknownFor } from '../templates/convert-value.js';
import { isCommonFact } from '../templates/run-time-names.js';
import type { TemplateScope } from '../templates/scopes.js';
import { openArguments } from '../host-files/arguments.js';
import { describeFailure } from '../host-files/contents.js';
import type { Renderer } from '../host-files/renderer.js';
import type { Inputs, OpenCondition } from '../host-files/model.js';
import { readItems, type Items } from '../host-files/read-items.js';
import { callOf } from './keywords.js';
import { madeUpCall, makeCall, type CallJob } from './make-call.js';
import type { Call, Entry, Named, SkipReason } from './model.js';
import { findRefusedWhen } from './refused-conditions.js';
import { findSkip, isFirstHost, explainCondition, explainOtherHost } from './skips.js';
import { unknownAtStep, listLongLoop, listUnrendered } from './unknown.js';
import { failBeforeSkip, mayGoOn } from './faults/before-skip.js';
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

export interface CallOptions extends Pick<CallJob, 'isWanted' | 'onlyArguments'> {
  /** True to look up the values of the conditions that skip a task. */
  readonly explainsSkips?: boolean | undefined;
}

type Job = CallJob & CallOptions;

/** These tasks only decide what later ones do. They are entries only if they are skipped or fail. */
export function steers({ task }: Step): boolean {
  return (
    task !== undefined &&
    (isInclude(task) || task.action === 'set_fact' || task.action === 'include_vars')
  );
}

/** A `set_fact` that notifies, may fail or fills the cache of facts does more than that, which matters in a comparison. */
function onlySteers({ step, renderer }: Job): boolean {
  const { action, node, args } = step.task;
  const doesMore =
    action === 'set_fact' &&
    (nodeAt(node, 'notify') ?? nodeAt(node, 'failed_when') ?? nodeAt(args, 'cacheable')) !==
      undefined;
  return steers(step) && !(doesMore && renderer.engine.isCompared);
}

export function listCalls(
  renderer: Renderer,
  step: TaskStep,
  host: string,
  options: CallOptions,
): readonly Entry[] {
  if (step.task.action.startsWith('import_') || findEntryDoubts(step, host) === undefined)
    return [];
  const { engine, scopes } = renderer;
  const job: Job = { ...options, renderer, step, host, named: nameTask(renderer, step, host) };
  const evaluate = (list: () => readonly Entry[]): readonly Entry[] =>
    engine.evaluate(list) ?? [
      unknownAtStep(step, 'limit', 'a task exceeds the limits on the work of templates'),
    ];
  const conditions = findTaskDoubts(step, host);
  if (conditions === undefined) {
    const reason = findSkip(step, host);
    return 'kind' in reason
      ? skip(job, reason)
      : evaluate(() => skipFor(job, scopes.open({ step, host }), reason.condition, true));
  }
  const isOnce =
    !steers(step) &&
    !step.isHandler &&
    (hasFlag(step, 'run_once') || /^(?:add_host|pause)$/.test(job.named.module));
  const isFirst = isOnce ? isFirstHost(step, host) : 'yes';
  if (isFirst === 'no') return skip(job, explainOtherHost(step, host));
  const doubts = [
    ...describeDoubts({ step, host }, conditions),
    ...(isFirst === 'may' ? [{ kind: 'once', written: 'it is the first host' } as const] : []),
  ];
  const loop = engine.evaluate(() => engine.observe(() => readItems(renderer, step, host)));
  if (loop === undefined)
    return [unknownAtStep(step, 'limit', 'a loop exceeds the limits on the work of templates')];
  const { result: items } = loop;
  if (items.passes.length === 0) return skip(job, { kind: 'empty loop' });
  const notes = [...loop.notes.keys()];
  const run = (pass: Pass<Raw>): readonly Entry[] =>
    evaluate(() => runPass(job, { doubts, items, pass, notes }));
  return [
    ...runLoop(job, { doubts, items }, run),
    ...listLongLoop(step, host, steers(step) ? undefined : items.passes),
  ];
}

/** Runs each pass, unless a whole entry of `hostvars` in an item fails the loop. */
function runLoop(
  job: Job,
  { doubts, items: { passes } }: Pick<PassOfLoop, 'doubts' | 'items'>,
  run: (pass: Pass<Raw>) => readonly Entry[],
): readonly Entry[] {
  const { engine } = job.renderer;
  const inLoop = findEntryInLoop(job, passes);
  if (inLoop === undefined) return passes.flatMap(run);
  if (inLoop.kind === 'item fails')
    return passes.flatMap((pass) =>
      pass.index === inLoop.pass.index
        ? run(inLoop.pass).map((entry) => explainByEntry(entry, inLoop.fault))
        : run(pass),
    );
  const failing = engine.evaluate(() => failLoop(job, doubts, inLoop.fault));
  if (failing?.kind !== 'call') return failing ? [failing] : passes.flatMap(run);
  if (!engine.isCompared) return [failing];
  // A comparison still needs the arguments, since a run may give the missing name.
  const entries = passes.flatMap(run);
  const first = entries.find((entry) => entry.kind === 'call');
  if (first === undefined) return [failing];
  return entries.map((entry) => (entry === first ? { ...first, fault: failing.fault } : entry));
}

/** After a loop has failed, Ansible evaluates the conditions without an item. It forgets the failure if one is false. */
function failLoop(job: Job, doubts: readonly Doubt[], fault: Fault): Entry | undefined {
  const { renderer, step, host } = job;
  const withoutItem = listLoopVariables(step.task).map(
    (name) => [name, { kind: 'undefined', message: 'the loop has no item' }] as const,
  );
  const scope = renderer.scopes.open({ step, host }, new Map(withoutItem));
  const open = decideDoubts(job, scope, doubts);
  if ('written' in open) return open.when && skipFor(job, scope, open.when.node, true)[0];
  const conditions = findFailingCondition(job, scope, open) ? [] : open;
  return madeUpCall(job.named, {
    isIdle: true,
    conditions,
    fault: { ...fault, isConditional: conditions.length > 0, isCaught: mayGoOn(step) },
  });
}

/** The calls of a skipped task, as they would be if the conditions held. An empty loop gets one unknown item. */
export function listCallsIfRun(
  renderer: Renderer,
  step: TaskStep,
  host: string,
  conditions: readonly OpenCondition[],
): readonly Call[] {
  const { engine, scopes } = renderer;
  const job: Job = { renderer, step, host, named: nameTask(renderer, step, host) };
  const passes = engine.evaluate(() => readItems(renderer, step, host).passes) ?? [];
  const anyItem = listLoopVariables(step.task).map(
    (name) => [name, unknownFor('run-time', 'only a run knows it')] as const,
  );
  return (passes.length > 0 ? passes : [{ locals: anyItem }]).flatMap((pass) => {
    const locals = new Map<string, Raw>(pass.locals);
    const call = engine.evaluate(() => {
      const scope = scopes.open({ step, host }, locals);
      return makeCall(job, { scope, locals, conditions, loopFailure: undefined });
    });
    // Whatever makes the task run may also set the names that it lacks.
    return call ? { ...call, fault: undefined } : [];
  });
}

function nameTask(renderer: Renderer, step: TaskStep, host: string): Named {
  const { node, task, use } = step;
  const written = nodeAt(node, 'name');
  const name =
    written &&
    renderer.engine.evaluate(() =>
      openArguments(renderer, renderer.scopes.open({ step, host })).read(written, ['name']),
    );
  return {
    step,
    span: node,
    role: use?.role.name,
    name,
    module: task.action || callOf(task).module,
    tags: listTags(step),
  };
}

function skip({ named }: Job, reason: SkipReason): readonly Entry[] {
  return [{ ...named, kind: 'skipped', reason }];
}

function skipFor(
  job: Job,
  scope: TemplateScope,
  condition: Node,
  isWholeTask: boolean,
): readonly Entry[] {
  const { renderer, step, explainsSkips } = job;
  const failing = failBeforeSkip(job, scope, isWholeTask);
  if (failing !== undefined) return [madeUpCall(job.named, failing)];
  return skip(
    job,
    explainsSkips === true
      ? explainCondition(renderer, scope, step, condition)
      : { kind: 'when', written: fromWhen(condition, step).written, values: new Map() },
  );
}

interface PassOfLoop {
  readonly doubts: readonly Doubt[];
  readonly items: Items;
  readonly pass: Pass<Raw>;
  readonly notes: readonly string[];
}

/** The doubts that stay open in one pass, or else the one that does not hold. */
function decideDoubts(
  { renderer: { scopes, engine }, step, host }: Job,
  scope: TemplateScope,
  doubts: readonly Doubt[],
): readonly (OpenCondition & Doubt)[] | Doubt {
  const open = new Map<string, OpenCondition & Doubt>();
  for (const doubt of doubts) {
    const { when, include } = doubt;
    const ofInclude = include && engine.isCompared ? scopes.traceTask({ step: include, host }) : [];
    const decide = (own: NonNullable<Doubt['when']>): boolean | Inputs =>
      own.step === step
        ? scopes.decide(scope, own.node)
        : scopes.decideAt({ step: own.step, host }, own.node);
    const inputs = when ? decide(when) : ofInclude;
    if (inputs === false) return doubt;
    if (inputs !== true) open.set(doubt.written, { ...doubt, inputs });
  }
  return [...open.values()];
}

function runPass(job: Job, { doubts, items, pass, notes }: PassOfLoop): readonly Entry[] {
  const { renderer, step, host } = job;
  const locals = new Map(pass.locals);
  const scope = renderer.scopes.open({ step, host }, locals);
  const open = decideDoubts(job, scope, doubts);
  if ('written' in open) return open.when ? skipFor(job, scope, open.when.node, false) : [];
  const loopFailure = items.failure && describeFailure(renderer, items.failure);
  const conditions = [...open, ...describePass(pass, items.inputs)];
  const earlyFault = findEarlyFault(job, scope, { open, items, pass });
  const refusal = pass.doubt ? undefined : findRefusedWhen(renderer, scope, step);
  const isSilent = onlySteers(job) && refusal === undefined;
  if (isSilent && !earlyFault && !isWorthTrying(job, pass, conditions)) return [];
  const call = makeCall(job, {
    scope,
    locals,
    // A loop that fails has no items to be in doubt about.
    conditions: earlyFault && items.failure ? open : conditions,
    loopFailure,
    refusal,
    earlyFault,
    listNeededNames: () => [
      ...listSubjects(items.failure),
      ...listMissingInConditions(job, scope, open),
    ],
  });
  if (isSilent && call.fault?.isCertain !== true) return [];
  return [{ ...call, notes: [...notes, ...call.notes] }, ...listUnrendered(call)];
}

/** The fault that Ansible meets before it has decided the task's own `when`. */
function findEarlyFault(
  job: Job,
  scope: TemplateScope,
  { open, items, pass }: Pick<PassOfLoop, 'items' | 'pass'> & { readonly open: readonly Doubt[] },
): Fault | undefined {
  const early = findUnknownModule(job.step) ?? findFailingLoop(job, items, open);
  if (early !== undefined || pass.doubt) return early;
  return (
    (open.length > 0 && delegatesFirst(job)
      ? findFailingKeyword(job, scope, ['delegate_to'])
      : undefined) ?? findFailingCondition(job, scope, open)
  );
}

/** The tasks that only steer are evaluated only where a failure is likely: `set_fact`, and a name with a fact that is no variable. */
function isWorthTrying(
  { step: { task }, renderer }: Job,
  pass: Pass<Raw>,
  conditions: readonly OpenCondition[],
): boolean {
  if (pass.index > 0) return false;
  if (task.action === 'set_fact' && conditions.length === 0) return true;
  if (renderer.engine.controller.injectsFacts) return false;
  return (nameOfFile(task).match(/\w+/g) ?? []).some(isCommonFact);
}

function describePass({ doubt, locals }: Pass<Raw>, inputs: Inputs): readonly OpenCondition[] {
  const [path] = locals.values();
  if (doubt === undefined) return [];
  return [
    typeof path === 'string'
      ? { kind: 'choice', written: `it finds ${basename(path)} first`, inputs }
      : { kind: 'loop', written: 'its loop has items', inputs },
  ];
}
