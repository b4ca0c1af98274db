/**
 * Evaluates the templates in the variables of a few hosts, so that `explain --against` can compare their results:
 * `url: "http://{{ inventory_hostname }}"` is written once, but differs between two hosts.
 *
 * Templates see the values of the inventory. If the user names playbooks, they are evaluated at the start of each play
 * of the host instead, and a result is unknown if these plays disagree.
 * This module is loaded only once a template needs it.
 */
import { listDistinct } from '../answer-model/agree.js';
import type { Subject } from './ask-variable.js';
import { withTasks, type Task as EvaluationContext, evaluateInEach } from '../traces/with-tasks.js';
import { type Path, hasPublicTemplate } from '../templates/convert-value.js';
import { evaluateValue, unknownAt, type EvaluatedValue } from '../templates/evaluate-value.js';
import { listReads, type Read } from '../templates/reads.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Evaluation, Obstacle } from '../templates/template-inventory.js';
import { memo } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { addIfNew, pushAll } from '../../base/data/arrays.js';

/** Each function takes the value at a path in the variables of the host. */
export interface HostTemplates {
  /** The result as a whole, for comparing it. */
  readonly evaluate: (node: Node, path: Path) => Evaluation;
  /** The result with its unknown and secret parts marked, for showing it. */
  readonly describe: (node: Node, path: Path) => EvaluatedValue;
  /** What the templates read, at any depth. */
  readonly listReads: (node: Node, path: Path) => readonly Read[];
}

/** `subject` has the inventory and the named playbooks. `written` has the unevaluated variables of each host. */
export function openHostTemplates(
  subject: Subject,
  written: ReadonlyMap<ResolvedHost, ReadonlyMap<string, Node>>,
): Promise<ReadonlyMap<ResolvedHost, HostTemplates>> {
  return withTasks(subject, { skipsNotes: true }, (listContexts) => {
    const opened = new Map<ResolvedHost, HostTemplates>();
    for (const [host, variables] of written) {
      const templates = toTemplates(listContexts(host));
      // `withTasks` decrypts only the secrets that this callback reads, so each variable is evaluated once here.
      for (const [name, node] of variables) templates.describe(node, [name]);
      opened.set(host, templates);
    }
    return opened;
  });
}

const disagreement: Obstacle = { kind: 'run-time', message: 'the plays disagree about it' };

const disputed: Evaluation = {
  kind: 'unknown',
  obstacle: disagreement,
  isSecret: false,
  readsHidden: false,
  hasPassword: false,
  notes: [],
};

/** `contexts` has the variables of one host at the start of each of its plays, or else those of the inventory. */
function toTemplates(contexts: readonly EvaluationContext[]): HostTemplates {
  /** A context whose result stands for those of all. Undefined if they get different results. */
  const chooseContext = (node: Node, path: Path): EvaluationContext | undefined => {
    if (contexts.length === 1) return contexts[0];
    // `listDistinct` keeps one play for each resulting value. A play in which the template meets an undefined variable
    // does not count as long as another play can evaluate it.
    const distinct = listDistinct(evaluateInEach(contexts, { node, path }));
    return distinct.length === 1 ? distinct[0]?.task : undefined;
  };
  return {
    evaluate(node, path) {
      const context = chooseContext(node, path);
      return context ? context.evaluator.evaluate(context.scope, node, path) : disputed;
    },
    describe(node, path) {
      const context = chooseContext(node, path);
      return context
        ? evaluateValue(context.evaluator, context.scope, { node, path })
        : { value: unknownAt(node, disagreement.message), obstacles: [disagreement], notes: [] };
    },
    listReads(node, path) {
      const context = chooseContext(node, path);
      return context ? listAllReads(context, node, path) : [];
    },
  };
}

/** What a value reads, and what the templates of those variables read in turn. Secrets are not followed. */
function listAllReads(
  { evaluator, scope }: EvaluationContext,
  node: Node,
  path: Path,
): readonly Read[] {
  const reads = [...listReads(evaluator, scope, { node, path })];
  const followed = new Map<TemplateScope, Set<Node>>();
  // Iterating over an array includes the items that are added meanwhile.
  for (const read of reads) {
    if (read.kind !== 'variable' || !hasPublicTemplate(read.node)) continue;
    const nodes = memo(followed, read.scope, () => new Set<Node>());
    if (addIfNew(nodes, read.node)) pushAll(reads, listReads(evaluator, read.scope, read));
  }
  return reads;
}
