/**
 * Follows a `meta` task, which runs the handlers, or ends a play or role for some hosts:
 *
 *     - meta: end_host
 *       when: is_standby
 *
 * After this task, `run.hasEnded(host)` gives a `Verdict`: `yes`, `no`, or `may` if only a run decides the condition.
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
  // `--tags` or `--skip-tags` leaves the task out.
  if (isSelected(step) === 'no') return;
  const command = task.operand ?? stringAt(task.args, 'free_form') ?? '';
  if (command === 'flush_handlers') walker.flushHandlers(step);
  if (command === 'end_role') run.mayHaveLeftRole = true;
  if (!/^end_(?:host|play|batch)$/.test(command) && !isTemplated(command)) return;
  // Both are caches: `once` computes one result for all hosts, and `share` one for all hosts that are alike.
  const { share, once } = run.interpreter.sharing;
  // With `end_play` or `end_batch`, one host can end the play for all.
  const endsForAllHosts = once((): Verdict => {
    // `toVerdict(findDoubts(…))` says whether a host runs the task. Hosts that differ in this give `may`.
    const verdict = commonVerdict(
      listArriving(step).map((host) => toVerdict(findDoubts(step, host))),
    );
    // A `yes` is trusted only if unread files and `-e` are assumed to set nothing (`takesVisible`), if the command is
    // no template, and if all hosts run the play together, without `serial` or a strategy such as `free`.
    const isExact = run.interpreter.takesVisible && !isTemplated(command) && !isOutOfStep(step);
    return isExact || verdict === 'no' ? verdict : 'may';
  });
  run.hasEnded = share((host) => {
    const ends = command === 'end_host' ? toVerdict(findDoubts(step, host)) : endsForAllHosts();
    return holdsForAny([hasEndedBefore?.(host) ?? 'no', ends]);
  });
}
