/**
 * Decides which task of the old playbook is which task of the new one, by giving each a number as its key. The start of
 * a play, role or file gets a key too; these and the tasks are the *steps* of a playbook.
 *
 * Two steps get the same key if they have the same text in the same surroundings: the same file or role, below equal
 * blocks and includes. So a task keeps its key if another task is inserted above it, or its block is renamed. It gets a
 * new key if its arguments change, or its block gains a `when`.
 */
import { countEarlierRepeats } from '../../../analysis/host-files/trace-writers.js';
import { filterEntries, keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';
import { containsTemplate } from '../../../analysis/templates/convert-value.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { isRepeated, listOwnWritten } from '../../../analysis/catalog/step-reads.js';
import { listSections } from '../../../analysis/catalog/keywords.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { PlaySide } from '../../plays/play-side.js';
import { checkEntryPoint } from '../../../analysis/catalog/unknown.js';
import { splitGiven } from './given-variables.js';
import { createNumbering } from '../../../analysis/playbooks/numbering.js';

export type StepKey = (step: Step) => number;

interface StepKeys {
  /** Equal for equal YAML values. */
  readonly ofNode: (node: Node) => number;
  /** The key of a step, in which the names of blocks and includes do not count. */
  readonly withVariables: Both<StepKey>;
  /** A looser key, which also ignores the variables that blocks, includes and the entries of roles give their tasks. */
  readonly withoutVariables: Both<StepKey>;
}

/** All environments share the parsed files, so the text of a node is made once for all of them. */
const textOfNode = oncePerObject(keyOfValue);

export function createStepKeys(sides: Both<PlaySide>): StepKeys {
  // Gives equal texts the same number.
  const numberOf = createNumbering();
  const ofNode = oncePerObject((node: Node) => numberOf(textOfNode(node)));
  // `identify` gives a path a name that both sides share. `strip` removes from YAML what the key is to ignore.
  const createKey = ({ identify }: PlaySide, strip: (node: Node) => Node): StepKey => {
    const keyOf: StepKey = oncePerObject((step: Step) => {
      const { kind, parent, path, use, play, isHandler, task } = step;
      const ownerPath =
        path ??
        (kind === 'role' ? use?.role.path : undefined) ??
        (kind === 'play' ? play.folder.path : '');
      return numberOf(
        [
          kind,
          isHandler,
          parent && keyOf(parent),
          identify(ownerPath),
          // Whether it is in the `block`, the `rescue` or the `always` of each block around it.
          task?.blocks.length ? listSections(step) : [],
          // Whether its role lacks the file that `tasks_from` names.
          checkEntryPoint(step).length,
          // This count tells apart equal tasks that register a result, such as a `stat` before and after a change.
          countEarlierRepeats(step),
          // Whether it runs only if its role has not run before.
          isRepeated(step),
          // The YAML of the step and of the blocks around it, without the tasks inside them.
          listOwnWritten(step).map((node) => ofNode(strip(node))),
          // A handler, and any task but an include, counts with its whole text, so also with its name and its `vars`.
          task && (isHandler || !isInclude(task)) && ofNode(step.node),
        ].join(' '),
      );
    });
    return keyOf;
  };
  return {
    ofNode,
    withVariables: mapBoth(sides, (side) => createKey(side, withoutName)),
    withoutVariables: mapBoth(sides, (side) =>
      createKey(side, (node) => withoutName(splitGiven(node).rest)),
    ),
  };
}

/** Drops the key `name` from a map. A name with a template stays, since Ansible evaluates it. */
const withoutName = oncePerObject((node: Node): Node =>
  filterEntries(node, ({ key, value }) => key !== 'name' || containsTemplate(value)),
);
