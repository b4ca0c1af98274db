/**
 * Says why a task fails on a host, and whether the host goes on after that. A *call* is a task on one host, for one
 * item of its loop, and its *fault* is the one reason that is reported:
 *
 *     - copy: {src: missing.txt, dest: "{{ undefined_name }}"}    # the fault is `undefined_name`
 *
 * Of several faults, the first certain one counts, in the order in which Ansible gets to the parts of a task. If none
 * is certain, the first one counts.
 */
import { oncePerObject } from '../../../base/data/memo.js';
import { obstacleOf } from '../../templates/obstacles.js';
import { type Controller, isNewCore } from '../../templates/controller.js';
import { hasWord } from '../../playbooks/word-search.js';
import { isOn, listLeaves } from '../../host-files/arguments.js';
import type { FileWrite, Segment } from '../../host-files/model.js';
import { hasUnread } from '../../host-files/unread.js';
import { listSections } from '../keywords.js';
import type { Call, RefusedCondition } from '../model.js';
import { findBrokenShell } from './broken-shell.js';
import { findFailingFile } from './failing-files.js';
import { findMissingHandler } from './missing-handlers.js';
import { toFault, type Fault } from './model.js';
import type { TaskJob } from '../job.js';
import { toRefusalFault } from '../refused-conditions.js';
import { assertionsOf } from '../result-scope.js';
import { itemsOf } from '../../playbooks/fields.js';
import type { WriteJob } from '../../host-files/task-files.js';
import { keepUndefined } from './failing-conditions.js';
import { listWrongWords } from './wrong-words.js';
import type { TemplateScope } from '../../templates/scopes.js';
import { fromWhen } from '../../plays/open-conditions.js';

/**
 * A task for one item of its loop, with what its loop and conditions have shown. A condition is *open* if only a run
 * decides it.
 */
export interface CallPass extends Pick<
  WriteJob,
  'scope' | 'locals' | 'conditions' | 'loopFailure'
> {
  /** Set if a `when` gives no boolean. */
  readonly refusal?: RefusedCondition | undefined;
  /**
   * A fault of the module's name, `delegate_to`, the loop or the first open `when`. Ansible meets it whatever the other
   * conditions say.
   */
  readonly earlyFault?: Fault | undefined;
  /** The undefined variables that the loop and the open conditions need. */
  readonly listNeededNames?: () => readonly string[];
}

/** What has gone wrong while the arguments, keywords and files of a call were evaluated. */
export interface ArgumentProblems {
  /** The fault of an argument or a keyword. */
  readonly inArguments: Fault | undefined;
  /** The undefined variables that any of them needs. */
  readonly lackedNames: readonly string[];
}

/** `job` is the task on its host, with all that is needed to evaluate its templates. */
export function findFault(
  job: TaskJob,
  pass: CallPass,
  call: Call,
  { inArguments, lackedNames }: ArgumentProblems,
): Fault | undefined {
  const { controller } = job.engine;
  const falseAssertion = findFalseAssertion(job, pass.scope, call);
  // The undefined variables that the arguments, the loop or the conditions need. `keepUndefined` keeps the names that
  // nothing sets and that are written in the code.
  const neededNames = [...lackedNames, ...keepUndefined(job, pass.listNeededNames?.() ?? [])];
  const candidates = [
    pass.earlyFault,
    toRefusalFault(job.step, call.refusal),
    inArguments,
    // The files that the task copies or renders are not judged if its loop may fail first.
    pass.loopFailure === undefined ? findFailingFile(call, controller) : undefined,
    findBrokenVariable(call, controller),
    // A module, argument, choice, filter or test that Ansible does not have.
    ...listWrongWords(job.step, call),
    findBrokenShell(call),
    falseAssertion,
    findMissingHandler(call),
    // A variable is undefined in a part that a run may not get to.
    neededNames.length === 0
      ? undefined
      : toFault({ kind: 'needed name' }, call.span, { isCertain: false }),
  ].filter((candidate) => candidate !== undefined);
  const fault = candidates.find(({ isCertain }) => isCertain) ?? candidates[0];
  if (fault === undefined) return undefined;
  // An unknown module fails while the file is loaded, so nothing can catch that.
  const isRefusedAtLoad = fault.kind === 'wrong word' && fault.word.kind === 'module';
  return {
    ...fault,
    neededNames: [...new Set([...fault.missingNames, ...neededNames])],
    isConditional: call.conditions.length > 0,
    // `failed_when` can excuse only a fault of which Ansible makes a result of the task.
    isCaught:
      !isRefusedAtLoad &&
      (mayIgnoreFailure(call) || (fault.givesResult && call.keywords.has('failed_when'))),
  };
}

/** Whether `ignore_errors` or a `rescue` may let the host go on after any failure of a task. */
export function mayIgnoreFailure({ keywords, step }: Pick<Call, 'keywords' | 'step'>): boolean {
  return isOn(keywords.get('ignore_errors')) !== 'no' || listSections(step).includes('rescued');
}

/** The fault of a call that reads a variable which Jinja cannot parse, in an argument or in its only file. */
function findBrokenVariable(
  { args, files, span }: Call,
  controller: Controller,
): Fault | undefined {
  const [inArgument] = [...args.values()]
    .flatMap(listLeaves)
    .flatMap((segments) => findBrokenRead(segments) ?? []);
  const [firstFile, secondFile] = files;
  const reader =
    inArgument ?? (firstFile && !secondFile ? findBrokenInFile(firstFile.content) : undefined);
  if (reader === undefined) return undefined;
  // Before 2.19, `failed_when` also judges an error in a template file.
  const givesResult = inArgument === undefined && !isNewCore(controller);
  return toFault({ kind: 'broken variable', reader }, span, { givesResult });
}

/** This is cached because hosts share a content, which may be long. */
const findBrokenInFile = oncePerObject((content: FileWrite['content']) =>
  content.kind === 'text' ? findBrokenRead(content.segments) : undefined,
);

/**
 * The first expression that reads a variable which Jinja cannot parse. An evaluated text consists of segments, and a
 * *hole* is a segment whose expression gave no value.
 */
function findBrokenRead(segments: readonly Segment[]): string | undefined {
  for (const part of segments)
    if (part.kind === 'hole' && obstacleOf(part.unknown).isSyntaxError) return part.written;
  return undefined;
}

/**
 * The fault of an `assert` with a false condition. There is none if a file of the host could not be read, since that
 * file may set the tested variables.
 */
function findFalseAssertion(
  { scopes, step, host }: TaskJob,
  scope: TemplateScope,
  { span, unset = new Set() }: Call,
): Fault | undefined {
  const assertions = itemsOf(assertionsOf(step.task))
    .filter((condition) => scopes.decide(scope, condition) === false)
    .map((condition) => fromWhen(condition, step).written);
  if (assertions.length === 0 || hasUnread(step, host)) return undefined;
  const missingNames = [...unset].filter((name) => assertions.some((code) => hasWord(code, name)));
  return toFault({ kind: 'false assertion', assertions }, span, {
    code: assertions[0],
    missingNames,
    givesResult: true,
  });
}
