/**
 * Lists the values that a variable may have for a host at a step, as they are written, with their templates. It goes
 * further than `read` in `read.ts`, which gives up if there are many, or if a `set_fact` cannot be evaluated.
 */
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { mapAt } from '../playbooks/nodes.js';
import { knownValue, optionsOf } from '../playbooks/value.js';
import { listPossibleLayers } from './read.js';
import { recipeOf } from './recipes.js';
import type { Step, Viewpoint } from './trace.js';
import type { PlayLayer } from './written-layers.js';

export interface PossibleValue {
  readonly node: Node;
  /** The step whose variables its templates read. */
  readonly step: Step;
}

/**
 * Besides these values, the variable may be undefined. The result is undefined if it may have a value that is not written
 * down, or if nothing sets it.
 */
export function listPossibleValues(
  viewpoint: Viewpoint,
  name: string,
): readonly PossibleValue[] | undefined {
  const lists = listPossibleLayers(viewpoint, name).map((layer) =>
    listValuesOf(layer, name, viewpoint.step),
  );
  return lists.length > 0 && lists.every((list) => list !== undefined) ? lists.flat() : undefined;
}

/**
 * For `include_vars` with a `name`, the values are whole files. For a `set_fact` whose result is not known, the value is
 * its template.
 */
function listValuesOf(
  { vars, result, holds = [], holdsOneFile }: PlayLayer,
  name: string,
  step: Step,
): readonly PossibleValue[] | undefined {
  if (holdsOneFile === true) {
    const roots = holds.map((path) => step.run.project.files.parseIf(path).root);
    return roots.every((root) => root !== undefined)
      ? roots.map((root) => ({ node: root.kind === 'null' ? mapAt(root, []) : root, step }))
      : undefined;
  }
  const value = result ?? knownValue(findEntry(vars, name)?.value);
  if (value.kind !== 'unknown')
    return optionsOf(value).flatMap((node) => (node ? { node, step } : []));
  // The recipe of an unknown value says where it was computed. That of a `set_fact` has its template and its step.
  const recipe = recipeOf(value);
  return recipe?.kind === 'fact' ? [recipe] : undefined;
}
