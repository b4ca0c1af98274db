/** Decides whether a call that fails on the new side does so newly and certainly, and which name it lacks. */
import { hasUnread } from '../../../ansible/analysis/catalog/assumed-undefined.js';
import { missesFact } from '../../../ansible/analysis/catalog/compared-calls.js';
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { hasWord } from '../../../ansible/playbooks/word-search.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Both } from '../both.js';
import type { PlaySide } from '../plays/play-side.js';
import type { MissingName } from '../task-changes.js';
import {
  listFalseAssertions,
  listNeededNames,
  readsInvalidTemplate,
  type FailingCall,
} from '../tasks/failing-calls.js';
import { asksFor } from './expected-names.js';
import { findLostName } from './lost-names.js';
import { mayIgnoreFailure } from '../../../ansible/analysis/catalog/failures.js';

export interface Failure {
  readonly reason: string;
  readonly missingName: MissingName | undefined;
  readonly isNewFailure: boolean;
}

export function judgeCall(sides: Both<PlaySide>, failing: FailingCall): Failure | undefined {
  const { call, old, host } = failing;
  const lost = findLost(sides, failing);
  if (lost !== undefined)
    return {
      reason: `\`${lost.name}\` is no longer defined`,
      missingName: lost,
      isNewFailure: true,
    };
  const reason = explainFailure(call) ?? findMissingSource(failing) ?? findBrokenAssertion(failing);
  if (reason === undefined) return undefined;
  const names = listMissingNames(call, host).map((name) => ({
    name,
    isExpected: asksFor(sides.new, call.step.run, name),
  }));
  const unasked = names.filter(({ isExpected }) => !isExpected);
  const missingName =
    unasked.find(({ name }) => old?.missingNames?.includes(name) !== true) ??
    unasked[0] ??
    names[0];
  return {
    reason,
    missingName,
    isNewFailure:
      stopsHost(call) &&
      missingName?.isExpected !== true &&
      !hasFailed(sides.old, failing) &&
      !lackedNamesBefore(failing, unasked) &&
      !failedOnAllHosts(failing),
  };
}

function explainFailure(call: Call): string | undefined {
  if (call.failure !== undefined) return call.failure;
  return readsInvalidTemplate(call)
    ? 'it reads a variable whose value Jinja cannot parse'
    : undefined;
}

/** Whether a failing call certainly stops its host. `failed_when` only judges a result, so it cannot excuse an argument. */
function stopsHost(call: Call): boolean {
  const hasResult = call.failure === undefined || call.files.length > 0;
  return call.conditions.length === 0 && !(hasResult ? call.isCaught : mayIgnoreFailure(call));
}

function findLost(
  sides: Both<PlaySide>,
  { call, old, host, findOldStep }: FailingCall,
): MissingName | undefined {
  const lackedBefore = new Set(old && listNeededNames(old));
  const names = [...listMissingNames(call, host), ...listNeededNames(call)].filter(
    (name) => !lackedBefore.has(name),
  );
  const oldStep = names.length === 0 ? undefined : findOldStep();
  if (oldStep === undefined) return undefined;
  const reader = { steps: { old: oldStep, new: call.step }, host };
  return names.flatMap((name) => findLostName(sides, reader, name) ?? [])[0];
}

/** With `inject_facts_as_vars` off, `ansible_os_family` is undefined, but no definition of it is missing. */
const lacksFact = oncePerObject(missesFact);

function listMissingNames(call: Call, host: string): readonly string[] {
  if (call.failure !== undefined) return lacksFact(call) ? [] : (call.missingNames ?? []);
  const assertions = hasUnread(call.step, host) ? [] : listFalseAssertions(call);
  return [...(call.unset ?? [])].filter((name) => assertions.some((text) => hasWord(text, name)));
}

/** Whether the counterpart has failed too. One that only lacked names may have worked with `-e`, so it excuses only a lack of names. */
function hasFailed(side: PlaySide, { call, old }: FailingCall): boolean {
  if (old === undefined || explainFailure(old) === undefined || !stopsHost(old)) return false;
  const { missingNames = [], step } = old;
  if (missingNames.length === 0) return true;
  const lacksNames = (call.missingNames ?? []).length > 0;
  return lacksNames && missingNames.some((name) => !asksFor(side, step.run, name));
}

/** Whether the playbook could not run on the host without these names before, as when one more task reads a value of `-e`. */
function lackedNamesBefore(
  { host, oldCalls }: FailingCall,
  names: readonly MissingName[],
): boolean {
  return (
    names.length > 0 &&
    names.every(({ name }) =>
      oldCalls
        .listMentioning(host, name)
        .some(
          (old) => old.failure !== undefined && stopsHost(old) && old.missingNames?.includes(name),
        ),
    )
  );
}

/** Whether a host or an item joins a task that has failed in the same way wherever it ran. */
function failedOnAllHosts({ call, old, oldStop, oldCalls }: FailingCall): boolean {
  if (old !== undefined || oldStop === undefined) return false;
  return listCommonFaults(oldCalls.listByHost(oldStop)).has(keyOfFault(call));
}

const listCommonFaults = oncePerObject(
  (byHost: readonly (readonly Call[])[]): ReadonlySet<string> => {
    const [first = [], ...others] = byHost.map(
      (calls) => new Set(calls.filter(stopsHost).map(keyOfFault)),
    );
    return new Set([...first].filter((key) => others.every((keys) => keys.has(key))));
  },
);

/** Equal for calls that fail alike. */
function keyOfFault(call: Call): string {
  const { missingNames = [], files } = call;
  if (missingNames.length > 0) return missingNames.join();
  const content = files[0]?.content;
  return content?.kind === 'missing' ? content.message : (explainFailure(call) ?? '');
}

/** A build or an earlier task may create the source of a new `copy`. */
function findMissingSource({ call, old }: FailingCall): string | undefined {
  const content = call.files[0]?.content;
  if (content?.kind !== 'missing') return undefined;
  const before = old?.files[0]?.content.kind;
  if (before === 'missing' || before === 'not rendered') return undefined;
  return before !== undefined || call.module === 'template' ? content.message : undefined;
}

/** A new assertion that is false may wait for a value of the run, so only one that held before counts. */
function findBrokenAssertion({ call, old, host }: FailingCall): string | undefined {
  if (old === undefined || listFalseAssertions(old).length > 0 || hasUnread(call.step, host))
    return undefined;
  const held = new Set(
    old.checks?.get('that')?.flatMap(({ written, holds }) => (holds ? written : [])),
  );
  return listFalseAssertions(call).some((written) => held.has(written))
    ? 'an assertion no longer holds'
    : undefined;
}
