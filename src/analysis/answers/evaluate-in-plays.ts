/**
 * Evaluates values and conditions for many hosts, as `hosts --evaluate` and `report` need. A value such as
 * `"{{ port + 1 }}"` is evaluated once in every play of a host. The result is `81` if all plays agree on that, and
 * otherwise the list of their different answers. Without `--playbook`, only the values of the inventory are used.
 * This module is imported on demand, since only templates need it.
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
  /** Evaluates a condition once in each play. `hasTemplate` says that it has read a variable with a template. */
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
 * Calls `attempt` with a function that opens the evaluator of a host, and returns the result of `attempt`. The call is
 * repeated whenever something that it needs has been decrypted. `subject` has the inventory and the playbooks.
 * With `isPublished`, a result that has read a password is hidden, and there are no notes on what plays may do.
 */
export function evaluateInPlays<T>(
  subject: Subject,
  { isPublished }: { readonly isPublished: boolean },
  attempt: (open: (host: ResolvedHost) => HostEvaluator) => T,
): Promise<T> {
  // A `Task` is no written task here, but the variables and the evaluator of the host in one play, or outside any.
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
