/**
 * Gives the entries of the catalog for one *pass*, which is a task on one host for one item of its loop.
 *
 *     - user: {name: "{{ item }}"}
 *       loop: [ann, bob]
 *       when: [item != "bob", probe is changed]
 *
 * Both conditions are *doubts*: they could not be decided for the task as a whole, and are decided again for each pass.
 * For `bob` the first is false, so the entry says why he is skipped. For `ann` the first holds and the second stays
 * *open*, so the entry is a call under the condition `probe is changed`.
 */
import { basename } from 'node:path';
import type { Node } from '../../formats/yaml/node.js';
import type { Raw } from '../../formats/jinja/expressions.js';
import { nameOfFile } from '../playbooks/tasks.js';
import type { Pass } from '../plays/loops.js';
import { fromWhen, type Doubt } from '../plays/open-conditions.js';
import { isCommonFact } from '../templates/run-time-names.js';
import type { TemplateScope } from '../templates/scopes.js';
import { describeFailure } from '../host-files/contents.js';
import type { Inputs, OpenCondition } from '../host-files/model.js';
import type { Items } from '../host-files/read-items.js';
import { madeUpCall, makeCall, type CallJob } from './make-call.js';
import type { Entry, SkipReason } from './model.js';
import { findRefusedCondition } from './refused-conditions.js';
import { readNamedValues } from './skips.js';
import { listUnrendered } from './unknown.js';
import { failBeforeSkip } from './faults/before-skip.js';
import { delegatesFirst, findFailingKeyword } from './faults/failing-keywords.js';
import {
  findFailingCondition,
  findFailingLoop,
  listMissingInConditions,
  listSubjects,
} from './faults/failing-conditions.js';
import type { Fault } from './faults/model.js';
import { findUnknownModule } from './faults/wrong-words.js';

/** A task on one host, with the `engine` for its templates. `engine.isCompared` is true for the calls of `diff`. */
export interface Job extends CallJob {
  /** True to look up the values of the conditions that skip a task. */
  readonly explainsSkips?: boolean | undefined;
}

/** What all passes of a task have in common. */
export interface Loop extends Items {
  readonly doubts: readonly Doubt[];
  /** Sentences about why a run may have other items. */
  readonly notes: readonly string[];
  /** True for a task that only decides what later ones do, such as an include. It is listed only if it fails. */
  readonly onlySteers: boolean;
}

/** The entries of one pass: the reason why it is skipped, or its call and the files of it that were not rendered. */
export function runPass(job: Job, loop: Loop, pass: Pass<Raw>): readonly Entry[] {
  const { failure } = loop;
  const locals = new Map(pass.locals);
  const scope = job.openScope(locals);
  const openConditions = decideDoubts(job, scope, loop.doubts);
  // If a doubt is false, `decideDoubts` returns that doubt in place of the list, and the pass is skipped.
  if ('written' in openConditions)
    return openConditions.when ? skipFor(job, scope, openConditions.when.node, false) : [];
  const loopFailure = failure && describeFailure(job, failure);
  const conditions = [...openConditions, ...describePass(pass, loop.inputs)];
  // The pass itself may be in doubt, as when the items are unknown. Nothing is then held against its item.
  const mayNotHappen = pass.doubt !== undefined;
  // The failure that Ansible meets before it has decided the task's own `when`.
  const earlyFault =
    findUnknownModule(job.step) ??
    findFailingLoop(job, loop, openConditions) ??
    (mayNotHappen ? undefined : findFaultOfItem(job, scope, openConditions));
  // From ansible-core 2.19 on, a `when` that gives no boolean fails.
  const nonBoolean = mayNotHappen ? undefined : findRefusedCondition(job, scope);
  // A task such as an include gets an entry only for a `when` that is no boolean, or for a certain fault. Its call is
  // not even made unless a fault is likely.
  const isListedOnlyIfFailing = loop.onlySteers && nonBoolean === undefined;
  if (isListedOnlyIfFailing && !earlyFault && !isWorthTrying(job, pass, conditions)) return [];
  const call = makeCall(job, {
    scope,
    locals,
    // If the loop itself fails, the failure does not depend on a condition such as "its loop has items".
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

export function skip({ named }: Job, reason: SkipReason): readonly Entry[] {
  return [{ ...named, kind: 'skipped', reason }];
}

/** The entry for a `condition` that is false: for all items if `isWholeTask`, and otherwise for the one in `scope`. */
export function skipFor(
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
export function decideDoubts(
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

/** The fault of a `delegate_to` that Ansible evaluates before the open conditions, or else of the first of these. */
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

/**
 * The condition under which an uncertain pass happens. Empty for a certain one. An uncertain pass is either a candidate
 * of `with_first_found`, whose item is a path, or stands for all items of a loop that only a run knows.
 */
function describePass({ doubt, locals }: Pass<Raw>, inputs: Inputs): readonly OpenCondition[] {
  const [item] = locals.values();
  if (doubt === undefined) return [];
  return [
    typeof item === 'string'
      ? { kind: 'choice', written: `it finds ${basename(item)} first`, inputs }
      : { kind: 'loop', written: 'its loop has items', inputs },
  ];
}
