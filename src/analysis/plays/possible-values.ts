/**
 * Lists the values that a variable may have for one host at one task (a *step*), with their templates unevaluated:
 *
 *     vars: {package: httpd}
 *     - set_fact: {package: "{{ ansible_distribution }}-web"}
 *       when: ansible_os_family == 'Debian'
 *
 * After this task, `package` may be `httpd` or `{{ ansible_distribution }}-web`. Reading the variable with `read.ts`
 * would only say that its value is unknown.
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
 * Returns undefined if nothing sets the variable, or if it may have a value that is not written down. A list does not
 * promise that the variable is set.
 */
export function listPossibleValues(
  viewpoint: Viewpoint,
  name: string,
): readonly PossibleValue[] | undefined {
  const valuesByLayer = listPossibleLayers(viewpoint, name).map((layer) =>
    listValuesOf(layer, name, viewpoint.step),
  );
  return valuesByLayer.length > 0 && valuesByLayer.every((list) => list !== undefined)
    ? valuesByLayer.flat()
    : undefined;
}

/**
 * The values that one *layer*, a map of variables such as that of a `set_fact`, may give the variable. Undefined if
 * they cannot be listed.
 */
function listValuesOf(
  { vars, result, holds = [], holdsOneFile }: PlayLayer,
  name: string,
  step: Step,
): readonly PossibleValue[] | undefined {
  // After `include_vars: {file: "{{ os }}.yml", name: x}`, `x` has the content of one of the files in `holds`. An empty
  // file gives an empty map.
  if (holdsOneFile === true) {
    const roots = holds.map((path) => step.run.project.files.parseIf(path).root);
    return roots.every((root) => root !== undefined)
      ? roots.map((root) => ({ node: root.kind === 'null' ? mapAt(root, []) : root, step }))
      : undefined;
  }
  // A layer has a `result` if its value is not simply the written one.
  const value = result ?? knownValue(findEntry(vars, name)?.value);
  if (value.kind !== 'unknown')
    return optionsOf(value).flatMap((node) => (node ? { node, step } : []));
  // If the unknown value comes from a `set_fact`, its recipe has the written template and the step of that task.
  const recipe = recipeOf(value);
  return recipe?.kind === 'fact' ? [recipe] : undefined;
}
