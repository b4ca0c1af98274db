/**
 * Saves work in a project that reads its variables through a lookup which only Ansible can run. Such a lookup may read
 * any variable, so every change reaches most *rows*, that is, tasks of the playbook. A row that is reached in no other
 * way has equal calls on both sides, and to evaluate it can only show that it may change. Of many such rows, a few are
 * therefore evaluated, and one entry of the review stands for the rest.
 */
import { type PlaybookComparison, causesAt } from '../playbook-comparison.js';
import { compareHost } from '../compare-host.js';
import { itemAt } from '../../../base/data/arrays.js';
import { noCauses } from '../reach/causes.js';

/** If no more rows than this could be left out, all are evaluated. */
const maxLookupRows = 500;

/**
 * Gives the rows to evaluate for a host. A row is left out only if, for each changed variable or file that reaches it, an
 * earlier row is shown already. No edit then looks harmless because of what was left out.
 */
export function withoutLookupRows(
  playbook: PlaybookComparison,
  host: string,
  rows: readonly number[],
): readonly number[] {
  if (!playbook.skips || rows.length <= maxLookupRows) return rows;
  const withoutLookups = { ...playbook, ...playbook.reachWithoutLookups() };
  const candidates = rows.filter((row) => causesAt(withoutLookups, row, host) === noCauses);
  if (candidates.length <= maxLookupRows) return rows;
  // `candidates` are the rows that only a lookup reaches. `shown` collects, as a bit mask, the causes (changed
  // variables and files) of the differences found so far. A row is evaluated only if it has a cause that is not among
  // them.
  const leftOut = new Set<number>();
  let shown = noCauses;
  for (const row of candidates) {
    if ((causesAt(playbook, row, host) & ~shown) === noCauses) leftOut.add(row);
    else for (const { causes } of compareHost(playbook, host, [row])) shown |= causes;
  }
  if (leftOut.size <= maxLookupRows) return rows;
  playbook.result.lookupReaders.set(host, itemAt(playbook.stops.new, 0).step);
  return rows.filter((row) => !leftOut.has(row));
}
