/**
 * Saves work in a project that reads its variables through a lookup which only Ansible can run, such as a plugin of its
 * own. Such a lookup may read any variable, so every change seems to reach most tasks. If a change reaches a task in no
 * other way, the task looks equal on both sides, and evaluating it can only give "may change". If there are many such
 * tasks, only a few are evaluated, and one entry of the review stands for the rest.
 *
 * A *row* is the index of a task in the playbook, whose two sides are lined up.
 */
import { type PlaybookComparison, causesAt } from '../playbook-comparison.js';
import { compareHost } from '../compare-host.js';
import { itemAt } from '../../../base/data/arrays.js';
import { noCauses } from '../reach/causes.js';

/** If no more rows than this could be left out, all are evaluated. */
const maxLookupRows = 500;

/**
 * Gives the rows to evaluate for a host. A row is left out only if each changed variable or file that reaches it has
 * already caused a difference in an earlier row. No edit then looks harmless because of what was left out.
 */
export function withoutLookupRows(
  playbook: PlaybookComparison,
  host: string,
  rows: readonly number[],
): readonly number[] {
  // `skips` is false if every row is to be evaluated.
  if (!playbook.skips || rows.length <= maxLookupRows) return rows;
  // `causesAt` gives the changed variables and files that reach a row, as a bit mask. In this copy of the comparison,
  // lookups read nothing.
  const withoutLookups = { ...playbook, ...playbook.reachWithoutLookups() };
  const lookupOnlyRows = rows.filter((row) => causesAt(withoutLookups, row, host) === noCauses);
  if (lookupOnlyRows.length <= maxLookupRows) return rows;
  const leftOut = new Set<number>();
  let shownCauses = noCauses;
  for (const row of lookupOnlyRows) {
    if ((causesAt(playbook, row, host) & ~shownCauses) === noCauses) leftOut.add(row);
    else for (const { causes } of compareHost(playbook, host, [row])) shownCauses |= causes;
  }
  if (leftOut.size <= maxLookupRows) return rows;
  // This makes the entry for the rows that are left out. Its place is the start of the playbook.
  playbook.result.lookupReaders.set(host, itemAt(playbook.stops.new, 0).step);
  return rows.filter((row) => !leftOut.has(row));
}
