/** Finds the edited `when` because of which a task starts or stops running. */
import type { Catalog } from '../../../analysis/catalog/catalog.js';
import { mayRunTask } from '../../../analysis/catalog/stops.js';
import { fromWhen, listChain, type Step } from '../../../analysis/traces/steps.js';
import { itemsOf } from '../../../analysis/playbooks/fields.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { once, oncePerObject } from '../../../base/data/memo.js';
import { entriesOf, nodeAt } from '../../../formats/yaml/look-up.js';
import { mapBoth, otherOf, type Both } from '../../model/both.js';
import { pairBy } from '../../plays/pair-plays.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import type { Row } from '../reach/align-stops.js';
import type { Difference, EditedCondition } from '../differences.js';
import { patternOf } from '../../../analysis/playbooks/model.js';
import type { Node } from '../../../formats/yaml/node.js';

/** `calls` has a call on one side. */
export type ConditionFinder = (
  calls: Difference['calls'],
  host: string,
) => EditedCondition | undefined;

export function createConditionFinder(
  rows: readonly Row[],
  catalogs: Both<Catalog>,
): ConditionFinder {
  const counterparts = once(() => pairTasks(rows));
  return (calls, host) => {
    const key = calls.new ? 'new' : 'old';
    const called = calls[key]?.step;
    const catalog = catalogs[otherOf(key)];
    if (called?.task === undefined || !catalog.hasHost(host)) return undefined;
    // An include that no host takes has no steps below it.
    const step = listChain(called).findLast((outer) => counterparts().has(outer));
    const other = step && counterparts().get(step);
    if (step === undefined || other === undefined) return undefined;
    if (step !== called && mayRunTask(catalog, other, host)) return undefined;
    const steps = key === 'new' ? { old: other, new: step } : { old: step, new: other };
    const conditions = mapBoth(steps, listConditions);
    const sorted = mapBoth(conditions, (codes) => codes.toSorted().join('\n'));
    if (sorted.old === sorted.new) return undefined;
    return {
      ...conditions,
      isInherited: step !== called || whenOf(step) === whenOf(other),
      isOnlyEdit: step === called && textOfTask(step) === textOfTask(other),
    };
  };
}

/** Maps each task that stands alone in its row to the same task of the other side. */
function pairTasks(rows: readonly Row[]): ReadonlyMap<Step, Step> {
  const steps = mapBoth({ old: rows, new: rows }, (all, key) =>
    all.flatMap((row) => {
      const stop = row[otherOf(key)] ? undefined : row[key];
      return stop?.kind === 'step' && stop.step.task ? stop.step : [];
    }),
  );
  const pairs = pairBy(steps, [
    (step) => `${wayTo(step)} ${textOfTask(step)} ${listConditions(step).join('\n')}`,
    (step) => `${wayTo(step)} ${textOfTask(step)}`,
    (step, key) => (writtenName(step) ? `${wayTo(step)} ${writtenName(step)}` : key),
  ]);
  return new Map(
    pairs.flatMap(({ old, new: current }): readonly (readonly [Step, Step])[] =>
      old && current
        ? [
            [old, current],
            [current, old],
          ]
        : [],
    ),
  );
}

function wayTo(step: Step): string {
  const roles = listChain(step).flatMap(({ kind, use }) => (kind === 'role' ? use?.role.name : []));
  return [patternOf(step.play), step.isHandler, ...roles].join(' ');
}

/** Equal for tasks that differ only in their `when`. */
const textOfTask = oncePerObject(({ node }: Step): string =>
  entriesOf(node)
    .flatMap(({ key, value }) => (key === 'when' ? [] : `${key} ${keyOfValue(value)}`))
    .join('\n'),
);

function whenOf({ node }: Step): string {
  return itemsOf(nodeAt(node, 'when')).map(keyOfValue).join('\n');
}

/** Outermost first. */
const listWhenNodes = oncePerObject((step: Step): readonly Node[] =>
  listChain(step).flatMap(({ scope, task }) => [
    ...scope.conditions.flatMap(({ when = [] }) => when),
    ...itemsOf(nodeAt(task?.node, 'when')),
  ]),
);

export const listConditions = oncePerObject((step: Step) => codesOf(listWhenNodes(step), step));

function codesOf(nodes: readonly Node[], step: Step): readonly string[] {
  return [...new Set(nodes.map((node) => fromWhen(node, step).written))];
}
