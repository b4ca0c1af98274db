/**
 * Explains the result of the templates in a variable: what they read, and where that is set, to any depth.
 *
 *     url: "https://{{ server }}"    gives `https://web.example.org`, and reads
 *       server: "web.{{ domain }}"     from `group_vars/web`, which reads
 *         domain: example.org            from `group_vars/all`
 *
 * This file is imported only when a value has templates.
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
import { type Path, hasPublicTemplate } from '../templates/convert-value.js';
import type { PlayPlace } from '../answer-model/model.js';
import type { Subject } from './ask-variable.js';
import type { TemplateScope } from '../templates/scopes.js';
import { createPlaceFinder } from './look.js';
import { listDistinct } from '../answer-model/agree.js';
import { withTasks, evaluateInEach } from '../traces/with-tasks.js';
import { memo, once } from '../../base/data/memo.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { openPlaysOf } from '../traces/named-plays.js';
import { lastOfEach } from '../../base/data/distinct.js';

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

/** The result of a value in one play. `place` is undefined if only the variables of the inventory were used. */
export interface TaskResult extends ExplainedResult {
  readonly place: PlayPlace | undefined;
}

/**
 * Gives the distinct results of each *leaf*, a single value inside a variable, that has templates. `subject` has the
 * hosts and playbooks in question, and `withReads` adds what the templates read.
 */
export function explainTemplates(
  subject: Subject,
  leaves: readonly Leaf[],
  withReads: boolean,
): Promise<ReadonlyMap<Leaf, readonly TaskResult[]>> {
  const getPlaceFinder = once(() => createPlaceFinder(openPlaysOf(subject)));
  // A "task" here is a place at which templates are evaluated: one host, in a play or before any play. `withTasks`
  // repeats the callback whenever it has decrypted something that the callback needs.
  return withTasks(subject, { readsFew: withReads }, (listTasks) => {
    const tasks = subject.shown.hosts.flatMap(listTasks);
    const explain = createExplainer(withReads);
    const results = new Map<Leaf, readonly TaskResult[]>();
    for (const leaf of leaves) {
      const { value: node, keys: path } = leaf;
      // The templates in a secret are not explained.
      if (!hasPublicTemplate(node)) continue;
      const distinct = listDistinct(evaluateInEach(tasks, { node, path }));
      results.set(
        leaf,
        distinct.map(({ task: { evaluator, scope, play } }) => ({
          ...explain(evaluator, { scope, node, path }, 0),
          place: play && getPlaceFinder()(play, scope.host),
        })),
      );
    }
    return results;
  });
}

/** `depth` counts the templates through which the value is read. */
type Explainer = (
  evaluator: Evaluator,
  value: { readonly scope: TemplateScope; readonly node: Node; readonly path: Path },
  depth: number,
) => ExplainedResult;

function createExplainer(withReads: boolean): Explainer {
  // What a value reads is listed once, so that the output does not grow with the number of routes to it.
  const explained = new Map<TemplateScope, Set<Node>>();
  const explain: Explainer = (evaluator, value, depth) => {
    const result = evaluateValue(evaluator, value.scope, value);
    const seen = memo(explained, value.scope, () => new Set<Node>());
    const isExplainedElsewhere = depth > 0 && seen.has(value.node);
    if (!withReads || depth > maxDepth || isExplainedElsewhere) return result;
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
  return explain;
}

/**
 * Finds the *layers*, maps of variables such as a file of `group_vars`, that set the value which a template reads. A
 * map has one origin for each layer that contributes to it.
 */
function findOrigins({ scope, path }: Read): ExplainedRead['origins'] {
  // A list is set as a whole, so the path ends before its first index.
  const index = path.findIndex((key) => typeof key === 'number');
  const [name = '', ...below] = (index < 0 ? path : path.slice(0, index)).map(String);
  const layers = scope.variables.listLayers?.(name) ?? [];
  // A typed inventory may write `http-port` for the `http_port` of Ansible, and its layers have that spelling.
  const hasAnsibleSpelling = layers.some(({ vars }) => findEntry(vars, name) !== undefined);
  const key = hasAnsibleSpelling
    ? name
    : spelledKeys(layers, []).find((spelling) => safeName(spelling) === name);
  const keys = [key ?? name, ...below];
  const winners = explainLeaves(layers, keys).flatMap((leaf) => leaf.winners);
  return lastOfEach(winners, ({ layer }) => layer).map(({ layer, span }) => ({
    layer,
    span: nodeAt(layer.vars, ...keys) ?? span,
  }));
}
