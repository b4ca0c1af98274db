/** Why the condition of a task fails, which variables a failing task lacks, and whether the host goes on. */
import { isRedacted } from '../../../base/secrecy/secrecy.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { FileFailure } from '../../../inventory/expr/template-files.js';
import type { Doubt } from '../../plays/open-conditions.js';
import type { TaskStep } from '../../plays/trace.js';
import { parseWhen } from '../../templates/decide-condition.js';
import type { TemplateScope } from '../../templates/scopes.js';
import { keepWrittenNames, type Renderer } from '../host-files/contents.js';
import type { FileWrite } from '../host-files/model.js';
import { isOn } from '../host-files/arguments.js';
import { listSections } from './keywords.js';
import type { Call } from './model.js';

interface Job {
  readonly renderer: Renderer;
  readonly step: TaskStep;
}

/** Why the first open `when` of a task fails, if nothing else is in doubt. */
export function findFailingCondition(
  { renderer, step }: Job,
  scope: TemplateScope,
  open: readonly Doubt[],
): FileFailure | undefined {
  const first = open.every(({ when }) => when?.step === step) ? open[0]?.when : undefined;
  if (first === undefined) return undefined;
  const expression = parseWhen(first.node);
  if (expression === undefined) return findSyntaxError(renderer, scope, first.node);
  const result = renderer.engine.capture(scope, expression);
  const place = { name: '', text: expression.text, offset: 0 };
  return 'kind' in result && result.kind === 'undefined' ? { ...result, place } : undefined;
}

/** In a comparison: the undefined names on which the open conditions of a task fail, if a run gets to them. */
export function listMissingInConditions(
  { renderer, step }: Job,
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

/** Whether `ignore_errors` or a `rescue` may let the host go on after any failure of a task. */
export function mayIgnoreFailure({ keywords, step }: Pick<Call, 'keywords' | 'step'>): boolean {
  return isOn(keywords.get('ignore_errors')) !== 'no' || listSections(step).includes('rescued');
}

export function listSubjects(failure: FileFailure | undefined): readonly string[] {
  const name = failure?.subject ?? failure?.missingName;
  return name === undefined ? [] : [name];
}

/** The variables among the names and keys that a task or its files lack. */
export function listMissingNames(
  { renderer, step }: Job,
  ofTask: readonly string[],
  files: readonly FileWrite[],
): readonly string[] {
  const ofFiles = files.flatMap(({ content }) =>
    content.kind === 'fails' ? (content.missingNames ?? []) : [],
  );
  return [...keepWrittenNames(renderer, ofTask, step.node.source.text), ...ofFiles].filter((name) =>
    renderer.scopes.unsetAt(step).has(name),
  );
}
