/**
 * Evaluates one call of a module, for one host and one item of the loop: its arguments and keywords, the files that it
 * writes, and why it fails.
 */
import { listLeaves, openArguments, isOn } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import { listWrites, writesFiles, type WriteJob } from '../host-files/task-files.js';
import { readAnsibleVariables } from './ansible-variables.js';
import { forComparison } from './compared-calls.js';
import { findFailingEntry } from './faults/failing-entries.js';
import { findFailingKeyword } from './faults/failing-keywords.js';
import { keepUndefined } from './faults/failing-conditions.js';
import { listMissingInFiles } from './faults/failing-files.js';
import { findFault, type CallPass, type ArgumentProblems } from './faults/find-fault.js';
import { expressionFault } from './faults/model.js';
import { readArguments, readModule, readKeywords } from './keywords.js';
import type { Call, Named } from './model.js';
import { listNamedInputs } from './named-files.js';
import { findRefusedCheck } from './refused-conditions.js';
import type { TaskJob } from './job.js';

export interface CallJob extends TaskJob, Pick<WriteJob, 'isWanted'> {
  readonly named: Named;
  /** If set, only these arguments are evaluated, and no keyword. */
  readonly onlyArguments?: RegExp | undefined;
}

export function makeCall(job: CallJob, pass: CallPass): Call {
  const { step, onlyArguments } = job;
  const { scope, locals } = pass;
  if (onlyArguments) {
    const { read } = openArguments(job, scope);
    const args = readArguments(step, readModule(step, read), (node, path) =>
      onlyArguments.test(path.join()) ? read(node, path) : undefined,
    );
    return madeUpCall(job.named, { args });
  }
  const { call: evaluated, ...problems } = evaluateCall(job, pass);
  const checked = { ...evaluated, refusal: pass.refusal ?? findRefusedCheck(job, locals) };
  const call = job.engine.isCompared ? forComparison(job, locals, checked) : checked;
  // Ansible meets an early fault whatever the task's own `when` says.
  const reached = pass.earlyFault
    ? { ...call, conditions: call.conditions.filter(({ when }) => when?.step !== step) }
    : call;
  const fault = findFault(job, pass, reached, problems);
  return fault === undefined ? reached : { ...reached, fault };
}

function evaluateCall(job: CallJob, pass: CallPass): ArgumentProblems & { readonly call: Call } {
  const { engine, step } = job;
  const { scope, conditions } = pass;
  const { read, failures, wholeEntries } = openArguments(job, scope);
  const module = readModule(step, read);
  const ofArguments = engine.observe(() => readArguments(step, module, read));
  const args = ofArguments.result;
  // `failures` grows with each `read`. So far, it has only those of the module and the arguments.
  const [message] = failures;
  // An argument also fails if it holds a whole entry of `hostvars` in which a variable is undefined.
  const inEntry = findFailingEntry(job, wholeEntries);
  const ofKeywords = engine.observe(() => readKeywords(step, read));
  const hasFailingKeyword = message === undefined && failures.length > 0;
  const keywords = new Map([
    ...ofKeywords.result,
    ...readAnsibleVariables({ step, host: job.host }, read, engine.isCompared),
  ]);
  const notify = keywords.get('notify');
  const notifies = (notify ? listLeaves(notify) : []).map((leaf) => nameOf(leaf)).filter(Boolean);
  const files = writesFiles(step)
    ? listWrites({ ...job, ...pass, args, keywords, notifies, isPrivate: isPrivate(keywords) })
    : [];
  const unset = job.scopes.unsetAt(step);
  const inputs = listNamedInputs(job, scope, module, args);
  // `excused` has the undefined names and keys that became holes, so that the evaluation could go on.
  const missingNames = [
    ...keepUndefined(job, ofArguments.excused),
    ...listMissingInFiles(files, unset),
  ];
  const inArgument =
    message === undefined ? inEntry : expressionFault(message, step.node, { missingNames });
  return {
    call: {
      ...job.named,
      module,
      args,
      keywords,
      conditions,
      notifies,
      files,
      inputs,
      unset,
      kind: 'call',
      used: job.sources.used,
      notes: [...ofArguments.notes.keys()],
    },
    inArguments: hasFailingKeyword ? findFailingKeyword(job, scope) : inArgument,
    lackedNames: [...missingNames, ...keepUndefined(job, ofKeywords.excused)],
  };
}

/** Whether `no_log` or `diff: false` may hide what a call changes. */
export function isPrivate(keywords: Call['keywords']): boolean {
  return (
    isOn(keywords.get('no_log')) !== 'no' ||
    (keywords.has('diff') && isOn(keywords.get('diff')) !== 'yes')
  );
}

/** A call that is not evaluated from a task, such as the start of a play. The fields that are not given are empty. */
export function madeUpCall(named: Named, fields: Partial<Call>): Call {
  return {
    ...named,
    args: new Map(),
    keywords: new Map(),
    conditions: [],
    notifies: [],
    files: [],
    inputs: [],
    notes: [],
    used: new Set(),
    kind: 'call',
    ...fields,
  };
}
