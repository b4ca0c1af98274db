/**
 * Evaluates values and conditions for many hosts, as `hosts --evaluate` and `report` need. Each is evaluated once in every play of a
 * host, and the result is what the plays agree on. Without named playbooks, it uses the values of the inventory.
 * Loads late: only templates need it.
 */
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Expression } from '../../formats/jinja/expressions.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import type { EvaluatedValue } from '../templates/evaluate-value.js';
import type { Evaluation } from '../templates/template-inventory.js';
import { withTasks, type Task, evaluateInEach } from '../traces/with-tasks.js';
import { agree, type Disagreement } from '../answer-model/agree.js';
import type { Subject } from './ask-variable.js';

export interface HostEvaluator {
  readonly host: string;
  /** `node` is the value at `path` in the variables of the host. */
  readonly evaluate: (node: Node, path: readonly string[]) => Agreed;
  /** One evaluation for each play, and whether any has read a variable with a template. */
  readonly test: (
    condition: Expression,
    span: Span,
  ) => { readonly evaluations: readonly Evaluation[]; readonly hasTemplate: boolean };
}

interface Evaluated {
  readonly result: EvaluatedValue;
}

type Agreed = Evaluated | Disagreement<Evaluated> | undefined;

/**
 * `attempt` is called again whenever something that it needs has been decrypted. With `isPublished`, a result
 * that has read a password is hidden, and there are no notes on what plays may do.
 */
export function evaluateInPlays<T>(
  subject: Subject,
  { isPublished }: { readonly isPublished: boolean },
  attempt: (open: (host: ResolvedHost) => HostEvaluator) => T,
): Promise<T> {
  const toEvaluator = (host: string, tasks: readonly Task[]): HostEvaluator => ({
    host,
    evaluate: (node, path) => agree(evaluateInEach(tasks, { node, path }, isPublished)),
    test: (condition, span) => ({
      // Outside a play, a name such as `environment` means the variable of the host, and not Ansible's own.
      evaluations: tasks.map(({ evaluator, scope, play }) =>
        evaluator.evaluateExpression(scope, condition, span, play === undefined),
      ),
      // A scope has a frame for each template that it has evaluated.
      hasTemplate: tasks.some(({ scope }) => scope.frames.size > 0),
    }),
  });
  return withTasks(subject, { skipsNotes: isPublished }, (listTasks) =>
    attempt((host) => toEvaluator(host.host.name, listTasks(host))),
  );
}
