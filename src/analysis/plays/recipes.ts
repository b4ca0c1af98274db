/**
 * Remembers which task has computed a value that is known only in part:
 *
 *     - set_fact: {url: "https://{{ ansible_fqdn }}/api"}    # only a run knows `ansible_fqdn`
 *
 * That note is the *recipe* of the value. The code that renders the files of a host follows it, and evaluates the
 * template again. It can then show the known text, with a placeholder for each fact or secret.
 */
import type { Node } from '../../formats/yaml/node.js';
import type { Value } from '../playbooks/value.js';
import type { TaskStep } from './trace.js';

export type Recipe =
  /** The value that a `set_fact` without a loop has written down. */
  | { readonly kind: 'fact'; readonly step: TaskStep; readonly node: Node }
  /** One item of the loop of an include. */
  | { readonly kind: 'item'; readonly step: TaskStep; readonly index: number };

const recipes = new WeakMap<Value, Recipe>();

/**
 * Returns a copy of the value that has the recipe. The recipe is tied to this object, so a value that is derived from it
 * has none.
 */
export function withRecipe(value: Value, recipe: Recipe): Value {
  const copy = { ...value };
  recipes.set(copy, recipe);
  return copy;
}

export function recipeOf(value: Value): Recipe | undefined {
  return recipes.get(value);
}
