/**
 * Finds out whether the `when` or the loop of a task fails on a host, as `when: port > 80` does if `port` is not
 * defined, and which variables they lack. The result is a `Fault`, a reason why the task fails.
 * The parameter `open` has the conditions of the task that could not be decided, perhaps because they fail. Each is a
 * `Doubt`: a `when` of the task or of an include around it, or something else, such as whether a handler is notified.
 * A `TaskJob` is the task (`step`) on the host, with the engine that evaluates its templates.
 */
import { isRedacted } from '../../../base/secrecy/secrecy.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { FileFailure } from '../../../formats/jinja/template-files.js';
import type { Doubt } from '../../plays/open-conditions.js';
import { parseWhen } from '../../templates/decide-condition.js';
import type { TemplateScope } from '../../templates/scopes.js';
import { describeFailure } from '../../host-files/contents.js';
import type { Items } from '../../host-files/read-items.js';
import { type Fault, expressionFault } from './model.js';
import { findWrongInCondition } from './wrong-words.js';
import type { TaskJob } from '../job.js';
import { isSpelledOut } from '../../host-files/name-culprit.js';

/**
 * The fault of the first open `when` of a task. Undefined if any open condition is not a `when` of this task, since
 * Ansible then may not get as far.
 */
export function findFailingCondition(
  job: TaskJob,
  scope: TemplateScope,
  open: readonly Doubt[],
): Fault | undefined {
  const { step } = job;
  const [first] = open;
  if (first?.when === undefined || open.some(({ when }) => when?.step !== step)) return undefined;
  const wrongWord = findWrongInCondition(step, first.when.node);
  if (wrongWord?.isCertain) return { ...wrongWord, code: first.written };
  const failure = evaluateCondition(job, scope, first.when.node);
  return failure && toExpressionFault(job, failure, first.written);
}

/** The failures that Ansible has too. The others come from the limits of this tool. */
const realErrors: ReadonlySet<FileFailure['kind']> = new Set(['undefined', 'type', 'value']);

/** Evaluates a condition, and returns its failure if Ansible would fail on it too. */
function evaluateCondition(
  { engine }: TaskJob,
  scope: TemplateScope,
  condition: Node,
): FileFailure | undefined {
  const expression = parseWhen(condition);
  if (expression !== undefined) {
    const result = engine.capture(scope, expression);
    const place = { name: '', text: expression.text, offset: 0 };
    // Only a failure has a `kind`.
    return 'kind' in result && realErrors.has(result.kind) ? { ...result, place } : undefined;
  }
  // The condition cannot be parsed. That is a syntax error only if it has no delimiters such as `{{`, since Ansible
  // then takes it for one expression. Rendering it in braces gives the error.
  if (condition.kind !== 'string' || isRedacted(condition)) return undefined;
  if (condition.value.trim() === '' || /\{[{%#]|\}\}/.test(condition.value)) return undefined;
  const result = engine.renderText(scope, `{{ ${condition.value} }}`);
  return 'kind' in result && result.kind === 'syntax' ? result : undefined;
}

/** Ansible forgets the failure of a loop if a condition turns out false, so it counts only if none is open. */
export function findFailingLoop(
  job: TaskJob,
  { failure, failingCode }: Items,
  open: readonly Doubt[],
): Fault | undefined {
  return failure === undefined || failure.kind === 'limit' || open.length > 0
    ? undefined
    : toExpressionFault(job, failure, failingCode);
}

function toExpressionFault(job: TaskJob, failure: FileFailure, code: string | undefined): Fault {
  const missingNames = keepUndefined(job, listSubjects(failure));
  return expressionFault(describeFailure(job, failure), job.step.node, { code, missingNames });
}

/**
 * The undefined names on which the open conditions of a task fail, if a run gets to them. They are listed only while
 * `diff` compares two revisions (`isCompared`).
 */
export function listMissingInConditions(
  { engine, scopes, step }: TaskJob,
  scope: TemplateScope,
  open: readonly Doubt[],
): readonly string[] {
  // `unsetAt` has the names that the task has read, and that nothing sets.
  if (!engine.isCompared || scopes.unsetAt(step).size === 0) return [];
  return open.flatMap(({ when }) => {
    const expression = when?.step === step ? parseWhen(when.node) : undefined;
    const result = expression && engine.capture(scope, expression);
    return result && 'kind' in result ? listSubjects(result) : [];
  });
}

/** The name or key that a failure is about, if it has one. */
export function listSubjects(failure: FileFailure | undefined): readonly string[] {
  const name = failure?.subject ?? failure?.missingName;
  return name === undefined ? [] : [name];
}

/**
 * Of the names and keys that a task lacks, keeps the variables that nothing sets. A name must also be written in the
 * code, since a computed one may reveal a secret.
 */
export function keepUndefined(
  { engine, scopes, step }: TaskJob,
  names: Iterable<string>,
): readonly string[] {
  const unset = scopes.unsetAt(step);
  return [...names].filter(
    (name) => unset.has(name) && isSpelledOut(engine, name, step.node.source.text),
  );
}
