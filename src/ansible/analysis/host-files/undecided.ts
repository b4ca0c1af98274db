/**
 * What a value depends on that only a run decides: the values that it may have, and the tasks that may
 * set it, with all that these read. As long as these stay the same, so does the value.
 */
import { memo } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { findEntry, type Node } from '../../../formats/yaml/node.js';
import { stopAt, type Raw, type Unknown } from '../../../inventory/expr/expressions.js';
import { inputsOf } from '../../../inventory/expr/template-files.js';
import { decisive } from '../../playbooks/describe-read.js';
import { itemsOf } from '../../playbooks/fields.js';
import { keyOfValue } from '../../playbooks/nodes.js';
import { findLoop } from '../../playbooks/tasks.js';
import { optionsOf, type Value } from '../../playbooks/value.js';
import { listWritesOf } from '../../plays/hostvars.js';
import { askView } from '../../plays/magic.js';
import { listLayers } from '../../plays/read.js';
import { recipeOf, type Recipe } from '../../plays/recipes.js';
import { visitChanges } from '../../plays/state.js';
import type { Step, Viewpoint, Write } from '../../plays/trace.js';
import type { Stack } from '../../plays/written-layers.js';
import { deferred, listTemplates, unknownFor } from '../../templates/convert-value.js';
import { decideCondition, dependsOnTypes } from '../../templates/decide-condition.js';
import { isOldCoreNote } from '../../templates/notes.js';
import type { TemplateScope } from '../../templates/scopes.js';
import type { Engine } from './engine.js';
import type { Input, Inputs, Segment } from './model.js';
import { readItems, type LoopReader } from './read-items.js';

export interface Tracer {
  /** A value that the interpreter does not know whole. Without a recipe, it is one hole. */
  readonly readUndecided: (viewpoint: Viewpoint, name: string, value: Value) => Raw;
  /** A value as it is written, and all that its templates read. */
  readonly traceValue: (scope: TemplateScope, name: string, node: Node) => Inputs;
  /** The same for a task, with its conditions. Its name does not count. */
  readonly traceTask: (viewpoint: Viewpoint) => Inputs;
  /** True or false, or else what the condition depends on. */
  readonly decide: (scope: TemplateScope, condition: Node) => boolean | Inputs;
}

/** Each task behind a value takes two levels. Of deeper ones, only the text counts. */
const maxDepth = 12;

export function createTracer(
  engine: Engine,
  open: (viewpoint: Viewpoint) => TemplateScope,
): Tracer {
  const traced = new Map<Step, Map<string, Inputs>>();
  let depth = 0;
  // The interpreter of plays may break off a computation, and start it again.
  const descend = <T>(action: () => T): T => {
    depth++;
    try {
      return action();
    } catch (error) {
      traced.clear();
      throw error;
    } finally {
      depth--;
    }
  };
  const tracer: Tracer = {
    traceValue(scope, name, node) {
      const templates = depth >= maxDepth || isSensitive(node) ? [] : listTemplates(node, []);
      const read = descend(() =>
        templates.map((one) => inputsOf(render(engine, scope, one.node.value) ?? [])),
      );
      return [decisive(name, keyOfValue(node)), read];
    },
    decide: (scope, condition) =>
      decide(engine, scope, condition) ?? tracer.traceValue(scope, '', condition),
    traceTask(viewpoint) {
      const byHost = memo(traced, viewpoint.step, () => new Map<string, Inputs>());
      const earlier = byHost.get(viewpoint.host);
      if (earlier !== undefined) return earlier;
      // A task in a loop may read what it has set itself.
      const inputs: (Input | Inputs)[] = [];
      byHost.set(viewpoint.host, inputs);
      inputs.push(traceTask(tracer, open(viewpoint), viewpoint.step, depth < maxDepth));
      return inputs;
    },
    readUndecided(viewpoint, name, value) {
      const recipe = value.kind === 'unknown' || !engine.isOldCore ? recipeOf(value) : undefined;
      const followed =
        recipe &&
        followRecipe({ engine, scopes: { ...tracer, open } }, recipe, viewpoint.host, name);
      if (followed !== undefined) return followed;
      const options = optionsOf(value).map((one) => decisive(name, one ? keyOfValue(one) : ''));
      let inputs: Inputs | undefined;
      return deferred(() => {
        inputs ??= engine.isCompared
          ? descend(() => traceVariable(tracer, open, viewpoint, name))
          : [];
        engine.note([inputs, options]);
        return stopAt(toUnknown(value));
      });
    },
  };
  return tracer;
}

function render(
  engine: Engine,
  scope: TemplateScope,
  text: string,
): readonly Segment[] | undefined {
  const result = engine.leniently(() => engine.render(scope, { name: '', text }, 'argument'));
  return 'kind' in result ? undefined : result;
}

/** Undefined if the condition cannot be evaluated. */
function decide(
  engine: Engine,
  scope: TemplateScope,
  condition: Node,
): boolean | Inputs | undefined {
  let inputs: Inputs | undefined;
  const holds = decideCondition(condition, (expression) => {
    const { result, notes } = engine.observe(() =>
      engine.leniently(() => engine.capture(scope, expression)),
    );
    if ('kind' in result) return undefined;
    inputs ??= [decisive('', expression.text), result.inputs];
    const mayDiffer = [...notes.values()].some(isOldCoreNote) && dependsOnTypes(expression.node);
    if (result.unknown || typeof result.value !== 'boolean') return undefined;
    if (mayDiffer) inputs = [inputs, decisive('', String(result.value))];
    return mayDiffer ? undefined : result.value;
  });
  return holds ?? inputs;
}

function followRecipe(
  reader: LoopReader,
  recipe: Recipe,
  host: string,
  name: string,
): Raw | undefined {
  const { step } = recipe;
  if (recipe.kind === 'fact')
    return reader.engine.convert(recipe.node, [name], reader.scopes.open({ step, host }));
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

function traceTask(tracer: Tracer, scope: TemplateScope, step: Step, isFollowed: boolean): Inputs {
  const {
    node,
    scope: { conditions },
  } = step;
  const entries = node.kind === 'map' ? node.entries : [];
  const own = entries.filter(({ key }) => !/^(?:name|tags|when|vars)$/.test(key));
  const all = [...conditions.flatMap(({ when = [] }) => when), ...itemsOf(nodeAt(node, 'when'))];
  return [
    ...own.map(({ key, value }) => [decisive('', key), tracer.traceValue(scope, '', value)]),
    ...all.flatMap((condition) => {
      const verdict = isFollowed
        ? tracer.decide(scope, condition)
        : [decisive('', keyOfValue(condition))];
      return verdict === true ? [] : [verdict || decisive('', 'skipped')];
    }),
  ];
}

function traceVariable(
  tracer: Tracer,
  open: (viewpoint: Viewpoint) => TemplateScope,
  viewpoint: Viewpoint,
  name: string,
): Inputs {
  const { step, host } = viewpoint;
  const { below, above } = listLayers(step, host, [name]).possible;
  const layers = [...below, ...askView(viewpoint, (view) => view.listLayers(name)), ...above];
  const winner = layers.findLastIndex(
    ({ condition, hidesLower }) => condition === undefined || hidesLower,
  );
  const nodes = layers
    .slice(Math.max(winner, 0))
    .flatMap(({ kind, vars }) => (kind === 'set_fact' ? [] : (findEntry(vars, name)?.value ?? [])));
  const loops: Step[] = [];
  for (let outer = step.parent; outer !== undefined; outer = outer.parent)
    if (outer.task !== undefined && findLoop(outer.task) !== undefined) loops.push(outer);
  return [
    ...nodes.map((node) => tracer.traceValue(open(viewpoint), name, node)),
    ...[...listWrites(viewpoint, name).map((write) => write.step), ...loops].map((one) =>
      tracer.traceTask({ step: one, host }),
    ),
  ];
}

/** The tasks that may have set a variable, the latest first, back to one that certainly has. */
function listWrites(
  viewpoint: Viewpoint,
  name: string,
): readonly { readonly step: Step; readonly isCertain: boolean }[] {
  const { facts } = viewpoint.step.run.state;
  const writes: { step: Step; isCertain: boolean }[] = [];
  for (const write of listWritesOf(viewpoint.step, name).toReversed()) {
    visitChanges([write], viewpoint, (change, isCertain) => {
      const sets =
        typeof change !== 'function' || (change as Stack)([name]).some(({ isUnread }) => !isUnread);
      if (sets) writes.push({ step: write.step, isCertain });
      return sets;
    });
    if (writes.at(-1)?.isCertain === true && facts.namesOf(write as Write<never>)) break;
  }
  return writes;
}
