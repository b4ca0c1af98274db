/** Gives each step a number that is equal for steps with the same text in the same surroundings, on either side. */
import { countEarlierRepeats } from '../../../analysis/host-files/trace-writers.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';
import { containsTemplate } from '../../../analysis/templates/convert-value.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { isRepeated, listWritten } from '../../../analysis/catalog/step-reads.js';
import { listSections } from '../../../analysis/catalog/keywords.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { PlaySide } from '../../plays/play-side.js';
import { checkEntryPoint } from '../../../analysis/catalog/unknown.js';
import { splitGiven } from './given-variables.js';

export type StepKey = (step: Step) => number;

interface StepKeys {
  readonly ofNode: (node: Node) => number;
  /** The names of blocks and includes do not count. */
  readonly withVariables: Both<StepKey>;
  /** Nor do the variables that these and the entries of roles give. */
  readonly withoutVariables: Both<StepKey>;
}

export function createStepKeys(sides: Both<PlaySide>): StepKeys {
  const numbers = new Map<string, number>();
  const numberOf = (text: string): number => memo(numbers, text, () => numbers.size);
  const ofNode = oncePerObject((node: Node) => numberOf(keyOfValue(node)));
  const openKey = ({ identify }: PlaySide, reduce: (node: Node) => Node): StepKey => {
    const places = new Map<string, string>();
    const keyOf: StepKey = oncePerObject((step: Step) => {
      const { kind, parent, path, use, play, isHandler, task } = step;
      const place =
        path ??
        (kind === 'role' ? use?.role.path : undefined) ??
        (kind === 'play' ? play.folder.path : '');
      return numberOf(
        [
          kind,
          isHandler,
          parent && keyOf(parent),
          memo(places, place, identify),
          task?.blocks.length ? listSections(step) : [],
          checkEntryPoint(step).length,
          countEarlierRepeats(step),
          isRepeated(step),
          listWritten(step).map((node) => ofNode(reduce(node))),
          // Any other task counts with its name and its own `vars`.
          task && (isHandler || !isInclude(task)) && ofNode(step.node),
        ].join(' '),
      );
    });
    return keyOf;
  };
  return {
    ofNode,
    withVariables: mapBoth(sides, (side) => openKey(side, withoutName)),
    withoutVariables: mapBoth(sides, (side) =>
      openKey(side, (node) => withoutName(splitGiven(node).rest)),
    ),
  };
}

const withoutName = oncePerObject((node: Node): Node =>
  node.kind === 'map'
    ? {
        ...node,
        entries: node.entries.filter(({ key, value }) => key !== 'name' || containsTemplate(value)),
      }
    : node,
);
