/**
 * From 2.14, and before 2.16.10 and 2.17.3, ansible-core can let a host that skips `meta: flush_handlers` start its next task while
 * the others run their handlers. A task with `run_once` then runs twice. How far the host gets ahead is left open.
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
  const judge = (): boolean =>
    commonVerdict([...flush.run.listHosts()].map((host) => toVerdict(findDoubts(flush, host)))) ===
    'may';
  return keep(flush, isUneven, () => sharing.once(judge))();
}
