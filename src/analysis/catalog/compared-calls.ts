/** What a call needs beside its arguments, so that two calls can be compared. */
import { once, oncePerObject } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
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
import { textOf, itemsOf } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { templateAt } from '../playbooks/nodes.js';
import { findLoop, listLoopVariables } from '../playbooks/tasks.js';
import { fromWhen } from '../plays/open-conditions.js';
import type { TemplateScope } from '../templates/scopes.js';
import { listLeaves, textArgument, textOfArgument } from '../host-files/arguments.js';
import type { Renderer } from '../host-files/renderer.js';
import { toHole, createInputTest, withHoles, type Argument } from '../host-files/model.js';
import { missedFact } from '../host-files/scopes.js';
import { resultKeywords } from './keywords.js';
import type { Call, Check } from './model.js';
import { openResultScope, unknownResult } from './result-scope.js';

/** Evaluates the code that the module gets as text, such as that of `failed_when`. `locals` has the item of the loop. */
export function forComparison(
  renderer: Renderer,
  host: string,
  locals: ReadonlyMap<string, Raw>,
  call: Call,
): Call {
  const { scopes } = renderer;
  const { step, module } = call;
  const scope = once(() => openResultScope(renderer, { step, host }, locals));
  const checks = new Map<string, readonly Check[]>();
  const readCode = (key: string, nodes: readonly Node[]): Argument => {
    const verdicts = nodes.map((node) => scopes.decide(scope(), node));
    checks.set(
      key,
      nodes.map((node, index) => toCheck(node, step, verdicts[index])),
    );
    const inputs = verdicts.flatMap((verdict) => (typeof verdict === 'object' ? verdict : []));
    if (inputs.length === 0 || verdicts.includes(false))
      return textArgument(String(!verdicts.includes(false)));
    return {
      kind: 'leaf',
      segments: [
        toHole(
          nodes.map((node) => fromWhen(node, step).written).join(' and '),
          unknownResult,
          inputs,
        ),
      ],
    };
  };
  const [args, keywords] = [new Map(call.args), new Map(call.keywords)];
  for (const key of resultKeywords)
    if (keywords.has(key)) keywords.set(key, readCode(key, itemsOf(nodeAt(step.node, key))));
  const that = module === 'assert' ? nodeAt(step.task?.args, 'that') : undefined;
  if (that !== undefined) args.set('that', readCode('that', itemsOf(that)));
  const inputs = listReadNames(call).map((name) =>
    scopes.traceValue(scope(), name, templateAt(nowhere, `{{ ${name} }}`)),
  );
  return {
    ...call,
    item: readItem(renderer, scope, step),
    args,
    keywords,
    checks,
    inputs: [call.inputs, inputs, traceHandlerName(call)],
  };
}

/** The variable that `debug` prints. What we cannot read may also use any part of the item. */
function listReadNames(call: Call): readonly string[] {
  const {
    step: { task },
    module,
    args,
  } = call;
  const shown = module === 'debug' ? textOfArgument(args.get('var')) : undefined;
  return [
    ...(shown === undefined ? [] : [shown]),
    ...(task && findLoop(task) && isOpaque(call) ? listLoopVariables(task) : []),
  ];
}

function toCheck(node: Node, step: Call['step'], verdict: boolean | Inputs | undefined): Check {
  const holds = typeof verdict === 'boolean' ? verdict : undefined;
  return { written: fromWhen(node, step).written, holds };
}

/** A computed name decides which tasks notify a handler. */
function traceHandlerName({ step, name }: Call): Inputs {
  const isComputed = step.isHandler && isTemplated(textOf(nodeAt(step.node, 'name')) ?? '');
  return isComputed && name ? listLeaves(name).map(inputsOf) : [];
}

function readItem(
  { engine }: Renderer,
  scope: () => TemplateScope,
  { task }: Call['step'],
): Argument | undefined {
  const [written] = task ? listLoopVariables(task) : [];
  const expression = written === undefined ? undefined : engine.parseOutput(`{{ ${written} }}`);
  const result = expression && engine.capture(scope(), expression);
  if (
    written === undefined ||
    result === undefined ||
    !('value' in result) ||
    (typeof result.value !== 'string' && typeof result.value !== 'bigint')
  )
    return undefined;
  return {
    kind: 'leaf',
    segments: [
      {
        kind: 'value',
        text: String(result.value),
        value: result.value,
        written,
        inputs: result.inputs,
      },
    ],
  };
}

/** All that the parts of a call depend on which only a run knows. */
export function listOpenInputs({ args, keywords, conditions, files, inputs }: Call): Inputs {
  const ofHoles = (segments: readonly Segment[]): Inputs =>
    segments.filter((one) => !('text' in one)).map(inputsOfHole);
  return [
    inputs,
    conditions.map((one) => one.inputs),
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
