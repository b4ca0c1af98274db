/** The fault of a task's `when` or loop, and the variables that these lack. */
import { isRedacted } from '../../../base/secrecy/secrecy.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { FileFailure } from '../../../formats/jinja/template-files.js';
import type { Doubt } from '../../plays/open-conditions.js';
import type { TaskStep } from '../../plays/trace.js';
import { parseWhen } from '../../templates/decide-condition.js';
import type { TemplateScope } from '../../templates/scopes.js';
import { describeFailure, keepWrittenNames } from '../../host-files/contents.js';
import type { Renderer } from '../../host-files/renderer.js';
import type { Items } from '../../host-files/read-items.js';
import { toFault, type Fault } from './model.js';
import { findWrongInCondition } from './wrong-words.js';

export interface TaskJob {
  readonly renderer: Renderer;
  readonly step: TaskStep;
}

/** The fault of the first open `when` of a task, if nothing else is in doubt. */
export function findFailingCondition(
  job: TaskJob,
  scope: TemplateScope,
  open: readonly Doubt[],
): Fault | undefined {
  const { renderer, step } = job;
  const [first] = open;
  if (first?.when === undefined || open.some(({ when }) => when?.step !== step)) return undefined;
  const wrongWord = findWrongInCondition(step, first.when.node);
  if (wrongWord?.isCertain) return { ...wrongWord, code: first.written };
  const failure = evaluateCondition(renderer, scope, first.when.node);
  return failure && toExpressionFault(job, failure, first.written);
}

/** The errors that Ansible has too. The others are limits of ours. */
const realErrors: ReadonlySet<FileFailure['kind']> = new Set(['undefined', 'type', 'value']);

function evaluateCondition(
  renderer: Renderer,
  scope: TemplateScope,
  condition: Node,
): FileFailure | undefined {
  const expression = parseWhen(condition);
  if (expression === undefined) return findSyntaxError(renderer, scope, condition);
  const result = renderer.engine.capture(scope, expression);
  const place = { name: '', text: expression.text, offset: 0 };
  return 'kind' in result && realErrors.has(result.kind) ? { ...result, place } : undefined;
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
  const message = describeFailure(job.renderer, failure);
  const missingNames = keepUndefined(job, listSubjects(failure));
  return toFault({ kind: 'expression', message }, job.step.node, { code, missingNames });
}

/** In a comparison: the undefined names on which the open conditions of a task fail, if a run gets to them. */
export function listMissingInConditions(
  { renderer, step }: TaskJob,
  scope: TemplateScope,
  open: readonly Doubt[],
): readonly string[] {
  if (!renderer.engine.isCompared || renderer.scopes.unsetAt(step).size === 0) return [];
  return open.flatMap(({ when }) => {
    const expression = when?.step === step ? parseWhen(when.node) : undefined;
    const result = expression && renderer.engine.capture(scope, expression);
    return result && 'kind' in result ? listSubjects(result) : [];
  });
}

/** For a condition without delimiters, which Ansible parses as one expression. */
function findSyntaxError(
  renderer: Renderer,
  scope: TemplateScope,
  condition: Node,
): FileFailure | undefined {
  if (condition.kind !== 'string' || isRedacted(condition)) return undefined;
  if (condition.value.trim() === '' || /\{[{%#]|\}\}/.test(condition.value)) return undefined;
  const file = { name: '', text: `{{ ${condition.value} }}` };
  const result = renderer.engine.render(scope, file, 'argument');
  return 'kind' in result && result.kind === 'syntax' ? result : undefined;
}

export function listSubjects(failure: FileFailure | undefined): readonly string[] {
  const name = failure?.subject ?? failure?.missingName;
  return name === undefined ? [] : [name];
}

/** Keeps the variables among the names and keys that a task lacks. */
export function keepUndefined(
  { renderer, step }: TaskJob,
  names: readonly string[],
): readonly string[] {
  return keepWrittenNames(renderer, names, step.node.source.text).filter((name) =>
    renderer.scopes.unsetAt(step).has(name),
  );
}
