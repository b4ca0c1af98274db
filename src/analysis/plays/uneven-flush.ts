/**
 * Says whether a task may be hit by a bug of ansible-core 2.14 and later, which is fixed in 2.16.10 and 2.17.3:
 *
 *     - {meta: flush_handlers, when: is_primary}    # an *uneven* flush, which only some hosts run
 *     - {command: migrate, run_once: true}          # may run twice
 *
 * A host that skips the flush can start its next task while the others run their handlers. How far it gets ahead is not
 * worked out, so all later tasks of the play count.
 */
import { findDoubts, toVerdict } from './conditions.js';
import type { Step } from './trace.js';
import { commonVerdict } from './verdicts.js';

const affectedVersions = /^2\.(?:1[45]|16\.\d|17\.[0-2])(?!\d)/;

/** Whether an earlier flush of the play may have let some hosts get ahead. An unknown version counts as a new one. */
export function followsUnevenFlush({ run, time }: Step): boolean {
  return (
    affectedVersions.test(run.interpreter.controller?.version ?? '') &&
    run.conditionalFlushes.some((flush) => flush.time < time && isUneven(flush))
  );
}

/** Whether some hosts may run the flush while others skip it. */
function isUneven(flush: Step): boolean {
  const { keep, sharing } = flush.run.interpreter;
  // Each host runs the flush (`yes`), skips it (`no`) or `may` run it. The common verdict is also `may` if hosts
  // differ.
  const judge = (): boolean =>
    commonVerdict([...flush.run.listHosts()].map((host) => toVerdict(findDoubts(flush, host)))) ===
    'may';
  // `keep` caches the function for this flush, and `sharing.once` computes its answer once for all hosts.
  return keep(flush, isUneven, () => sharing.once(judge))();
}
