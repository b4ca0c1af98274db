/** Explains the calls that only one side makes: a whole role or play has come or gone, or the other side cannot read them. */
import { getsTo, type Step } from '../../../analysis/traces/steps.js';
import type { Gap } from '../../../analysis/playbooks/project-files.js';
import { once } from '../../../base/data/memo.js';
import type { Node } from '../../../formats/yaml/node.js';
import { mapBoth, otherOf, sideKeys } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import { hasNeverTag } from '../../files/call-parts.js';
import type { Difference } from '../differences.js';
import type { PlaybookPair } from '../reach/pair-playbooks.js';
import type { CallPair } from './call-comparer.js';
import type { Call } from '../../../analysis/catalog/model.js';

/** Returns a function that says what the other side has in place of a call without a counterpart. */
export function openLoneCalls(
  { stops, catalogs }: PlaybookPair,
  host: string,
  pairs: readonly CallPair[],
): (
  calls: Difference['calls'],
) => Pick<Difference, 'isOfRole' | 'isRepeat' | 'fellow' | 'hiddenBy' | 'hasOtherEntry'> {
  const lone = mapBoth(stops, (_own, key) =>
    pairs
      .flatMap((pair) => (pair[otherOf(key)] === undefined ? (pair[key]?.call ?? []) : []))
      .filter(({ gap, module }) => gap !== undefined || module === 'play'),
  );
  const roles = mapBoth(stops, (own, key) =>
    once(
      () =>
        new Set(
          own.flatMap(({ step }) =>
            step.kind === 'role' && catalogs[key].hasHost(host) && getsTo(step, host) !== 'no'
              ? step.use?.role.name
              : [],
          ),
        ),
    ),
  );
  const repeated = mapBoth(stops, (_own, key) => once(() => findRepeatedTasks(pairs, key)));
  const fellows = once(() => indexFellows(pairs));
  return (calls) => {
    const key = calls.new ? 'new' : 'old';
    const call = calls[key];
    if (call === undefined) return {};
    const { step } = call;
    const isInside = (gap: Gap, inner: Step | undefined): boolean =>
      inner !== undefined &&
      (gap.kind === 'limit' ||
        inner.use?.role.name === gap.name ||
        inner.path?.endsWith(`/${gap.name}`) === true ||
        (gap.span.source.text === '' && inner.path === gap.span.source.path) ||
        isInside(gap, inner.parent));
    const role = call.gap?.name ?? step.use?.role.name;
    // A role that enters Git is shown as added, so its gap on the old side says nothing more.
    if (key === 'old' && call.gap?.kind === 'missing-role' && roles.new().has(role))
      return { hiddenBy: role };
    const hiddenBy = lone[otherOf(key)].find(
      ({ gap }) => gap && (key === 'old' || gap.kind !== 'missing-role') && isInside(gap, step),
    )?.gap?.name;
    const isOfPlay = lone[key].some((one) => one.module === 'play' && one.step.run === step.run);
    return {
      isOfRole: isOfPlay || (role !== undefined && !roles[otherOf(key)]().has(role)),
      isRepeat: isOfPlay && role !== undefined && roles[otherOf(key)]().has(role),
      fellow: fellows().get(step),
      hasOtherEntry: hasNeverTag(call) && repeated[key]().has(step.node),
      ...(hiddenBy && { hiddenBy }),
    };
  };
}

/** Maps each step to a call that the other side makes at the same task. */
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

/** The tasks that both sides call, and that the side `key` runs only if their role has not run yet. */
function findRepeatedTasks(pairs: readonly CallPair[], key: SideKey): ReadonlySet<Node> {
  return new Set(
    pairs.flatMap((pair) => {
      const call = pair[otherOf(key)] && pair[key]?.call;
      return call?.conditions.some(({ kind }) => kind === 'repeat') ? call.step.node : [];
    }),
  );
}
