/**
 * Prepares a call for `diff`, which compares the calls of two revisions. Equal arguments are not enough there: a call
 * may also differ through `failed_when`, through the variable that `debug` prints, or through what its *holes* depend
 * on, the parts that only a run knows. This file adds those inputs, and answers questions about them.
 */
import { once, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Raw } from '../../formats/jinja/expressions.js';
import {
  anything,
  inputsOf,
  isPicking,
  listInputs,
  type Inputs,
  type Segment,
} from '../../formats/jinja/template-files.js';
import { itemsOf, stringAt } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { listLoopVariables } from '../playbooks/tasks.js';
import { fromWhen } from '../plays/open-conditions.js';
import type { TemplateScope } from '../templates/scopes.js';
import { listLeaves, textArgument, textOfArgument } from '../host-files/arguments.js';
import {
  toHole,
  createInputTest,
  withHoles,
  type Argument,
  toValueSegment,
} from '../host-files/model.js';
import { missedFact } from '../host-files/scopes.js';
import { resultKeywords } from './keywords.js';
import type { Call, Check } from './model.js';
import { openResultScope, unknownResult } from './result-scope.js';
import type { TaskJob } from './job.js';

/**
 * Evaluates the conditions that a call has as code, such as `failed_when`, and adds its further inputs. `locals` has
 * the item of the loop.
 */
export function forComparison(job: TaskJob, locals: ReadonlyMap<string, Raw>, call: Call): Call {
  const { scopes, step } = job;
  const scope = once(() => openResultScope(job, locals));
  const checks = new Map<string, readonly Check[]>();
  /**
   * Turns the conditions under a key into `true`, `false` or one hole, and records each in `checks`. The verdict of a
   * condition is a boolean, or else the list of inputs that it depends on.
   */
  const readCode = (key: string, node: Node | undefined): Argument => {
    const decided = itemsOf(node).map((condition) => ({
      written: fromWhen(condition, step).written,
      verdict: scopes.decide(scope(), condition),
    }));
    checks.set(
      key,
      decided.map(({ written, verdict }) => ({
        written,
        holds: typeof verdict === 'boolean' ? verdict : undefined,
      })),
    );
    if (decided.some(({ verdict }) => verdict === false)) return textArgument('false');
    const inputs = decided.flatMap(({ verdict }) => (typeof verdict === 'object' ? verdict : []));
    if (inputs.length === 0) return textArgument('true');
    const code = decided.map(({ written }) => written).join(' and ');
    return { kind: 'leaf', segments: [toHole(code, unknownResult, inputs)] };
  };
  const args = new Map(call.args);
  const keywords = new Map(call.keywords);
  for (const key of resultKeywords)
    if (keywords.has(key)) keywords.set(key, readCode(key, nodeAt(step.node, key)));
  const that = call.module === 'assert' ? nodeAt(step.task.args, 'that') : undefined;
  if (that !== undefined) args.set('that', readCode('that', that));
  const inputs = listReadNames(job, call).map((name) => scopes.traceName(scope(), name));
  return {
    ...call,
    item: readItem(job, scope),
    args,
    keywords,
    checks,
    inputs: [call.inputs, inputs, traceHandlerName(call)],
  };
}

/**
 * The variables that a call reads without a template: the one that `debug` prints, and the item of the loop if code
 * that we cannot evaluate may use it.
 */
function listReadNames({ step }: TaskJob, call: Call): readonly string[] {
  const shown = call.module === 'debug' ? textOfArgument(call.args.get('var')) : undefined;
  const ofLoop = listLoopVariables(step.task);
  return [shown ?? [], ofLoop.length > 0 && isOpaque(call) ? ofLoop : []].flat();
}

/** A computed name decides which tasks notify a handler. */
function traceHandlerName({ step, name }: Call): Inputs {
  const isComputed = step.isHandler && isTemplated(stringAt(step.node, 'name') ?? '');
  return isComputed && name ? listLeaves(name).map(inputsOf) : [];
}

/** The item of the loop, if it is a text or an integer. */
function readItem({ engine, step }: TaskJob, scope: () => TemplateScope): Argument | undefined {
  const [name] = listLoopVariables(step.task);
  if (name === undefined) return undefined;
  const expression = engine.parseOutput(`{{ ${name} }}`);
  const result = expression && engine.capture(scope(), expression);
  if (result === undefined || !('value' in result)) return undefined;
  const { value, inputs } = result;
  if (typeof value !== 'string' && typeof value !== 'bigint') return undefined;
  return { kind: 'leaf', segments: [toValueSegment(name, value, inputs)] };
}

/** All that the holes and the open conditions of a call depend on. */
export function listOpenInputs({ args, keywords, conditions, files, inputs }: Call): Inputs {
  const ofHoles = (segments: readonly Segment[]): Inputs =>
    segments.filter((segment) => !('text' in segment)).map(inputsOfHole);
  return [
    inputs,
    conditions.map((condition) => condition.inputs),
    [...args.values(), ...keywords.values()].flatMap(listLeaves).map(ofHoles),
    files.map(({ content }) => {
      const shown = withHoles(content);
      return 'segments' in shown
        ? ofHoles(shown.segments)
        : [shown.inputs, shown.kind === 'fails' ? anything : []];
    }),
  ];
}

/** Whether a call needs a fact as a variable, although `inject_facts_as_vars` is off. */
export function missesFact(call: Call): boolean {
  return listInputs(listOpenInputs(call)).includes(missedFact);
}

const inputsOfHole = oncePerObject((segment: Segment) => inputsOf([segment]));

export const readsAnything = createInputTest(({ kind }) => kind === 'anything');
/** `anything` is the one input of its kind that may read every variable. The others read files, or pick some names. */
const readsAnyVariable = createInputTest((input) => input === anything);
const picksVariables = createInputTest(isPicking);

/** Whether a call may depend on more than we have evaluated. Two such calls may differ although they look the same. */
export const isOpaque = oncePerObject((call: Call): boolean => readsAnything(listOpenInputs(call)));

/**
 * The variables that the parts which we have not evaluated may read: any, or those that some expressions pick by name,
 * such as `q('varnames', '^port_')`. The list is empty if these parts read only files.
 */
export function findVariableReads(call: Call): 'any' | readonly string[] {
  const inputs = listOpenInputs(call);
  if (readsAnyVariable(inputs)) return 'any';
  if (!picksVariables(inputs)) return [];
  return [...new Set(listInputs(inputs).flatMap((input) => (isPicking(input) ? input.text : [])))];
}
