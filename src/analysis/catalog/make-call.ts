/**
 * Evaluates one call of a module, for one host and one item of the loop: its arguments and keywords, the files that it
 * writes, and why it fails (its *fault*).
 *
 *     - copy: {content: "{{ port }}", dest: "/etc/{{ item }}"}
 *
 * With `port: 80` and the item `app`, the call has the arguments `content` and `dest`, and writes `80` to `/etc/app`.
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

/** A task on one host, with all that is needed to evaluate its templates. */
export interface CallJob extends TaskJob, Pick<WriteJob, 'isWanted'> {
  /** The name, module, tags and place of the task, which are copied into the call. */
  readonly named: Named;
  /** If set, only these arguments are evaluated, and no keyword. */
  readonly onlyArguments?: RegExp | undefined;
}

/** `pass` has the variables for one item of the loop, and what the loop and the conditions have shown. */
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
  // A refusal is a condition that gives no boolean, which fails from ansible-core 2.19 on.
  const withRefusal = { ...evaluated, refusal: pass.refusal ?? findRefusedCheck(job, locals) };
  // For `diff`, conditions such as `failed_when` are evaluated too.
  const call = job.engine.isCompared ? forComparison(job, locals, withRefusal) : withRefusal;
  // Ansible meets an early fault, such as a failing loop, whatever the task's own `when` says. So that `when` is
  // dropped from the conditions of the call.
  const finalCall = pass.earlyFault
    ? { ...call, conditions: call.conditions.filter(({ when }) => when?.step !== step) }
    : call;
  const fault = findFault(job, pass, finalCall, problems);
  return fault === undefined ? finalCall : { ...finalCall, fault };
}

/**
 * Evaluates the arguments, then the keywords, and then the files that the call writes. Beside the call, it gives what
 * `findFault` needs: the first failure (`inArguments`), and the undefined names that were read (`lackedNames`).
 */
function evaluateCall(job: CallJob, pass: CallPass): ArgumentProblems & { readonly call: Call } {
  const { engine, step } = job;
  const { scope, conditions } = pass;
  // `read` evaluates one value. It adds to `failures`, and notes in `wholeEntries` a value such as `hostvars[host]`.
  const { read, failures, wholeEntries } = openArguments(job, scope);
  const module = readModule(step, read);
  // `observe` gives the `result` of a function, with the notes and undefined names that came up while it ran.
  const observedArguments = engine.observe(() => readArguments(step, module, read));
  const args = observedArguments.result;
  // `failures` grows with each `read`. So far, it has only those of the module and the arguments.
  const [argumentFailure] = failures;
  // An argument also fails if it holds a whole entry of `hostvars` in which a variable is undefined.
  const hostvarsFault = findFailingEntry(job, wholeEntries);

  const observedKeywords = engine.observe(() => readKeywords(step, read));
  // If the first failure has only come up now, it is that of a keyword. `findFailingKeyword` then finds out which.
  const hasFailingKeyword = argumentFailure === undefined && failures.length > 0;
  const keywords = new Map([
    ...observedKeywords.result,
    ...readAnsibleVariables({ step, host: job.host }, read, engine.isCompared),
  ]);
  const notify = keywords.get('notify');
  const notifies = (notify ? listLeaves(notify) : []).map((leaf) => nameOf(leaf)).filter(Boolean);

  const files = writesFiles(step)
    ? listWrites({ ...job, ...pass, args, keywords, notifies, isPrivate: isPrivate(keywords) })
    : [];
  // The variables that the task has read, and that nothing sets.
  const unset = job.scopes.unsetAt(step);
  // What the call depends on through the files that it names, such as the text of a script.
  const inputs = listNamedInputs(job, scope, module, args);

  // The undefined names in the arguments and files. `excused` has those that were left open instead of failing.
  const missingNames = [
    ...keepUndefined(job, observedArguments.excused),
    ...listMissingInFiles(files, unset),
  ];
  const argumentFault =
    argumentFailure === undefined
      ? hostvarsFault
      : expressionFault(argumentFailure, step.node, { missingNames });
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
      notes: [...observedArguments.notes.keys()],
    },
    inArguments: hasFailingKeyword ? findFailingKeyword(job, scope) : argumentFault,
    lackedNames: [...missingNames, ...keepUndefined(job, observedKeywords.excused)],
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
