/**
 * The variables that a role entry, an include or a block gives to the tasks inside it. An edit of one leaves those tasks
 * in their rows, and reaches only those that read it.
 */
import { listWritten } from '../../../analysis/catalog/step-reads.js';
import { listParameters } from '../../../analysis/playbooks/roles.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../../formats/yaml/node.js';

/** `given` has the `vars` of a node and then its parameters, also if they are empty. */
export const splitGiven = oncePerObject(
  (node: Node): { readonly given: readonly MapNode[]; readonly rest: Node } => {
    if (node.kind !== 'map') return { given: [], rest: node };
    const vars = nodeAt(node, 'vars');
    const parameters = nodeAt(node, 'role') === undefined ? [] : listParameters(node);
    const entries = node.entries.filter(
      (entry) => !parameters.includes(entry) && !(entry.value === vars && vars.kind === 'map'),
    );
    return {
      given: [
        vars?.kind === 'map' ? vars : { ...node, entries: [] },
        { ...node, entries: parameters },
      ],
      rest: { ...node, entries },
    };
  },
);

/** What a step is given, outermost first. The lists of two steps in one row have the same order. */
export const listGivenMaps: (step: Step) => readonly MapNode[] = oncePerObject((step: Step) => [
  ...(step.parent ? listGivenMaps(step.parent) : []),
  ...listWritten(step).flatMap((node) => splitGiven(node).given),
]);
