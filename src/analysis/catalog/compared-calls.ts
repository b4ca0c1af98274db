/**
 * Prepares a call of a module for `diff`, which compares the calls of two revisions. Equal text is not enough there:
 *
 *     - debug: {var: port}                        # changes with the value of `port`
 *     - command: check
 *       register: result
 *       failed_when: result.rc > max_code         # changes with the value of `max_code`
 *
 * So `forComparison` adds such values to the *inputs* of the call, which are all that it has read, in lists that may
 * be nested. The other functions say what the *holes* of a call depend on, the parts of its texts that only a run
 * knows.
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
 * Evaluates the conditions that a call has as code, such as `failed_when`, and adds its further inputs. `job` is the
 * task on one host, and `locals` has the item of the loop.
 */
export function forComparison(job: TaskJob, locals: ReadonlyMap<string, Raw>, call: Call): Call {
  const { scopes, step } = job;
  const scope = once(() => openResultScope(job, locals));
  const checks = new Map<string, readonly Check[]>();
  /**
   * Turns the conditions under a key into `true`, `false` or one hole, and records each in `checks`. The verdict of a
   * condition is a boolean, or else the list of inputs that it depends on.
   */
  const evaluateConditions = (key: string, node: Node | undefined): Argument => {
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
    if (keywords.has(key)) keywords.set(key, evaluateConditions(key, nodeAt(step.node, key)));
  const that = call.module === 'assert' ? nodeAt(step.task.args, 'that') : undefined;
  if (that !== undefined) args.set('that', evaluateConditions('that', that));
  const inputsOfNames = listReadNames(job, call).map((name) => scopes.traceName(scope(), name));
  return {
    ...call,
    item: readItem(job, scope),
    args,
    keywords,
    checks,
    inputs: [call.inputs, inputsOfNames, traceHandlerName(call)],
  };
}

/**
 * The variables that a call reads without a template: the one that `debug` prints, and the item of the loop if code
 * that we cannot evaluate may use it.
 */
function listReadNames({ step }: TaskJob, call: Call): readonly string[] {
  const printed = call.module === 'debug' ? textOfArgument(call.args.get('var')) : undefined;
  const loopNames = listLoopVariables(step.task);
  return [printed ?? [], loopNames.length > 0 && isOpaque(call) ? loopNames : []].flat();
}

/** The inputs of a handler's name, if that has a template. The name decides which tasks notify the handler. */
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

/** All that the holes of a call depend on, and the conditions that only a run decides. */
export function listOpenInputs({ args, keywords, conditions, files, inputs }: Call): Inputs {
  const ofHoles = (segments: readonly Segment[]): Inputs =>
    segments.filter((segment) => !('text' in segment)).map(inputsOfHole);
  return [
    inputs,
    conditions.map((condition) => condition.inputs),
    [...args.values(), ...keywords.values()].flatMap(listLeaves).map(ofHoles),
    files.map(({ content }) => {
      const rendered = withHoles(content);
      // A content without segments is missing or fails. A template that fails may read anything once it works.
      return 'segments' in rendered
        ? ofHoles(rendered.segments)
        : [rendered.inputs, rendered.kind === 'fails' ? anything : []];
    }),
  ];
}

/** Whether a call needs a fact as a variable, although `inject_facts_as_vars` is off. */
export function missesFact(call: Call): boolean {
  return listInputs(listOpenInputs(call)).includes(missedFact);
}

const inputsOfHole = oncePerObject((segment: Segment) => inputsOf([segment]));

/** Whether some input has the kind `anything`, which marks code that may read more than we have recorded. */
export const readsAnything = createInputTest(({ kind }) => kind === 'anything');
/** Of that kind, only the constant `anything` may read every variable. The others read files, or pick some names. */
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
