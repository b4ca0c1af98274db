/** Gives the differences the failures of their new calls, before anything is worded. */
import type { Call } from '../../analysis/catalog/model.js';
import { memo } from '../../base/data/memo.js';
import type { Both } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { startWork, type CatalogDiff, type Difference } from '../tasks/differences.js';
import { judgeCall } from './judge-call.js';

/** A call that fails gets a difference even if it looks as before, as one does whose `when` fails. */
export function addFailures(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
  findsWarnings: boolean,
): CatalogDiff {
  const byCall = new Map<Call | undefined, Map<string, Difference>>();
  const mayEvaluate = startWork(compared);
  for (const { difference, ...faulty } of compared.faulty) {
    if (!mayEvaluate(faulty.call.step, faulty.host)) continue;
    const failure = judgeCall(sides, faulty, findsWarnings);
    if (failure !== undefined)
      memo(byCall, faulty.call, () => new Map()).set(faulty.host, { ...difference, failure });
  }
  const unlisted = new Set([...byCall.values()].flatMap((byHost) => [...byHost.values()]));
  const differences = compared.differences.map((difference) => {
    const { calls, host, move, switches } = difference;
    const failing = move || switches ? undefined : byCall.get(calls.new)?.get(host);
    if (failing === undefined) return difference;
    unlisted.delete(failing);
    return { ...difference, failure: failing.failure };
  });
  const added = [...unlisted].filter(({ failure }) => failure?.isShown === true);
  return { ...compared, differences: [...differences, ...added] };
}
