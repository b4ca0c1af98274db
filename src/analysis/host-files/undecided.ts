/**
 * Creates the `Tracer`, which handles the values and conditions that only a run decides. It gives their *traces*: lists
 * of all the inputs that they depend on. As long as its trace stays the same, so does a value. This file traces written
 * values and conditions, and limits the depth; `trace-writers.ts` traces tasks and variables.
 *
 * `decisive(label, text)` makes an input of which only the text is compared. The input `anything` says that a value may
 * depend on more than its trace shows.
 */
import { memo, oncePerObject, once } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import {
  stopAt,
  listOperands,
  type Raw,
  type Unknown,
  type Expression,
} from '../../formats/jinja/expressions.js';
import { inputsOf, anything, formula, decisive } from '../../formats/jinja/template-files.js';
import { keyOfValue, templateAt } from '../playbooks/nodes.js';
import { optionsOf, type Value } from '../playbooks/value.js';
import { hasFlag } from '../plays/conditions.js';
import { recipeOf } from '../plays/recipes.js';
import type { Step, Viewpoint } from '../plays/trace.js';
import { deferred, unknownFor, containsTemplate, isTemplate } from '../templates/convert-value.js';
import {
  decideCondition,
  parseWhen,
  negationOf,
  mayChangeOutcome,
} from '../templates/decide-condition.js';
import { asUnlogged } from '../templates/origin.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Engine } from './engine.js';
import { knownText, type Inputs } from './model.js';
import { pinResults } from './pinned-results.js';
import { readItems, type LoopReader } from './read-items.js';
import { traceTask, traceVariable, type Tracer } from './trace-writers.js';
import { nowhere } from '../../base/source/source.js';

/**
 * The deepest nesting of traces. Each task behind a value takes two levels. A deeper trace counts as reading anything.
 */
const maxDepth = 12;

/** Gives the trace of a task that all its readers share. Undefined for a task that may read what the reader sets. */
export type SharedTraces = (viewpoint: Viewpoint, fact: string | undefined) => Inputs | undefined;

/** Every task in an included file has the conditions of the include, so those with a loop are decided once for each host. */
const decidedLoops = oncePerObject((_engine: Engine) =>
  oncePerObject((_step: Step) => new Map<string, boolean | Inputs>()),
);

/** Caches a trace by its key. While it is computed, a stand-in answers for it, which ends any cycle. */
function traceOnce<T>(traces: Map<string, T | Inputs>, key: string, trace: () => T): T | Inputs {
  const earlier = traces.get(key);
  if (earlier !== undefined) return earlier;
  // A task in a loop may read what it has set itself.
  traces.set(key, [decisive('', 'its earlier result')]);
  try {
    const inputs = trace();
    traces.set(key, inputs);
    return inputs;
  } catch (error) {
    // The interpreter of plays may break off a computation, and start it again.
    traces.delete(key);
    throw error;
  }
}

export function createTracer(
  engine: Engine,
  open: Tracer['open'],
  findShared: SharedTraces,
): Tracer {
  const traced = new Map<Step, Map<string, Inputs>>();
  let depth = 0;
  const atDepth = <T>(inner: number, action: () => T): T => {
    const outer = depth;
    depth = inner;
    try {
      return action();
    } finally {
      depth = outer;
    }
  };
  const tracer: Tracer = {
    open,
    traceValue: (scope, name, node) =>
      depth >= maxDepth
        ? [decisive(name, keyOfValue(node)), anything]
        : atDepth(depth + 1, () => traceValue(engine, scope, name, node)),
    traceName: (scope, name) =>
      tracer.traceValue(scope, name, templateAt(nowhere, `{{ ${name} }}`)),
    decide: (scope, condition) =>
      decide(engine, scope, condition) ?? [[tracer.traceValue(scope, '', condition), anything]],
    decideAt(viewpoint, condition) {
      const { step } = viewpoint;
      const decideHere = (): boolean | Inputs => tracer.decide(open(viewpoint), condition);
      // Only the condition of an include with a loop is judged at a step that is no task.
      if (step.task || !engine.isCompared) return decideHere();
      // Asking for the name tells the interpreter that the result depends on the host.
      const host = step.run.interpreter.sharing.ask(String, viewpoint.host);
      return traceOnce(decidedLoops(engine)(step), `${host} ${condition.start}`, () =>
        atDepth(0, decideHere),
      );
    },
    traceTask: (viewpoint, fact) =>
      findShared(viewpoint, fact) ??
      traceOnce(
        memo(traced, viewpoint.step, () => new Map<string, Inputs>()),
        `${viewpoint.host}\n${fact ?? ''}`,
        () => (depth >= maxDepth ? [anything] : traceTask(tracer, viewpoint, fact)),
      ),
    readUndecided(viewpoint, name, value) {
      const followed = followRecipe({ engine, scopes: tracer }, value, viewpoint.host, name);
      if (followed !== undefined) return followed;
      // The values that the variable may have. They and its trace are recorded only when an expression reads it, which
      // then ends as a hole.
      const options = optionsOf(value).map((option) =>
        decisive(name, option && !containsTemplate(option) ? keyOfValue(option) : ''),
      );
      const trace = once(() =>
        engine.isCompared ? atDepth(depth + 1, () => traceVariable(tracer, viewpoint, name)) : [],
      );
      return deferred(() => {
        engine.note([trace(), options]);
        return stopAt(toUnknown(value));
      });
    },
  };
  return tracer;
}

/** The trace of a written value: its text, and all that its templates read. */
function traceValue(engine: Engine, scope: TemplateScope, name: string, node: Node): Inputs {
  engine.effort.traces++;
  if (isSensitive(node) || !containsTemplate(node)) return [decisive(name, keyOfValue(node))];
  if (node.kind !== 'string') {
    const keys =
      node.kind === 'map' ? node.entries.map(({ key, keyType }) => [key, keyType]) : 'list';
    return [
      decisive(name, JSON.stringify(keys)),
      ...listParts(node).map((part) => traceValue(engine, scope, name, part)),
    ];
  }
  const result = engine.leniently(() => engine.renderText(scope, node.value));
  // A result with a `kind` is a failure, and any other is a list of segments.
  if ('kind' in result) return [decisive(name, node.value), anything];
  // A template that is one expression keeps the type of its result.
  const [only, second] = result;
  const isOtherType =
    only?.kind === 'value' && second === undefined && typeof only.value !== 'string';
  const text = isOtherType ? undefined : knownText(result);
  // A known text is compared as if it were written, since a formula counts in place of the other inputs of its list.
  return text === undefined
    ? inputsOf(result)
    : [inputsOf(result), formula('', [decisive(name, keyOfValue({ ...node, value: text }))])];
}

/** Whether a condition holds, or else the trace of each open operand of `and`. Undefined if it cannot be evaluated. */
function decide(
  engine: Engine,
  scope: TemplateScope,
  condition: Node,
): boolean | Inputs | undefined {
  /** Gives the boolean result of an expression, or its trace if that is not certain, or undefined if it fails. */
  const test = (expression: Expression): boolean | Inputs | undefined => {
    const { result, notes } = engine.observe(() =>
      engine.leniently(() => engine.capture(scope, expression)),
    );
    if ('kind' in result) return undefined;
    if (result.unknown) return result.inputs;
    const { value, inputs } = result;
    const mayDiffer = [...notes.values()].some((note) => mayChangeOutcome(note, expression.node));
    if (typeof value === 'boolean' && !mayDiffer) return value;
    return [
      inputs,
      decisive('', expression.text),
      typeof value === 'boolean' ? decisive('', String(value)) : anything,
    ];
  };
  /** The trace of the whole condition, which is tested first. */
  let whole: Inputs | undefined;
  // `decideCondition` asks for the negation of each part, which is always a boolean.
  const negations = new Map<Expression['node'], ReturnType<typeof test>>();
  const holds = decideCondition(condition, (expression) => {
    const { node } = expression;
    const result = test(expression);
    if (node.type === 'unary') negations.set(node.operand, result);
    if (typeof result !== 'object') return result;
    // The result is a trace, so this part is open.
    whole ??= result;
    return undefined;
  });
  const parsed = parseWhen(condition);
  if (holds !== undefined || whole === undefined || parsed === undefined) return holds;
  if (!engine.isCompared || isTemplate(condition)) return [whole];
  // The condition is open. A comparison gets a trace for each operand of `and`, so that their order does not count.
  const inputs = whole;
  return listOperands(parsed.node, 'and').flatMap((operand) => {
    const result = memo(negations, operand, () => test(negationOf(parsed, operand)));
    // If its negation is false, the operand holds.
    return result === false
      ? []
      : [typeof result === 'object' ? result : [inputs, decisive('', parsed.text)]];
  });
}

/**
 * The *recipe* of a value names the `set_fact` or the loop that it comes from. This evaluates that again, so that only
 * the unknown parts of the value are holes. Undefined if there is no recipe to follow.
 */
function followRecipe(
  reader: LoopReader,
  value: Value,
  host: string,
  name: string,
): Raw | undefined {
  const { engine, scopes } = reader;
  const recipe = value.kind === 'unknown' || !engine.isOldCore ? recipeOf(value) : undefined;
  if (recipe === undefined) return undefined;
  const { step } = recipe;
  if (recipe.kind === 'fact') {
    const node = hasFlag(step, 'no_log') ? asUnlogged(recipe.node) : recipe.node;
    return engine.convert(node, [name], pinResults(engine, scopes.open({ step, host })));
  }
  return readItems(reader, step, host)
    .passes.find(({ index, doubt }) => index === recipe.index && doubt === undefined)
    ?.locals.get(name);
}

function toUnknown(value: Value): Unknown {
  const cause = value.kind === 'unknown' ? value.cause : undefined;
  if (cause === 'result') return unknownFor(cause, 'it is the result of a task');
  if (cause === 'limit')
    return unknownFor(
      cause,
      'it exceeds the limits on the work of templates, or on the reads of `hostvars`',
    );
  return unknownFor('run-time', 'only a run decides its value');
}
