/** Pairs the two versions of each edited task that no host runs, and words their edit. */
import { traceName } from '../../../analysis/questions/catalog/stops.js';
import { callOf } from '../../../analysis/questions/catalog/keywords.js';
import { writtenName } from '../../../analysis/questions/catalog/picked-handlers.js';
import type { Step } from '../../../analysis/questions/plays/steps.js';
import { findLoop, listLoopVariables } from '../../../analysis/playbooks/tasks.js';
import { textsIn } from '../../../base/secrecy/redact-text.js';
import { holdsRedacted } from '../../../base/secrecy/secrecy.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { listInputs, type Input, type Inputs } from '../../../formats/jinja/template-files.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { ChangeLine } from '../../model/change-line.js';
import type { SideKey } from '../../model/model.js';
import { pairBy } from '../../plays/pair-plays.js';
import type { PlaySide } from '../../plays/play-side.js';
import { listExposedSides } from '../replaced-lines.js';
import type { Publicity } from '../publicity.js';
import { publishEdit } from '../publish-written.js';
import { listReadPaths, type ReadPath } from '../written-code.js';
import type { CatalogDiff } from '../../tasks/differences.js';
import { findEdited, keyOfTask } from '../../tasks/context/edited-tasks.js';

/** Maps the node of each task to its edit. If both sides have the task, only the new node is a key. */
export function describeEdits(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
  skipped: Both<readonly Step[]>,
  publicity: Publicity,
): ReadonlyMap<Node, readonly ChangeLine[]> {
  const tasks = mapBoth(skipped, (steps) => [
    ...new Map(steps.map((step) => [step.node, step])).values(),
  ]);
  const fileOf = ({ node }: Step, key: SideKey): string => sides[key].identify(node.source.path);
  const pairs = pairBy(tasks, [
    keyOfTask,
    (step, key) => (writtenName(step) ? `${fileOf(step, key)} ${writtenName(step)}` : key),
    (step, key) => `${fileOf(step, key)} ${step.task ? callOf(step.task).module : ''}`,
  ]);
  // A task that is removed may have the plain text of a secret that any other edited one reads.
  const hasLone = pairs.some((pair) => !pair.old || !pair.new);
  const ofLone = hasLone
    ? listExposed(
        compared,
        mapBoth(findEdited(compared), (steps) => [...steps.keys()]),
      )
    : [];
  const edits = new Map<Node, readonly ChangeLine[]>();
  for (const pair of pairs) {
    const { old, new: current } = pair;
    const step = current ?? old;
    const edit =
      old && current
        ? describeEdit(compared, { old, new: current }, publicity)
        : publishEdit(pair, publicity, ofLone);
    if (step) edits.set(step.node, edit);
  }
  return edits;
}

/** The edit of one task that both sides have, as it is written. */
export function describeEdit(
  compared: CatalogDiff,
  steps: Both<Step>,
  publicity: Publicity,
): readonly ChangeLine[] {
  return publishEdit(
    steps,
    publicity,
    listExposed(compared, { old: [steps.old], new: [steps.new] }),
  );
}

/** The sides whose tasks lack a secret that those of the other side read. */
function listExposed(compared: CatalogDiff, steps: Both<readonly Step[]>): readonly SideKey[] {
  return listExposedSides(
    mapBoth(steps, (list, key) => list.map((step) => traceTask(compared, step, key))),
  );
}

/** What the templates and the `when` of a task would read on its first host. An encrypted value in it counts as one secret. */
function traceTask({ catalogs, reached }: CatalogDiff, step: Step, key: SideKey): Inputs {
  const host = [...(reached[key].get(step)?.keys() ?? [])].find(catalogs[key].hasHost);
  const encrypted: Inputs = holdsRedacted(step.node) ? [secretNamed('!vault')] : [];
  if (host === undefined) return encrypted;
  const listPaths = (texts: readonly string[]): readonly ReadPath[] =>
    texts.flatMap((text) => listReadPaths(step.node, text));
  const trace = ([name]: ReadPath): Inputs => traceName(catalogs[key], step, host, name);
  const loop = step.task && findLoop(step.task)?.value;
  const ofLoop = loop
    ? [holdsRedacted(loop) ? encrypted : [], listPaths(textsIn(loop)).map(trace)]
    : [];
  const items = step.task ? listLoopVariables(step.task) : [];
  const when = nodeAt(step.node, 'when');
  const conditions = (when ? textsIn(when) : []).map(
    (text) => `{{ ${text.replaceAll(/\{\{|\}\}/g, ' ')} }}`,
  );
  const ofPaths = listPaths([...textsIn(step.node), ...conditions]).map((path): Inputs => {
    const isItem = items.includes(path[0]);
    const inputs = isItem ? ofLoop : trace(path);
    // Each item and each key of a value with a secret may be another secret.
    const isPartOfSecret =
      (isItem || path.length > 1) && listInputs(inputs).some(({ kind }) => kind === 'secret');
    return isPartOfSecret ? [inputs, secretNamed(path.join('.'))] : inputs;
  });
  return [encrypted, ofLoop, ofPaths];
}

function secretNamed(name: string): Input {
  return { kind: 'secret', name, text: '' };
}
