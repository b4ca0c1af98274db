/**
 * Evaluates the part of a variable that a question asks for, such as `db.port`, with the variables that a host has in one
 * place. If `db` itself is a template, that is evaluated, and `port` is taken from its result.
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

/** The part of a variable that has to be evaluated for a path, and the keys that are left for its result. */
interface Template {
  readonly node: Node;
  readonly path: readonly string[];
  readonly rest: readonly string[];
}

/**
 * `whole` is the variable as it is written. Undefined if the value at the path has no template, is a secret that stays
 * hidden, or does not exist.
 */
export function findTemplate(
  whole: Node,
  keys: Keys,
  { reveals = false }: Secrecy,
): Template | undefined {
  let node: Node | undefined = whole;
  for (let depth = 1; node !== undefined && (reveals || !isSensitive(node)); depth++) {
    const key = keys[depth];
    if (key === undefined || isTemplate(node))
      return reveals || containsTemplate(node)
        ? { node, path: keys.slice(0, depth), rest: keys.slice(depth) }
        : undefined;
    node = childOf(node, key);
  }
  return undefined;
}

export function evaluateTemplate(
  { evaluator, scope }: Task,
  template: Template,
  { reveals, hidesPasswords }: Secrecy,
): Result {
  const used = hidesPasswords ? hidingResults(evaluator) : evaluator;
  const result = evaluateValue(used, scope, template, reveals);
  const { value } = result;
  return { ...result, ofTemplate: value, value: value && descend(value, template.rest) };
}

/** Only Ansible's own variables have a value without being set. For the others, the result says why there is none. */
export function evaluateUnset(
  openTask: () => Task,
  [name, ...below]: Keys,
  secrecy: Secrecy,
): Result {
  if (isOwnName(name) || name === 'ansible_host') {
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
