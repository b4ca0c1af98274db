/** One call of a module: its arguments and keywords, the files that it writes, and why it fails. */
import type { TaskStep } from '../plays/trace.js';
import { listLeaves, openArguments, segmentsOf, isOn } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import type { Renderer } from '../host-files/renderer.js';
import {
  listWrites,
  writesFiles,
  type FileFilter,
  type WriteJob,
} from '../host-files/task-files.js';
import { readAnsibleVariables } from './ansible-variables.js';
import { forComparison } from './compared-calls.js';
import { listFalseAssertions } from './faults/assertions.js';
import { findFailingEntry } from './faults/failing-entries.js';
import { findFailingKeyword } from './faults/failing-keywords.js';
import { keepUndefined } from './faults/failing-conditions.js';
import { listMissingInFiles } from './faults/failing-files.js';
import { findFault } from './faults/find-fault.js';
import { toFault, type Fault } from './faults/model.js';
import { listWrongWords } from './faults/wrong-words.js';
import { readArguments, readModule, readKeywords } from './keywords.js';
import type { Call, Named, RefusedCondition } from './model.js';
import { listNamedInputs } from './named-files.js';
import { findRefusedCheck, toRefusalFault } from './refused-conditions.js';

export interface CallJob {
  readonly renderer: Renderer;
  readonly step: TaskStep;
  readonly host: string;
  readonly named: Named;
  /** Only these files are rendered. */
  readonly isWanted?: FileFilter | undefined;
  /** If set, only these arguments are evaluated, and no keyword. */
  readonly onlyArguments?: RegExp;
}

/** One pass of a task's loop, with what its loop and conditions have shown. */
interface CallPass extends Pick<WriteJob, 'scope' | 'locals' | 'conditions' | 'loopFailure'> {
  /** Set if a `when` gives no boolean. */
  readonly refusal?: RefusedCondition | undefined;
  /** Set if the task fails before Ansible has decided its own `when`. */
  readonly earlyFault?: Fault | undefined;
  /** The undefined variables that the loop and the open conditions need. */
  readonly listNeededNames?: () => readonly string[];
}

export function makeCall(job: CallJob, pass: CallPass): Call {
  const { renderer, step, host } = job;
  const { engine } = renderer;
  const { scope, locals, earlyFault } = pass;
  if (job.onlyArguments) return makePartialCall(job, scope, job.onlyArguments);
  const { call: evaluated, inArguments, lackedNames } = evaluateCall(job, pass);
  const refusal = pass.refusal ?? findRefusedCheck(renderer, { step, host }, locals);
  const checked = { ...evaluated, refusal };
  const call = engine.isCompared ? forComparison(renderer, host, locals, checked) : checked;
  const reached = earlyFault
    ? { ...call, conditions: call.conditions.filter(({ when }) => when?.step !== step) }
    : call;
  const fault = findFault(reached, host, engine.controller, {
    beforeConditions: earlyFault,
    refusal: toRefusalFault(step, refusal),
    inArguments,
    countsFiles: pass.loopFailure === undefined,
    wrongWords: listWrongWords(step, call),
    falseAssertions: listFalseAssertions(job, scope),
    neededNames: [...lackedNames, ...keepUndefined(job, pass.listNeededNames?.() ?? [])],
  });
  return fault === undefined ? reached : { ...reached, fault };
}

function makePartialCall(
  { renderer, step, named }: CallJob,
  scope: CallPass['scope'],
  keys: RegExp,
): Call {
  const { read } = openArguments(renderer, scope);
  const args = readArguments(step, readModule(step, read), (node, path) =>
    keys.test(path.join()) ? read(node, path) : undefined,
  );
  return madeUpCall(named, { args });
}

interface EvaluatedCall {
  readonly call: Call;
  /** The fault of an argument or a keyword. */
  readonly inArguments: Fault | undefined;
  /** The undefined variables of its arguments, files and keywords. */
  readonly lackedNames: readonly string[];
}

function evaluateCall(job: CallJob, pass: CallPass): EvaluatedCall {
  const { renderer, step, named, isWanted = () => true } = job;
  const { scope, locals, conditions, loopFailure } = pass;
  const { read, failures, wholeEntries } = openArguments(renderer, scope);
  const module = readModule(step, read);

  const ofArguments = renderer.engine.observe(() => readArguments(step, module, read));
  const args = ofArguments.result;
  const [message] = failures;
  const inEntry = findFailingEntry(job, wholeEntries);
  const ofKeywords = renderer.engine.observe(() => readKeywords(step, read));
  const hasFailingKeyword = message === undefined && failures.length > 0;
  const keywords = new Map([
    ...ofKeywords.result,
    ...readAnsibleVariables(job, read, renderer.engine.isCompared),
  ]);
  const notifies = listNotified(keywords);
  const files = writesFiles(step)
    ? listWrites({
        ...renderer,
        scope,
        locals,
        conditions,
        loopFailure,
        step,
        args,
        notifies,
        isWanted,
        host: job.host,
        target: segmentsOf(keywords.get('delegate_to')),
        isPrivate: isPrivate(keywords),
        isUnlogged: isOn(keywords.get('no_log')) !== 'no',
      })
    : [];
  const unset = renderer.scopes.unsetAt(step);
  const inputs = listNamedInputs(renderer, scope, { step, module, args });
  const missingNames = [
    ...keepUndefined(job, [...ofArguments.excused]),
    ...listMissingInFiles(files).filter((name) => unset.has(name)),
  ];
  return {
    call: {
      ...named,
      module,
      args,
      keywords,
      conditions,
      notifies,
      files,
      inputs,
      unset,
      kind: 'call',
      used: renderer.sources.used,
      notes: [...ofArguments.notes.keys()],
    },
    inArguments: hasFailingKeyword
      ? findFailingKeyword(job, scope)
      : (toArgumentFault(step, message, missingNames) ?? inEntry),
    lackedNames: [...missingNames, ...keepUndefined(job, [...ofKeywords.excused])],
  };
}

function listNotified(keywords: Call['keywords']): readonly string[] {
  const notify = keywords.get('notify');
  return (notify ? listLeaves(notify) : []).map((leaf) => nameOf(leaf)).filter(Boolean);
}

function toArgumentFault(
  step: TaskStep,
  message: string | undefined,
  missingNames: readonly string[],
): Fault | undefined {
  return message === undefined
    ? undefined
    : toFault({ kind: 'expression', message }, step.node, { missingNames });
}

/** Whether `no_log` or `diff: false` may hide what a call changes. */
export function isPrivate(keywords: Call['keywords']): boolean {
  return (
    isOn(keywords.get('no_log')) !== 'no' ||
    (keywords.has('diff') && isOn(keywords.get('diff')) !== 'yes')
  );
}

/** A call without a task, of which only what is given is known. */
export function madeUpCall(named: Named, fields: Partial<Call>): Call {
  const empty = {
    args: new Map(),
    keywords: new Map(),
    conditions: [],
    notifies: [],
    files: [],
    inputs: [],
    notes: [],
    used: new Set<string>(),
  };
  return { ...named, ...empty, kind: 'call', ...fields };
}
