/**
 * What a value depends on that only a run decides: the values that it may have, and the tasks that may
 * set it, with all that these read. As long as these stay the same, so does the value.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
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
import { keyOfValue } from '../playbooks/nodes.js';
import { optionsOf, type Value } from '../playbooks/value.js';
import { hasFlag } from '../plays/conditions.js';
import { recipeOf, type Recipe } from '../plays/recipes.js';
import type { Step, Viewpoint } from '../plays/trace.js';
import { deferred, unknownFor, containsTemplate, isTemplate } from '../templates/convert-value.js';
import { decideCondition, dependsOnTypes, parseWhen } from '../templates/decide-condition.js';
import { isOldCoreNote } from '../templates/notes.js';
import { dependsOnGroupOrder, findUnorderedGroup } from '../templates/result-order.js';
import { asUnlogged } from '../templates/origin.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Engine } from './engine.js';
import { knownText, type Inputs } from './model.js';
import { pinResults } from './pinned-results.js';
import { readItems, type LoopReader } from './read-items.js';
import { traceTask, traceVariable, type Tools, type Tracer } from './trace-writers.js';

/** Each task behind a value takes two levels. Deeper ones may read anything. */
const maxDepth = 12;

/** Gives the trace of a task that all its readers share. Undefined for a task that may read what the reader sets. */
export type SharedTraces = (viewpoint: Viewpoint, fact: string | undefined) => Inputs | undefined;

/** Every task in an included file has the conditions of the include, so those with a loop are decided once for each host. */
const decidedLoops = oncePerObject((_engine: Engine) =>
  oncePerObject((_step: Step) => new Map<string, boolean | Inputs>()),
);

interface Depth {
  /** Without a number, the depth stays as it is. */
  readonly atDepth: <T>(depth: number | undefined, action: () => T) => T;
  readonly descend: <T>(action: () => T) => T;
  readonly isTooDeep: () => boolean;
}

function createDepth(): Depth {
  let depth = 0;
  const atDepth: Depth['atDepth'] = (own, action) => {
    const outer = depth;
    depth = own ?? outer;
    try {
      return action();
    } finally {
      depth = outer;
    }
  };
  return {
    atDepth,
    descend: (action) => atDepth(depth + 1, action),
    isTooDeep: () => depth >= maxDepth,
  };
}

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
  open: Tools['open'],
  findShared: SharedTraces,
): Tracer {
  const traced = new Map<Step, Map<string, Inputs>>();

  const { atDepth, descend, isTooDeep } = createDepth();
  const tracer: Tracer = {
    traceValue: (scope, name, node) =>
      isTooDeep()
        ? [decisive(name, keyOfValue(node)), anything]
        : descend(() => traceValue(engine, scope, name, node)),
    decide: (scope, condition) =>
      decide(engine, scope, condition) ?? [[tracer.traceValue(scope, '', condition), anything]],
    decideAt(viewpoint, condition) {
      const own = (): boolean | Inputs => tracer.decide(open(viewpoint), condition);
      // Only the condition of an include with a loop is judged at the start of a file or role.
      if (viewpoint.step.task || !engine.isCompared) return own();
      const host = viewpoint.step.run.interpreter.sharing.ask(String, viewpoint.host);
      return traceOnce(decidedLoops(engine)(viewpoint.step), `${host} ${condition.start}`, () =>
        atDepth(0, own),
      );
    },
    traceTask: (viewpoint, fact) =>
      findShared(viewpoint, fact) ??
      traceOnce(
        memo(traced, viewpoint.step, () => new Map<string, Inputs>()),
        `${viewpoint.host}\n${fact ?? ''}`,
        () => (isTooDeep() ? [anything] : traceTask({ ...tracer, open }, viewpoint, fact)),
      ),
    readUndecided(viewpoint, name, value) {
      const recipe = value.kind === 'unknown' || !engine.isOldCore ? recipeOf(value) : undefined;
      const followed =
        recipe &&
        followRecipe({ engine, scopes: { ...tracer, open } }, recipe, viewpoint.host, name);
      if (followed !== undefined) return followed;
      const options = optionsOf(value).map((one) =>
        decisive(name, one && !containsTemplate(one) ? keyOfValue(one) : ''),
      );
      let inputs: Inputs | undefined;
      return deferred(() => {
        inputs ??= engine.isCompared
          ? descend(() => traceVariable({ ...tracer, open }, viewpoint, name))
          : [];
        engine.note([inputs, options]);
        return stopAt(toUnknown(value));
      });
    },
  };
  return tracer;
}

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
  const result = engine.leniently(() =>
    engine.render(scope, { name: '', text: node.value }, 'argument'),
  );
  if ('kind' in result) return [decisive(name, node.value), anything];
  const text = result.every(
    (one) => one.kind !== 'value' || typeof one.value === 'string' || result.length > 1,
  )
    ? knownText(result)
    : undefined;
  // A text is the same whether it is written or computed.
  return text === undefined
    ? inputsOf(result)
    : [inputsOf(result), formula('', [decisive(name, keyOfValue({ ...node, value: text }))])];
}

/** Undefined if the condition cannot be evaluated. */
function decide(
  engine: Engine,
  scope: TemplateScope,
  condition: Node,
): boolean | Inputs | undefined {
  const test = (expression: Expression): boolean | Inputs | undefined => {
    const { result, notes } = engine.observe(() =>
      engine.leniently(() => engine.capture(scope, expression)),
    );
    if ('kind' in result) return undefined;
    if (result.unknown) return result.inputs;
    const { value, inputs } = result;
    const mayDiffer = [...notes.values()].some((note) => {
      const group = findUnorderedGroup(note);
      if (group !== undefined) return dependsOnGroupOrder(expression.node, group);
      return isOldCoreNote(note) && dependsOnTypes(expression.node);
    });
    if (typeof value === 'boolean' && !mayDiffer) return value;
    return [
      inputs,
      decisive('', expression.text),
      typeof value === 'boolean' ? decisive('', String(value)) : anything,
    ];
  };
  let whole: Inputs | undefined;
  // `decideCondition` asks for the negation of each part, which is always a boolean.
  const negations = new Map<Expression['node'], ReturnType<typeof test>>();
  const holds = decideCondition(condition, (expression) => {
    const { node } = expression;
    const result = test(expression);
    if (node.type === 'unary') negations.set(node.operand, result);
    if (typeof result !== 'object') return result;
    whole ??= result;
    return undefined;
  });
  const parsed = parseWhen(condition);
  if (holds !== undefined || whole === undefined || parsed === undefined) return holds;
  if (!engine.isCompared || isTemplate(condition)) return [whole];
  const inputs = whole;
  return listOperands(parsed.node, 'and').flatMap((operand) => {
    const node = {
      start: operand.start,
      end: operand.end,
      type: 'unary',
      operator: 'not',
      operand,
    } as const;
    const result = memo(negations, operand, () => test({ ...parsed, node }));
    return result === false
      ? []
      : [typeof result === 'object' ? result : [inputs, decisive('', parsed.text)]];
  });
}

function followRecipe(
  reader: LoopReader,
  recipe: Recipe,
  host: string,
  name: string,
): Raw | undefined {
  const { step } = recipe;
  if (recipe.kind === 'fact')
    return reader.engine.convert(
      hasFlag(step, 'no_log') ? asUnlogged(recipe.node) : recipe.node,
      [name],
      pinResults(reader.engine, reader.scopes.open({ step, host })),
    );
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
