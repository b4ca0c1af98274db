/**
 * Evaluates a step (a task, or the start of a play) on a host, only to learn which variables and keys it needs and the
 * host lacks. Unlike Ansible, it goes on after the first of them. What the host skips, what `default` covers and what a
 * false `if` encloses is not needed.
 */
import type { Node } from '../../formats/yaml/node.js';
import { itemsAt } from '../playbooks/fields.js';
import { findLoop } from '../playbooks/tasks.js';
import { findTaskDoubts } from '../plays/loops.js';
import { describeDoubts, type Doubt } from '../plays/open-conditions.js';
import type { Step, TaskStep } from '../plays/trace.js';
import { parseWhen } from '../templates/decide-condition.js';
import type { TemplateScope } from '../templates/scopes.js';
import { openArguments } from '../host-files/arguments.js';
import { openRenderer, type Renderer } from '../host-files/renderer.js';
import { readItems } from '../host-files/read-items.js';
import { listNamedFiles } from '../traces/steps.js';
import type { Catalog } from '../catalog/catalog.js';
import { resultKeywords } from '../catalog/keywords.js';

/** The most items of a loop that are evaluated. Later ones hardly ever need another name. */
const maxPasses = 10;

/**
 * The keys of a task that are not read like its arguments. Ansible evaluates them as conditions, only on demand, or
 * without failing.
 */
const otherKeys: ReadonlySet<string> = new Set(['name', 'vars', 'when', ...resultKeywords]);

/**
 * Lists the names and keys that a step needs and a host lacks. Undefined if the host skips the task. For the start of a
 * play, only its `hosts` is evaluated.
 */
export function listLackedNames(
  { access, engineOf }: Catalog,
  step: Step,
  host: string,
): ReadonlySet<string> | undefined {
  // The doubts are the conditions of the task that only a run decides. They are undefined if the host skips it.
  const doubts = step.task ? findTaskDoubts(step as TaskStep, host) : [];
  if (doubts === undefined) return undefined;
  const engine = engineOf(step.run);
  const renderer = openRenderer(access, engine, step);
  const evaluate = (): void => {
    if (step.task === undefined)
      readAll(renderer, renderer.scopes.open({ step, host }), itemsAt(step.node, 'hosts'));
    else evaluateTask(renderer, step as TaskStep, host, describeDoubts({ step, host }, doubts));
  };
  // `leniently` goes on after a missing name, and `observe` collects those names as `excused`.
  return engine.evaluate(() => engine.leniently(() => engine.observe(evaluate)))?.excused;
}

/**
 * Evaluates the arguments, conditions and template of a task for each item of its loop. `doubts` are the conditions
 * around it that are still undecided; an item may decide them.
 */
function evaluateTask(
  renderer: Renderer,
  step: TaskStep,
  host: string,
  doubts: readonly Doubt[],
): void {
  const { scopes } = renderer;
  const loop = findLoop(step.task);
  const values = step.task.node.entries
    .filter((entry) => entry !== loop && !otherKeys.has(entry.key))
    .map(({ value }) => value);
  for (const { locals } of readItems(renderer, step, host).passes.slice(0, maxPasses)) {
    const scope = scopes.open({ step, host }, locals);
    // A `when` of the task itself sees the item. A `when` of an include around it sees the variables of that include.
    const isFalse = ({ when }: Doubt): boolean => {
      if (when === undefined) return false;
      const scopeOfWhen = when.step === step ? scope : scopes.open({ step: when.step, host });
      return decide(renderer, scopeOfWhen, when.node) === false;
    };
    if (doubts.some(isFalse)) continue;
    readAll(renderer, scope, values);
    for (const key of resultKeywords)
      for (const condition of itemsAt(step.node, key)) decide(renderer, scope, condition);
    // If the task names several templates, all are rendered, since it is not known which belongs to this item.
    const paths = step.task.action === 'template' ? listNamedFiles(step, host).paths : [];
    for (const path of paths) renderFile(renderer, scope, path);
  }
}

/** Returns whether a condition holds, or undefined if only a run decides it. */
function decide(
  { engine, scopes }: Renderer,
  scope: TemplateScope,
  condition: Node,
): boolean | undefined {
  const holds = scopes.decide(scope, condition);
  if (typeof holds === 'boolean') return holds;
  // `scopes.decide` does not record which names the condition lacks, so it is evaluated once more.
  const expression = parseWhen(condition);
  if (expression !== undefined) engine.capture(scope, expression);
  return undefined;
}

/** Evaluates the values and drops the results. The engine records which names they lack. */
function readAll(renderer: Renderer, scope: TemplateScope, values: readonly Node[]): void {
  const { read } = openArguments(renderer, scope);
  for (const value of values) read(value, ['']);
}

function renderFile({ engine, sources }: Renderer, scope: TemplateScope, path: string): void {
  const content = sources.read(path);
  if (content.unknown) return;
  sources.enter(path);
  engine.render(scope, { name: path, text: content.text }, 'template');
}
