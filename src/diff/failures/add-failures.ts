/**
 * Marks the tasks that fail after a change, such as one whose template now reads an undefined variable. A *call* is one
 * use of a module on one host, and a *difference* is an old and a new call that the review reports. The comparison has
 * collected the new calls that fail or may fail, in `faulty`. `judgeCall` decides for each whether the change may be to
 * blame. If so, the difference of that call gets a `failure`.
 */
import type { Call } from '../../analysis/catalog/model.js';
import { memo } from '../../base/data/memo.js';
import type { Both } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { startWork, type CatalogDiff, type Difference } from '../tasks/differences.js';
import { judgeCall } from './judge-call.js';

/**
 * Returns the comparison with the failures. A call that fails gets a difference even if it looks as before, as one does
 * whose `when` fails. `findsWarnings` is true for `--fail-on warning`.
 */
export function addFailures(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
  findsWarnings: boolean,
): CatalogDiff {
  // For each failing call and each of its hosts: its difference, with the `failure`.
  const failingByCall = new Map<Call | undefined, Map<string, Difference>>();
  // False once the limit on the work is reached.
  const mayEvaluate = startWork(compared);
  for (const faulty of compared.faulty) {
    const { call, host, difference } = faulty;
    if (!mayEvaluate(call.step, host)) continue;
    const failure = judgeCall(sides, faulty, findsWarnings);
    if (failure !== undefined)
      memo(failingByCall, call, () => new Map()).set(host, { ...difference, failure });
  }
  // Each failure is attached to the listed difference of its call. Those that find none stay in `unlisted`, and are
  // added.
  const unlisted = new Set([...failingByCall.values()].flatMap((byHost) => [...byHost.values()]));
  const differences = compared.differences.map((difference) => {
    const { calls, host, move, switches } = difference;
    // A difference that only says that the order changes (`move`), or that needs `-e` to happen (`switches`), cannot
    // fail.
    const failing = move || switches ? undefined : failingByCall.get(calls.new)?.get(host);
    if (failing === undefined) return difference;
    unlisted.delete(failing);
    return { ...difference, failure: failing.failure };
  });
  // `isShown` says that the review lists the task under the status `fails`.
  const added = [...unlisted].filter(({ failure }) => failure?.isShown === true);
  return { ...compared, differences: [...differences, ...added] };
}
