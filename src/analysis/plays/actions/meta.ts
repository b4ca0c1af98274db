/**
 * `meta`, which runs the handlers, or ends a play or role for some hosts.
 *
 * Whether the play has ended for a host is a verdict: `yes`, `no`, or `may` if only a run decides.
 */
import { isSelected } from '../tags.js';
import { stringAt } from '../../playbooks/fields.js';
import { isTemplated } from '../../jinja/name-pattern.js';
import type { Verdict } from '../../playbooks/value.js';
import { findDoubts, toVerdict } from '../conditions.js';
import type { TaskStep, Walker } from '../trace.js';
import { listArriving, isOutOfStep } from '../writes.js';
import { commonVerdict, holdsForAny } from '../verdicts.js';

export function meta(step: TaskStep, walker: Walker): void {
  const { run, task, hasEnded: hasEndedBefore } = step;
  if (isSelected(step) === 'no') return;
  const word = task.operand ?? stringAt(task.args, 'free_form') ?? '';
  if (word === 'flush_handlers') walker.flushHandlers(step);
  if (word === 'end_role') run.mayHaveLeftRole = true;
  if (!/^end_(?:host|play|batch)$/.test(word) && !isTemplated(word)) return;
  const { share, once } = run.interpreter.sharing;
  // With `end_play` or `end_batch`, one host can end the play for all.
  const endsAll = once((): Verdict => {
    const verdict = commonVerdict(
      listArriving(step).map((host) => toVerdict(findDoubts(step, host))),
    );
    // A `yes` is trusted only if the files are taken for the whole truth, and all hosts run the play together.
    const isExact = run.interpreter.takesVisible && !isTemplated(word) && !isOutOfStep(step);
    return isExact || verdict === 'no' ? verdict : 'may';
  });
  run.hasEnded = share((host) => {
    const ends = word === 'end_host' ? toVerdict(findDoubts(step, host)) : endsAll();
    return holdsForAny([hasEndedBefore?.(host) ?? 'no', ends]);
  });
}
