/**
 * Lets `diff` compare values and conditions that only a run decides. Each gets a *trace*: a nested list of all the
 * inputs that it depends on. As long as the trace is the same in two revisions, so is the value.
 *
 *     - command: "cat {{ path }}"
 *       register: version
 *
 * The value of `version` is unknown, and is a *hole* in any text that uses it. Its trace has the command and the value
 * of `path`, so an edit of either shows that the text may change.
 *
 * This file creates the `Tracer`, and traces written values and conditions. `trace-writers.ts` traces tasks and
 * variables. Two kinds of input are used here: `decisive(label, text)`, of which only the text is compared, and
 * `anything`, which says that a value may depend on more than its trace shows.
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

/**
 * Gives the cached trace of a task on a host (a *viewpoint*), which all its readers share. `fact` picks one variable of
 * a `set_fact`. Undefined for a task that may read what the reader sets.
 */
export type SharedTraces = (viewpoint: Viewpoint, fact: string | undefined) => Inputs | undefined;

/**
 * `engine` evaluates Jinja. Its `isCompared` is true if two revisions are compared, and only then are whole traces
 * needed. `open` gives the variables of a task on a host.
 */
export function createTracer(
  engine: Engine,
  open: Tracer['open'],
  findShared: SharedTraces,
): Tracer {
  const tracesOfTasks = new Map<Step, Map<string, Inputs>>();
  // How many traces are being computed inside each other. `atDepth` sets the count for the duration of one action.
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
        : atDepth(depth + 1, () => traceWritten(engine, scope, name, node)),
    traceName: (scope, name) =>
      tracer.traceValue(scope, name, templateAt(nowhere, `{{ ${name} }}`)),
    // A condition that cannot be evaluated is traced like a value, and may depend on anything.
    decide: (scope, condition) =>
      decideWhen(engine, scope, condition) ?? [[tracer.traceValue(scope, '', condition), anything]],
    decideAt(viewpoint, condition) {
      const { step } = viewpoint;
      const decideHere = (): boolean | Inputs => tracer.decide(open(viewpoint), condition);
      // Only the condition of an include with a loop is judged at a step that is no task.
      if (step.task || !engine.isCompared) return decideHere();
      // `host` equals `viewpoint.host`. Hosts share a result if they give the same answers to `ask`, so asking for the
      // name keeps the result from being shared.
      const host = step.run.interpreter.sharing.ask(String, viewpoint.host);
      // The depth starts again at 0, so the cached result does not depend on the depth of the first caller.
      return traceOnce(decidedLoops(engine)(step), `${host} ${condition.start}`, () =>
        atDepth(0, decideHere),
      );
    },
    traceTask: (viewpoint, fact) =>
      findShared(viewpoint, fact) ??
      traceOnce(
        memo(tracesOfTasks, viewpoint.step, () => new Map<string, Inputs>()),
        `${viewpoint.host}\n${fact ?? ''}`,
        () => (depth >= maxDepth ? [anything] : traceTask(tracer, viewpoint, fact)),
      ),
    readUndecided(viewpoint, name, value) {
      const partlyKnown = followRecipe({ engine, scopes: tracer }, value, viewpoint.host, name);
      if (partlyKnown !== undefined) return partlyKnown;
      // Otherwise the whole value is a hole. Its inputs are the trace of the variable, and the values that it may have.
      const options = optionsOf(value).map((option) =>
        decisive(name, option && !containsTemplate(option) ? keyOfValue(option) : ''),
      );
      const trace = once(() =>
        engine.isCompared ? atDepth(depth + 1, () => traceVariable(tracer, viewpoint, name)) : [],
      );
      // The callback runs when an expression reads the value. It records the inputs, and ends that expression as
      // unknown.
      return deferred(() => {
        engine.note([trace(), options]);
        return stopAt(toUnknown(value));
      });
    },
  };
  return tracer;
}

/**
 * Caches the conditions of includes with a loop, by host and condition. Every task in the included file has these
 * conditions, so they would otherwise be decided again for each.
 */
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

/** The trace of a written value: its text, and all that its templates read. */
function traceWritten(engine: Engine, scope: TemplateScope, name: string, node: Node): Inputs {
  engine.effort.traces++;
  if (isSensitive(node) || !containsTemplate(node)) return [decisive(name, keyOfValue(node))];
  if (node.kind !== 'string') {
    const keys =
      node.kind === 'map' ? node.entries.map(({ key, keyType }) => [key, keyType]) : 'list';
    return [
      decisive(name, JSON.stringify(keys)),
      ...listParts(node).map((part) => traceWritten(engine, scope, name, part)),
    ];
  }
  // Within `leniently`, a variable that nothing sets is a hole, and no error.
  const result = engine.leniently(() => engine.renderText(scope, node.value));
  // A result with a `kind` is a failure. Any other is a list of segments: known texts and values, and holes.
  if ('kind' in result) return [decisive(name, node.value), anything];
  // A template that is one expression keeps the type of its result.
  const [only, second] = result;
  const isOtherType =
    only?.kind === 'value' && second === undefined && typeof only.value !== 'string';
  const text = isOtherType ? undefined : knownText(result);
  // A `formula` is compared in place of the other inputs of its list. So a known result compares like a written text,
  // whichever variables have led to it.
  return text === undefined
    ? inputsOf(result)
    : [inputsOf(result), formula('', [decisive(name, keyOfValue({ ...node, value: text }))])];
}

/**
 * Whether a condition holds. Undefined if it cannot be evaluated. If only a run decides it, the result has a trace for
 * each undecided operand of `and`. For `enabled and result.changed` with a true `enabled`:
 * 1. `decideCondition` asks for `not (enabled and result.changed)`. That is unknown, and gives `wholeTrace`.
 * 2. It asks for `not enabled`, which is false, and for `not result.changed`, which gives a trace. It has no answer.
 * 3. The last step goes through these two `negations` again, drops the false one, and returns the trace of the other.
 */
function decideWhen(
  engine: Engine,
  scope: TemplateScope,
  condition: Node,
): boolean | Inputs | undefined {
  /** The trace of the whole condition, which is tested first. */
  let wholeTrace: Inputs | undefined;
  // `decideCondition` asks for negations, since these are always booleans. This maps `x` to the answer for `not x`.
  const negations = new Map<Expression['node'], ReturnType<typeof evaluateOrTrace>>();
  const holds = decideCondition(condition, (expression) => {
    const { node } = expression;
    const result = evaluateOrTrace(engine, scope, expression);
    if (node.type === 'unary') negations.set(node.operand, result);
    if (typeof result !== 'object') return result;
    // The result is a trace, so only a run decides this part.
    wholeTrace ??= result;
    return undefined;
  });
  const parsed = parseWhen(condition);
  // The condition is decided, or it cannot be evaluated at all, and then `holds` is undefined.
  if (holds !== undefined || wholeTrace === undefined || parsed === undefined) return holds;
  if (!engine.isCompared || isTemplate(condition)) return [wholeTrace];
  // Only a run decides the condition. Each operand of `and` gets its own trace, so that their order does not count.
  const traceOfWhole = wholeTrace;
  return listOperands(parsed.node, 'and').flatMap((operand) => {
    const negation = memo(negations, operand, () =>
      evaluateOrTrace(engine, scope, negationOf(parsed, operand)),
    );
    // If its negation is false, the operand holds.
    if (negation === false) return [];
    // An operand without a trace of its own counts as the whole condition.
    return [typeof negation === 'object' ? negation : [traceOfWhole, decisive('', parsed.text)]];
  });
}

/** Gives the boolean result of an expression, or its trace if that is not certain, or undefined if it fails. */
function evaluateOrTrace(
  engine: Engine,
  scope: TemplateScope,
  expression: Expression,
): boolean | Inputs | undefined {
  const { result, notes } = engine.observe(() =>
    engine.leniently(() => engine.capture(scope, expression)),
  );
  // Only a failure has a `kind`.
  if ('kind' in result) return undefined;
  if (result.unknown) return result.inputs;
  const { value, inputs } = result;
  // A note says why a real run may get another result, such as another order of the hosts in a group.
  const mayDiffer = [...notes.values()].some((note) => mayChangeOutcome(note, expression.node));
  if (typeof value === 'boolean' && !mayDiffer) return value;
  return [
    inputs,
    decisive('', expression.text),
    typeof value === 'boolean' ? decisive('', String(value)) : anything,
  ];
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
  // A value with several known options can have a recipe too. It is not followed for an ansible-core before 2.19.
  const recipe = value.kind === 'unknown' || !engine.isOldCore ? recipeOf(value) : undefined;
  if (recipe === undefined) return undefined;
  const { step } = recipe;
  // A `set_fact` is evaluated once, so `pinResults` marks the results that would differ if it were evaluated again.
  if (recipe.kind === 'fact') {
    const node = hasFlag(step, 'no_log') ? asUnlogged(recipe.node) : recipe.node;
    return engine.convert(node, [name], pinResults(engine, scopes.open({ step, host })));
  }
  // The value is an item of the loop of an include. It is taken from that iteration, provided that it certainly
  // happens.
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
