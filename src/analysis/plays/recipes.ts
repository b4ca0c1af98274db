/**
 * How a value comes about that the interpreter does not know whole. A reader that can show holes or secrets
 * follows the recipe for its own host.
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

/** A value that only may be this one is another object, and so has no recipe. */
export function withRecipe(value: Value, recipe: Recipe): Value {
  const own = { ...value };
  recipes.set(own, recipe);
  return own;
}

export function recipeOf(value: Value): Recipe | undefined {
  return recipes.get(value);
}
