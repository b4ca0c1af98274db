/**
 * A lookup that only Ansible can run may read any variable, so in a project that reads all its variables through one,
 * every change reaches most rows. A row that is reached in no other way has equal calls on both sides: evaluating it can
 * only tell whether it may change. Of many such rows, a few are therefore evaluated, and one entry stands for the rest.
 */
import type { Causes } from '../reach/causes.js';
import type { Difference } from '../differences.js';

/** If no more rows than this could be left out, all are evaluated. */
const maxLookupRows = 500;

/** The rows of one playbook, for one host. */
interface LookupRequest {
  readonly causesAt: (row: number) => Causes;
  readonly isOnlyThroughLookup: (row: number) => boolean;
  readonly compare: (row: number) => readonly Difference[];
}

/** Leaves out a row only if earlier ones may change for each of its causes, so that the ledger judges every edit as it would have. */
export function withoutLookupRows(
  rows: readonly number[],
  { causesAt, isOnlyThroughLookup, compare }: LookupRequest,
): readonly number[] {
  if (rows.length <= maxLookupRows) return rows;
  const candidates = rows.filter(isOnlyThroughLookup);
  if (candidates.length <= maxLookupRows) return rows;
  const leftOut = new Set<number>();
  let shown = 0n;
  for (const row of candidates) {
    if ((causesAt(row) & ~shown) === 0n) leftOut.add(row);
    else for (const { causes } of compare(row)) shown |= causes;
  }
  return leftOut.size > maxLookupRows ? rows.filter((row) => !leftOut.has(row)) : rows;
}
