/**
 * Compares the calls that have a condition which the newest versions of Ansible refuse. For example, `when: packages`
 * gives a list, and fails from ansible-core 2.19 on. If the version is not known, the task only may change.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { CallPair } from './call-comparer.js';

/**
 * Rewrites the pairs in which both sides have a refused condition, so that they compare as in a version that accepts
 * it. An *idle* call is one that such a version skips, so it is dropped.
 */
export function withoutIdleRefusals(pairs: readonly CallPair[]): readonly CallPair[] {
  return pairs.flatMap((pair) => {
    const { old, new: current } = pair;
    if (!old?.call.refusal || !current?.call.refusal) return pair;
    if (old.call.isIdle && current.call.isIdle) return [];
    if (old.call.isIdle)
      return { old: undefined, new: { ...current, call: withoutRefusal(current.call) } };
    if (!current.call.isIdle) return pair;
    return { old: { ...old, call: withoutRefusal(old.call) }, new: undefined };
  });
}

const withoutRefusal = oncePerObject((call: Call): Call => ({
  ...call,
  refusal: undefined,
  fault: call.fault?.kind === 'no boolean' ? undefined : call.fault,
}));
