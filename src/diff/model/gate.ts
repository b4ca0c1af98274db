/** Adds the verdict of `--fail-on failure` or `--fail-on warning` to reviews. */
import type { InventoryEntry, Review, SeveralReviews } from './review.js';
import { isFailingDoubt, isNewFailure, type GateLevel } from './verdict.js';

export function withGate<Changes>(review: Review<Changes>, failOn: GateLevel): Review<Changes> {
  const { tasks, files, loadFailures, warnings, doubts, verdict } = review;
  const fails =
    [...tasks, ...files].some(isNewFailure) ||
    loadFailures.length > 0 ||
    warnings.length > 0 ||
    doubts.some(isFailingDoubt);
  return { ...review, verdict: { ...verdict, failOn, gate: fails ? 'fails' : 'passes' } };
}

/** The gate fails if that of any inventory does. */
export function withGates<Changes>(
  reviews: SeveralReviews<Changes>,
  failOn: GateLevel,
): SeveralReviews<Changes> {
  const inventories = reviews.inventories.map((entry): InventoryEntry<Review<Changes>> => {
    const { outcome } = entry;
    if (outcome.status === 'unaffected' || outcome.result === undefined) return entry;
    return { ...entry, outcome: { ...outcome, result: withGate(outcome.result, failOn) } };
  });
  const fails = inventories.some(
    ({ outcome }) => 'result' in outcome && outcome.result?.verdict.gate === 'fails',
  );
  const { rest } = reviews;
  return {
    ...reviews,
    inventories,
    failOn,
    rest: { ...rest, verdict: { ...rest.verdict, gate: 'passes' } },
    gate: fails ? 'fails' : 'passes',
  };
}
