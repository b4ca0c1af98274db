/**
 * Explains the result of the templates in a value: what they read, and where that comes from, to any depth.
 * Loads late: only templates need it.
 */
import { listReads, type Read } from '../templates/reads.js';
import {
  type Contribution,
  type Leaf,
  explainLeaves,
  spelledKeys,
} from '../../ansible/layers/fold.js';
import { type EvaluatedValue, evaluateValue } from '../templates/evaluate-value.js';
import type { Evaluator } from '../templates/evaluator.js';
import { type Node, findEntry } from '../../formats/yaml/node.js';
import { type Path, containsTemplate } from '../templates/convert-value.js';
import type { PlayPlace } from '../answer-model/model.js';
import type { Subject } from './ask-variable.js';
import type { TemplateScope } from '../templates/scopes.js';
import { createPlaceFinder } from './look.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { listDistinct } from '../answer-model/agree.js';
import { listHaving, withTasks, type Task } from '../traces/with-tasks.js';
import { memo, once } from '../../base/data/memo.js';
import { openNamedPlays } from '../traces/named-plays.js';
import { safeName } from '../../inventory/model/safe-name.js';

export interface ExplainedResult extends EvaluatedValue {
  /** Undefined if they were not asked for, or are explained elsewhere in the same tree. */
  readonly reads?: readonly ExplainedRead[] | undefined;
}

export interface ExplainedRead {
  readonly read: Read;
  /** Set if the variable is read through `hostvars`. */
  readonly host: string | undefined;
  readonly origins: readonly Pick<Contribution, 'layer' | 'span'>[];
  /** Set if the value contains templates. */
  readonly result: ExplainedResult | undefined;
}

/** Ansible cannot follow a longer chain of templates. */
const maxDepth = 200;

/** The text of a sensitive value is secret, and so is whether it is a template. */
function hasPublicTemplate(node: Node | undefined): node is Node {
  return node !== undefined && !isSensitive(node) && containsTemplate(node);
}

/** The result of a leaf in one play, or with the values of the inventory. */
export interface TaskResult extends ExplainedResult {
  readonly place: PlayPlace | undefined;
}

/** The results of the leaves that contain templates, one for each that plays get. `withReads` adds what they read. */
export function explainTemplates(
  { inventory, shown, play }: Subject,
  leaves: readonly Leaf[],
  withReads: boolean,
): Promise<ReadonlyMap<Leaf, readonly TaskResult[]>> {
  const placeOf = once(() => createPlaceFinder(openNamedPlays(inventory, shown, play)));
  return withTasks(inventory, shown, { ...play, readsFew: withReads }, (listTasks) =>
    explainResults(
      shown.hosts.flatMap(listTasks),
      leaves,
      withReads,
      (task) => task.play && placeOf()(task.play, task.scope.host),
    ),
  );
}

function explainResults(
  tasks: readonly Task[],
  leaves: readonly Leaf[],
  withReads: boolean,
  placeOf: (task: Task) => PlayPlace | undefined,
): ReadonlyMap<Leaf, readonly TaskResult[]> {
  const results = new Map<Leaf, readonly TaskResult[]>();
  // What a value reads is listed once, so that the output does not grow with the number of routes to it.
  const explained = new Map<TemplateScope, Set<Node>>();
  const explain = (
    evaluator: Evaluator,
    value: { readonly scope: TemplateScope; readonly node: Node; readonly path: Path },
    depth: number,
  ): ExplainedResult => {
    const result = evaluateValue(evaluator, value.scope, value);
    const seen = memo(explained, value.scope, () => new Set<Node>());
    if (!withReads || depth > maxDepth || (depth > 0 && seen.has(value.node)))
      return { ...result, reads: undefined };
    seen.add(value.node);
    const reads = listReads(evaluator, value.scope, value).map((read) => ({
      read,
      host: read.scope === value.scope ? undefined : read.scope.host,
      origins: read.kind === 'variable' ? findOrigins(read) : [],
      result:
        read.kind === 'variable' && hasPublicTemplate(read.node)
          ? explain(evaluator, read, depth + 1)
          : undefined,
    }));
    return { ...result, reads };
  };
  for (const leaf of leaves) {
    const { value: node, keys: path } = leaf;
    if (!hasPublicTemplate(node)) continue;
    const distinct = listDistinct(
      listHaving(tasks, path).map((task) => ({
        result: evaluateValue(task.evaluator, task.scope, { node, path }),
        task,
      })),
    );
    results.set(
      leaf,
      distinct.map(({ task }) => ({
        ...explain(task.evaluator, { scope: task.scope, node, path }, 0),
        place: placeOf(task),
      })),
    );
  }
  return results;
}

/** A map has one origin for each layer that contributes to it. */
function findOrigins({ scope, path }: Read): ExplainedRead['origins'] {
  const index = path.findIndex((key) => typeof key === 'number');
  const [name = '', ...below] = (index < 0 ? path : path.slice(0, index)).map(String);
  const layers = scope.variables.listLayers?.(name) ?? [];
  const isSpelled = layers.some(({ vars }) => findEntry(vars, name) !== undefined);
  const key = isSpelled ? name : spelledKeys(layers, []).find((own) => safeName(own) === name);
  const keys = [key ?? name, ...below];
  const winners = explainLeaves(layers, keys).flatMap((leaf) => leaf.winners);
  return [...new Map(winners.map((winner) => [winner.layer, winner])).values()].map(
    ({ layer, span }) => ({ layer, span: keys.reduce(childAt, layer.vars) ?? span }),
  );
}

function childAt(node: Node | undefined, key: string): Node | undefined {
  return node?.kind === 'map' ? findEntry(node, key)?.value : undefined;
}
