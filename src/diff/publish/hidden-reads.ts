/**
 * Finds out whether the result of a template is computed from a value that the review hides. If `key` is hidden, the
 * result of `{{ key | b64encode }}` must be hidden too, although it has no copy of the text.
 */
import { createEvaluator } from '../../analysis/templates/evaluator.js';
import type { HostVariables } from '../../analysis/templates/template-inventory.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { EvaluatedSide, ResultOrigin } from '../model/model.js';
import type { SecretTest } from '../model/secret-paths.js';
import { hideNode } from './hide-variables.js';

/**
 * Evaluates the template once more, with the hidden values marked as sensitive. If that exceeds a limit, the answer
 * is true.
 */
export function readsHiddenValue(origin: ResultOrigin, isSecret: SecretTest): boolean {
  if (origin.readsHidden) return true;
  const { pair, node, path, side: key } = origin;
  const side = origin.evaluated[key];
  const evaluator = markedEvaluator(side)(isSecret);
  const variables = markSecrets(side.openScope(pair[key]).variables, isSecret);
  const result = evaluator.evaluate(
    evaluator.openScope(pair[key].host.name, variables),
    node,
    path,
  );
  return result.isSecret || (result.kind === 'unknown' && result.obstacle.kind === 'limit');
}

/** An evaluator in which `hostvars` has the marked values too. */
const markedEvaluator = oncePerObject(({ evaluator }: EvaluatedSide) =>
  oncePerObject((isSecret: SecretTest) => {
    const variablesOf = (host: string): HostVariables =>
      markSecrets(evaluator.scopeInHostvars(host).variables, isSecret);
    return createEvaluator({ ...evaluator.inventory, variablesOf }, { reveals: false });
  }),
);

function markSecrets(variables: HostVariables, isSecret: SecretTest): HostVariables {
  const get = oncePerKey((name) => {
    const node = variables.get(name);
    return node && hideNode(node, [name], isSecret);
  });
  return { ...variables, get };
}
