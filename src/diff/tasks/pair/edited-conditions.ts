/**
 * Finds the edited `when` because of which a host starts or stops running a task, as from `when: tls` to
 * `when: tls and public`. It may be that of the task, or that of a block, include or entry of a role around it. The
 * review then shows the old and the new condition beside the task.
 *
 * A *step* is one place at which a play gets to a task, and its *chain* is the step with the includes and roles that
 * lead to it.
 */
import { mayRunTask } from '../../../analysis/catalog/stops.js';
import { fromWhen, listChain, type Step } from '../../../analysis/traces/steps.js';
import { itemsOf } from '../../../analysis/playbooks/fields.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { entriesOf, nodeAt } from '../../../formats/yaml/look-up.js';
import { mapBoth, otherOf, type Both } from '../../model/both.js';
import { pairBy } from '../../plays/pair-plays.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import type { Row } from '../reach/align-stops.js';
import type { EditedCondition } from '../differences.js';
import { patternOf } from '../../../analysis/playbooks/model.js';
import type { PlaybookComparison } from '../playbook-comparison.js';
import type { SideKey } from '../../model/model.js';
import { isOnBothSides } from '../../inventory/pair-lists.js';
import { unite } from '../../model/lists.js';

/** `called` is a task that the host runs only on the side `key`. Undefined if no edited `when` explains that. */
export function findEditedCondition(
  { rows, result }: PlaybookComparison,
  called: Step,
  key: SideKey,
  host: string,
): EditedCondition | undefined {
  const otherCatalog = result.catalogs[otherOf(key)];
  if (called.task === undefined || !otherCatalog.hasHost(host)) return undefined;
  const pairs = pairEditedTasks(rows);
  // Take the innermost edited step of the chain. That may be an include: if no host takes it on the other side, its
  // tasks have no steps there.
  const step = listChain(called).findLast((outer) => pairs.has(outer));
  const steps = step && pairs.get(step);
  if (steps === undefined) return undefined;
  // An edited include explains nothing if the host may take it on the other side too.
  if (step !== called && mayRunTask(otherCatalog, steps[otherOf(key)], host)) return undefined;
  const isSameOnBothSides = (describe: (step: Step) => string): boolean =>
    describe(steps.old) === describe(steps.new);
  if (isSameOnBothSides((ofSide) => listConditions(ofSide).toSorted().join('\n'))) return undefined;
  return {
    ...mapBoth(steps, listConditions),
    // The edit is around the task if its own `when` is the same.
    isInherited: step !== called || isSameOnBothSides(whenOf),
    isOnlyEdit: step === called && isSameOnBothSides(textWithoutWhen),
  };
}

/**
 * Finds the old and the new version of each edited task, and maps both steps to that pair. `rows` lines up the tasks of
 * both sides of the playbook, but a task that is edited, or whose surroundings are, is alone in its row.
 */
const pairEditedTasks = oncePerObject((rows: readonly Row[]): ReadonlyMap<Step, Both<Step>> => {
  const listLoneTasks = (key: SideKey): readonly Step[] =>
    rows.flatMap((row) => {
      const stop = row[otherOf(key)] ? undefined : row[key];
      return stop?.kind === 'step' && stop.step.task ? stop.step : [];
    });
  // The keys are tried in turn: the same text and conditions, then the same text, then the same name.
  const pairs = pairBy({ old: listLoneTasks('old'), new: listLoneTasks('new') }, [
    (step) => `${keyOfPlace(step)} ${textWithoutWhen(step)} ${listConditions(step).join('\n')}`,
    (step) => `${keyOfPlace(step)} ${textWithoutWhen(step)}`,
    // A task without a name gets the name of its side as its key, which pairs it with nothing.
    (step, key) => (writtenName(step) ? `${keyOfPlace(step)} ${writtenName(step)}` : key),
  ]);
  const byStep = new Map<Step, Both<Step>>();
  for (const pair of pairs.filter(isOnBothSides)) byStep.set(pair.old, pair).set(pair.new, pair);
  return byStep;
});

/**
 * Equal for steps that have the same `hosts` in their play and the same roles above them, and are both handlers or not.
 */
function keyOfPlace(step: Step): string {
  const roles = listChain(step).flatMap(({ kind, use }) => (kind === 'role' ? use?.role.name : []));
  return [patternOf(step.play), step.isHandler, ...roles].join(' ');
}

/** Equal for tasks that differ only in their `when`. */
const textWithoutWhen = oncePerObject(({ node }: Step): string =>
  entriesOf(node)
    .flatMap(({ key, value }) => (key === 'when' ? [] : `${key} ${keyOfValue(value)}`))
    .join('\n'),
);

function whenOf({ node }: Step): string {
  return itemsOf(nodeAt(node, 'when')).map(keyOfValue).join('\n');
}

/** The code of each `when` that applies to a step, outermost first. */
export const listConditions = oncePerObject((step: Step): readonly string[] => {
  const nodes = listChain(step).flatMap(({ scope, task }) => [
    ...scope.conditions.flatMap(({ when = [] }) => when),
    ...itemsOf(nodeAt(task?.node, 'when')),
  ]);
  // `written` is the code of a condition on one line. `unite` drops repeats.
  return unite(nodes, (node) => fromWhen(node, step).written);
});
