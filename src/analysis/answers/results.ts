/**
 * Evaluates the part of a variable that a question asks for, such as `db.port`, with the variables that a host has in
 * the inventory or in a play (a `Task`). If `db` itself is a template, that is evaluated, and `port` is taken from its
 * result.
 */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { isOwnName } from '../../ansible/layers/own-names.js';
import { templateAt } from '../playbooks/nodes.js';
import { containsTemplate, isTemplate } from '../templates/convert-value.js';
import { evaluateValue } from '../templates/evaluate-value.js';
import { hidingResults } from '../templates/hide-results.js';
import { findRunTimeObstacle } from '../templates/run-time-names.js';
import type { Task } from '../traces/with-tasks.js';
import type { Result } from '../answer-model/model.js';
import { descend, type Keys } from './origins.js';
import { childOf } from '../playbooks/fields.js';

export interface Secrecy {
  /** True to decrypt `!vault` values, and to evaluate secrets. */
  readonly reveals?: boolean;
  /** True to hide a result that has read what looks like a password. */
  readonly hidesPasswords?: boolean;
}

/**
 * The part of a variable that has to be evaluated. For `db.port` with `db: "{{ main_db }}"`, `node` is the template,
 * `path` is `['db']`, and `rest` is `['port']`, which is looked up in the result.
 */
interface Template {
  readonly node: Node;
  readonly path: readonly string[];
  readonly rest: readonly string[];
}

/**
 * Follows `keys` down to the first template, or to their end. `whole` is the variable as it is written, and `keys`
 * start with its name. Undefined if the value at the path has no template, is a secret that stays hidden, or does not
 * exist.
 */
export function findTemplate(
  whole: Node,
  keys: Keys,
  { reveals = false }: Secrecy,
): Template | undefined {
  let node: Node | undefined = whole;
  for (let depth = 1; node !== undefined && (reveals || !isSensitive(node)); depth++) {
    const key = keys[depth];
    // With `reveals`, a value without templates is evaluated too, since that decrypts its `!vault` parts.
    if (key === undefined || isTemplate(node))
      return reveals || containsTemplate(node)
        ? { node, path: keys.slice(0, depth), rest: keys.slice(depth) }
        : undefined;
    node = childOf(node, key);
  }
  return undefined;
}

/** The `value` of the result is the part that was asked for, and `ofTemplate` is all that the template gives. */
export function evaluateTemplate(
  { evaluator, scope }: Task,
  template: Template,
  { reveals, hidesPasswords }: Secrecy,
): Result {
  const guardedEvaluator = hidesPasswords ? hidingResults(evaluator) : evaluator;
  const result = evaluateValue(guardedEvaluator, scope, template, reveals);
  const { value } = result;
  return { ...result, ofTemplate: value, value: value && descend(value, template.rest) };
}

/**
 * Evaluates a variable that nothing sets. Only Ansible's own variables, such as `group_names`, have a value then. For
 * the others, the `obstacles` of the result say why there is none: only a run knows it, as for a fact, or it is
 * undefined.
 */
export function evaluateUnset(
  openTask: () => Task,
  [name, ...below]: Keys,
  secrecy: Secrecy,
): Result {
  if (isOwnName(name) || name === 'ansible_host') {
    // `groups.web.0` becomes the template `{{ groups['web'][0] }}`.
    const subscripts = below.map((key) => (/^\d+$/.test(key) ? `[${key}]` : `['${key}']`));
    const node = templateAt(nowhere, `{{ ${name}${subscripts.join('')} }}`);
    return evaluateTemplate(openTask(), { node, path: [name], rest: [] }, secrecy);
  }
  const obstacle = findRunTimeObstacle(name, { get: () => undefined });
  return {
    value: undefined,
    ofTemplate: undefined,
    obstacles: [obstacle ?? { kind: 'undefined', message: '' }],
    notes: [],
  };
}
