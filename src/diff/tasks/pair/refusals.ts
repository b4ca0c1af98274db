/**
 * Keeps a condition that the newest Ansible refuses from showing as a change, if both sides have one. For example,
 * `when: packages` gives a list, and fails from ansible-core 2.19 on. Older versions run the task, or skip it if the
 * list is empty.
 *
 * A *call* is what a task does on one host. A call with such a condition has a `refusal`. If older versions skip the
 * task, the call exists only to record that refusal, and `isIdle`.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { CallPair } from './call-comparer.js';
import { mapBoth } from '../../model/both.js';
import { isOnBothSides } from '../../inventory/pair-lists.js';

/**
 * Rewrites the pairs in which both calls have a refusal, so that they compare as in an older version:
 * - If neither call is idle, the pair stays.
 * - If one is idle, the other remains alone and without its refusal, so the task counts as added or removed.
 * - If both are idle, the pair is dropped.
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
