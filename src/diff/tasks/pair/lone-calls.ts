/**
 * Explains why a host makes a *call*, one use of a module, on only one side. Such a call is *lone*. Its whole role or
 * play may be added or removed, a loop may have gained or lost an item, a `when` may be edited, or the other side
 * cannot read the role or file that has it.
 *
 * If `loop: [a]` becomes `loop: [a, b]`, the call for `b` is lone. Its explanation lets the review show a new item, and
 * not a new task.
 */
import { getsTo, type Step, listChain } from '../../../analysis/traces/steps.js';
import type { Gap } from '../../../analysis/playbooks/project-files.js';
import { once } from '../../../base/data/memo.js';
import { mapBoth, otherOf, sideKeys } from '../../model/both.js';
import { hasCondition, hasNeverTag } from '../../files/call-parts.js';
import type { Difference } from '../differences.js';
import type { CallPair } from './call-comparer.js';
import type { Call } from '../../../analysis/catalog/model.js';
import type { PlaybookComparison } from '../playbook-comparison.js';
import type { Stop } from '../../../analysis/catalog/stops.js';
import { findEditedCondition } from './edited-conditions.js';
import { isOnBothSides, listUnpaired, latestOf } from '../../inventory/pair-lists.js';

/**
 * - `isOfRole`: the host runs the whole role or play on only this side.
 * - `isRepeat`: the whole play is added or removed, and the other side has the role in another play.
 * - `fellow`: a call that the other side makes at the same task, for another item of its loop.
 * - `hiddenBy`: the role or file that the other side could not read, and that may have the call.
 * - `hasOtherEntry`: the call has the tag `never`, but both sides also get to its task through another use of its role.
 * - `editedCondition`: the other side has the task under another `when`.
 */
type Explanation = Pick<
  Difference,
  'isOfRole' | 'isRepeat' | 'fellow' | 'hiddenBy' | 'hasOtherEntry' | 'editedCondition'
>;

/**
 * Returns a function that explains a lone call of the host, and gives `{}` if both sides have the call. `pairs` are all
 * calls of the host that differ.
 */
export function openLoneCalls(
  playbook: PlaybookComparison,
  host: string,
  pairs: readonly CallPair[],
): (calls: Difference['calls']) => Explanation {
  // What each side has for this host, as far as it can explain a lone call.
  const bySide = mapBoth(playbook.catalogs, (catalog, key) => {
    const loneCalls = listUnpaired(pairs, key).map(({ call }) => call);
    const isRoleOfHost = ({ step }: Stop): boolean =>
      step.kind === 'role' && catalog.hasHost(host) && getsTo(step, host) !== 'no';
    return {
      /** What only this side could not read. A call with a `gap` is a placeholder for such a role or file. */
      gaps: loneCalls.flatMap(({ gap }) => gap ?? []),
      /** The plays that the host runs only on this side. The start of a play is a call of the made-up module `play`. */
      plays: new Set(loneCalls.flatMap(({ module, step }) => (module === 'play' ? step.run : []))),
      /** The tasks that both sides call, and that this side runs only if their role has not run yet. */
      repeatedTasks: new Set(
        pairs
          .filter(isOnBothSides)
          .map((pair) => pair[key].call)
          .flatMap((call) => (hasCondition(call, 'repeat') ? call.step.node : [])),
      ),
      /** The names of the roles that the host gets to. */
      roles: once(
        () =>
          new Set(playbook.stops[key].filter(isRoleOfHost).map(({ step }) => step.use?.role.name)),
      ),
    };
  });
  const fellows = once(() => indexFellows(pairs));
  return (calls) => {
    if (isOnBothSides(calls)) return {};
    const key = calls.new ? 'new' : 'old';
    const call = latestOf(calls);
    const { step } = call;
    const editedCondition = findEditedCondition(playbook, step, key, host);
    const otherSide = bySide[otherOf(key)];
    // The role that the call is in. A placeholder has the name of the role or file that could not be read.
    const role = call.gap?.name ?? step.use?.role.name;
    const isRoleOnOtherSide = role !== undefined && otherSide.roles().has(role);
    // A role was missing, and is now found. Its tasks are shown as added, so the placeholder for the missing role is
    // not shown as removed.
    if (key === 'old' && call.gap?.kind === 'missing-role' && isRoleOnOtherSide)
      return { hiddenBy: role, editedCondition };
    // The call may only look lone because the other side could not read its role or file. A role that was missing on
    // the old side does not hide a new call, since its tasks are shown as added.
    const hiddenBy = otherSide.gaps.find(
      (gap) => (key === 'old' || gap.kind !== 'missing-role') && liesInUnread(gap, step),
    )?.name;
    const isOfLonePlay = bySide[key].plays.has(step.run);
    return {
      isOfRole: isOfLonePlay || (role !== undefined && !isRoleOnOtherSide),
      isRepeat: isOfLonePlay && isRoleOnOtherSide,
      fellow: fellows().get(step),
      hasOtherEntry: hasNeverTag(call) && bySide[key].repeatedTasks.has(step.node),
      editedCondition,
      ...(hiddenBy && { hiddenBy }),
    };
  };
}

/**
 * Whether a task lies in a role or file that the other side has not read. A gap of the kind `limit` means that the
 * reading gave up, and may hide anything. Any other gap names a role or a file, or has a span without text in the
 * unread file. `listChain` gives the task with the includes and roles around it.
 */
function liesInUnread({ kind, name, span: { source } }: Gap, step: Step): boolean {
  return (
    kind === 'limit' ||
    listChain(step).some(
      ({ use, path }) =>
        use?.role.name === name ||
        path?.endsWith(`/${name}`) === true ||
        (source.text === '' && path === source.path),
    )
  );
}

/**
 * Maps each task to a call that the other side makes there. That call is the other half of a pair, or the `fellow` of a
 * pair that has only one half. The first call that is found stays, but a pair with a `fellow` replaces it.
 */
function indexFellows(pairs: readonly CallPair[]): ReadonlyMap<Step, Call> {
  const fellows = new Map<Step, Call>();
  for (const pair of pairs)
    for (const key of sideKeys) {
      const step = pair[key]?.call.step;
      const fellow = pair[otherOf(key)]?.call ?? pair.fellow;
      if (step && fellow && (!fellows.has(step) || pair.fellow)) fellows.set(step, fellow);
    }
  return fellows;
}
