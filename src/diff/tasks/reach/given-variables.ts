/**
 * Finds the variables that the entry of a role, an include or a block *gives* to the tasks inside it. They are compared
 * by name, so an edit of `port` reaches only the tasks that read it, and not all tasks of the role:
 *
 *     roles:
 *       - {role: web, port: 81, vars: {user: www}}
 */
import { listOwnWritten } from '../../../analysis/catalog/step-reads.js';
import { listParameters } from '../../../analysis/playbooks/roles.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../../formats/yaml/node.js';
import { filterEntries, mapAt } from '../../../analysis/playbooks/nodes.js';

/**
 * Splits the YAML of a role entry, include or block into the variables that it gives, and the rest. For a map, `given`
 * always has two maps, which may be empty: its `vars`, and its parameters, such as `port` above.
 */
export const splitGiven = oncePerObject(
  (node: Node): { readonly given: readonly MapNode[]; readonly rest: Node } => {
    if (node.kind !== 'map') return { given: [], rest: node };
    const vars = nodeAt(node, 'vars');
    const parameters = nodeAt(node, 'role') === undefined ? [] : listParameters(node);
    return {
      given: [vars?.kind === 'map' ? vars : mapAt(node, []), { ...node, entries: parameters }],
      rest: filterEntries(
        node,
        (entry) => !parameters.includes(entry) && !(entry.value === vars && vars.kind === 'map'),
      ),
    };
  },
);

/**
 * All variables that a task, role or file is given by itself and by what surrounds it, outermost first. For the old and
 * the new version of a step, the maps at the same index belong together.
 */
export const listGivenMaps: (step: Step) => readonly MapNode[] = oncePerObject((step: Step) => [
  ...(step.parent ? listGivenMaps(step.parent) : []),
  ...listOwnWritten(step).flatMap((node) => splitGiven(node).given),
]);
