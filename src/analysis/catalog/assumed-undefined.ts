/**
 * Finds the tasks whose outcome rests on the assumption that a variable is undefined:
 *
 *     - command: register-agent
 *       when: token is defined
 *
 * If no readable file sets `token`, it counts as undefined in `is defined` and `default`, and the task as skipped. That
 * is only an assumption if the host also has a missing role or an unread file (`hasUnread`), which may set it.
 * A *step* is a task at one place in a play, and a *call* is what that task passes to its module on a host.
 */
import { expectsUnset } from '../jinja/read-model.js';
import { listReadsOfValue } from '../playbooks/task-reads.js';
import { oncePerObject } from '../../base/data/memo.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { findLoop, isInclude } from '../playbooks/tasks.js';
import { notSet, unknownValue } from '../playbooks/value.js';
import { findDoubts, type Overlay } from '../plays/conditions.js';
import { findTaskDoubts, withAnyItem } from '../plays/loops.js';
import { isUsersName } from '../plays/open-world.js';
import { read, variablesAt, listPossibleLayers } from '../plays/read.js';
import type { Step, TaskStep, Viewpoint } from '../plays/trace.js';
import { hasUnread } from '../host-files/unread.js';
import type { Catalog } from './catalog.js';
import { listOpenInputs } from './compared-calls.js';
import type { Call } from './model.js';
import { findLastReached } from './skips.js';
import { askShared } from '../host-files/ask-shared.js';

/** Whether a host skips a task, or an include around it, only because a name is assumed to be undefined. */
export function isAssumedSkipped(catalog: Catalog, step: Step, host: string): boolean {
  const gate = findGate(catalog, step, host);
  return (
    gate !== undefined && hasUnread(gate, host) && listUnsetNames(catalog, gate, host).length > 0
  );
}

/**
 * The *gate* of a task, where it is decided whether a host runs it: the task itself, or else the include around it that
 * the host skips.
 */
export function findGate(catalog: Catalog, step: Step, host: string): TaskStep | undefined {
  if (step.task === undefined || !catalog.hasHost(host)) return undefined;
  const last = findLastReached(step, host);
  return last && (last === step || isInclude(last.task)) ? last : undefined;
}

/** The unset names that a skipped task reads in its conditions or its loop, if values for them could make it run. */
export function listUnsetNames(catalog: Catalog, step: TaskStep, host: string): readonly string[] {
  // Hosts that are alike share the result.
  return askShared({ step, host }, listUnsetNames, (asked) =>
    tryAnyValues(catalog, step, asked.host),
  );
}

/**
 * Decides a skipped task again, with an unknown value for each unset name, and lists the unset names that this reads.
 * Empty if a condition is false whatever their values are.
 */
function tryAnyValues({ callsOf }: Catalog, step: TaskStep, host: string): readonly string[] {
  const unset = new Set<string>();
  const isUnset = (name: string): boolean =>
    isUsersName(name) && read({ step, host }, name) === notSet;
  /** Gives an unknown value for an unset name, or for a fact that tests one. Any other name keeps its value. */
  const withAnyValue: Overlay = (name) => {
    const names = isUnset(name) ? [name] : listTestedByFact({ step, host }, name).filter(isUnset);
    for (const unsetName of names) unset.add(unsetName);
    return names.length === 0 ? undefined : unknownValue('input', step.node);
  };
  // The *doubts* of a task are its conditions that only a run decides, or undefined if a condition is false.
  // `findTaskDoubts` finds them with the real variables, and with an unknown item of the loop (`withAnyItem`). If a
  // condition is false, `findDoubts` decides again with unknown values for the unset names too, which fills `unset`.
  if (findTaskDoubts(step, host) === undefined) {
    const doubts = findDoubts(step, host, (name) => withAnyItem(step)(name) ?? withAnyValue(name));
    return doubts === undefined ? [] : [...unset];
  }
  // No condition is false, so only an empty loop can have skipped the task. Evaluating it again fills `unset`.
  const loop = findLoop(step.task);
  const [entry] = callsOf(step)(host);
  if (loop && entry?.kind === 'skipped' && entry.reason.kind === 'empty loop')
    variablesAt({ step, host }).overlay(withAnyValue).compute(loop.value);
  return [...unset];
}

/** Whether a call has assumed that a name is undefined, in an argument or in a template. */
export function assumesUndefined(call: Call, host: string): boolean {
  return readsUndefined(call) && hasUnread(call.step, host);
}

/**
 * Whether a call has read an unset name with a guard such as `default`. A read without a guard makes a part of the call
 * unknown, so nothing is assumed about that name. `listOpenInputs` has what such unknown parts have read.
 */
const readsUndefined = oncePerObject((call: Call): boolean => {
  const names = new Set([...(call.unset ?? [])].filter(isUsersName));
  if (names.size === 0) return false;
  for (const { kind, name } of listInputs(listOpenInputs(call)))
    if (kind === 'unset') names.delete(name);
  return names.size > 0;
});

/**
 * If a `set_fact` sets the variable, the names that its template tests, such as `token` for
 * `enabled: "{{ token is defined }}"`. They are taken from the written text, since the variable has only the result.
 */
function listTestedByFact(viewpoint: Viewpoint, name: string): readonly string[] {
  const fact = listPossibleLayers(viewpoint, name).findLast(({ kind }) => kind === 'set_fact');
  const value = nodeAt(fact?.written, name);
  return (value ? listReadsOfValue(value) : []).flatMap((read) =>
    expectsUnset(read.guard) ? read.name : [],
  );
}
