/**
 * Compares the calls that have a condition which the newest versions of Ansible refuse. For example, `when: packages`
 * gives a list, and fails from ansible-core 2.19 on. If the version is not known, the task only may change.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { CallPair } from './call-comparer.js';
import { mapBoth } from '../../model/both.js';
import { isOnBothSides } from '../../inventory/pair-lists.js';

/**
 * Rewrites the pairs in which both sides have a refused condition, so that they compare as in a version that accepts
 * it. An *idle* call is one that such a version skips, so it is dropped.
 */
export function withoutIdleRefusals(pairs: readonly CallPair[]): readonly CallPair[] {
  return pairs.flatMap((pair) => {
    if (!pair.old?.call.refusal || !pair.new?.call.refusal) return pair;
    const running = mapBoth(pair, (placed) =>
      placed && !placed.call.isIdle ? { ...placed, call: withoutRefusal(placed.call) } : undefined,
    );
    if (isOnBothSides(running)) return pair;
    return running.old || running.new ? running : [];
  });
}

const withoutRefusal = oncePerObject((call: Call): Call => ({
  ...call,
  refusal: undefined,
  fault: call.fault?.kind === 'no boolean' ? undefined : call.fault,
}));
