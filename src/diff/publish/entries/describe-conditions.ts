/** Words how the conditions of a call change, and lists those that are new. */
import { listChain, type Step } from '../../../analysis/questions/plays/steps.js';
import { itemsOf } from '../../../analysis/playbooks/fields.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { mapBoth, otherOf, type Both } from '../../model/both.js';
import type { Difference } from '../../tasks/differences.js';
import type { Publicity } from '../publicity.js';
import type { Call } from '../../../analysis/questions/catalog/model.js';
import type { Digests } from '../../../analysis/questions/host-files/digests.js';
import { publishWhen } from '../publish-conditions.js';
import type { SideKey } from '../../model/model.js';
import { listConditions, codesOf } from '../../tasks/pair/edited-conditions.js';

/** Says how the conditions differ under which both sides may make a call. */
export function compareConditions(
  digests: Digests,
  calls: Both<Call>,
  publicity: Publicity,
): readonly string[] {
  if (digests.ofConditions(calls.old.conditions) === digests.ofConditions(calls.new.conditions))
    return [];
  const listOpen = (key: SideKey, omitted: readonly unknown[]): readonly string[] =>
    calls[key].conditions.flatMap(({ kind, written }) => (omitted.includes(kind) ? [] : written));
  if (!publicity.isForPeople)
    return [
      publishWhen(
        mapBoth(calls, (_call, key) => listOpen(key, ['never'])),
        publicity,
      ) ?? [],
    ].flat();
  // Without the decided conditions, one that replaces an open one would seem to be no condition at all.
  const edited = listEditedConditions(mapBoth(calls, ({ step }) => step));
  // An edit of `run_once` has a line of its own.
  const whole = mapBoth(edited, (codes, key) => [
    ...new Set([...listOpen(key, ['never', 'play', 'once']), ...codes]),
  ]);
  return [publishWhen(whole, publicity) ?? [], compareHostsOfPlay(calls)].flat();
}

/** For example, `hosts: web` becomes `web[0]`, and the order of the hosts is not known. */
function compareHostsOfPlay(calls: Both<Call>): readonly string[] {
  const isOpen = mapBoth(calls, ({ conditions }) => conditions.some(({ kind }) => kind === 'play'));
  if (isOpen.old === isOpen.new) return [];
  return [`may ${isOpen.new ? 'no longer' : 'newly'} run here, because the play gets other hosts`];
}

/** The conditions that only one of two steps has, with those of the blocks, includes and role entries around it. */
function listEditedConditions(steps: Both<Step>): Both<readonly string[]> {
  const conditions = mapBoth(steps, (step) => new Set(listConditions(step)));
  return mapBoth(conditions, (codes, key) =>
    [...codes].filter((code) => !conditions[otherOf(key)].has(code)),
  );
}

/** The conditions that the change gives the new call, whether or not they are decided. They may hold secrets. */
export function listNewConditions({ calls, comparer }: Difference): readonly string[] {
  const step = calls.new?.step;
  if (step === undefined) return [];
  if (calls.old) return listEditedConditions({ old: calls.old.step, new: step }).new;
  const isEdited = (node: Node): boolean => comparer.isEdited({ ...step, node }, 'new');
  // A block that has kept a task is not new.
  const added = listChain(step)
    .flatMap(({ scope, task, node }) => [...scope.keywords, ...(task?.blocks ?? []), node])
    .filter((node) => isEdited(node) && itemsOf(nodeAt(node, 'block')).every(isEdited));
  return codesOf(
    added.flatMap((node) => itemsOf(nodeAt(node, 'when'))),
    step,
  );
}
