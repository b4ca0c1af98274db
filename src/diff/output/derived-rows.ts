/**
 * Prints the variables that change because their templates read a changed variable. With
 * `url: "http://web:{{ port }}"`, the old and the new `url` stand below the change of `port`, after the remark "through
 * templates:".
 */
import { counted } from '../../base/text/counted.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import { describeHosts, nameHosts } from '../model/host-words.js';
import type { ShownDerived, ShownResult } from '../model/review.js';
import { aside, detail, remark, type Entry } from './page.js';
import { pairRows } from './part-rows.js';

/**
 * `isInPlays` says that the templates were rendered with the variables of the plays, and not of the inventory alone.
 */
export function derivedRows(derived: ShownDerived | undefined): Entry {
  if (derived === undefined) return [];
  const { isInPlays, results, notes } = derived;
  return [
    remark(isInPlays ? 'through templates:' : "through templates, with the inventory's values:"),
    ...results.flatMap((result) => resultRows(result, [])),
    ...notes.map((note) => remark(`note: ${note}`)),
  ];
}

/**
 * The rows for one variable. `words` has its old and new value, or one remark on both. If the hosts have too many
 * different results, one is shown as an example, and `exampleOf` counts all those hosts. The hosts are left out if they
 * equal `hostsOfHeading`, those of the row above.
 */
export function resultRows(
  { name, words, hosts, exampleOf }: ShownResult,
  hostsOfHeading: readonly string[],
): Entry {
  // A made-up host stands for an unknown number of real ones.
  const hostCount = hosts.some(isStandInName) ? 'several hosts' : counted(exampleOf ?? 0, 'host');
  const where =
    exampleOf === undefined
      ? describeHosts(hosts)
      : `${hostCount}, shown for ${nameHosts(hosts.slice(0, 1))}`;
  const hostCells =
    exampleOf === undefined && hosts.join() === hostsOfHeading.join() ? [] : [aside(`on ${where}`)];
  return typeof words === 'string'
    ? [detail('~', [name, words, ...hostCells])]
    : pairRows(name, words, hostCells, { isDetail: true });
}
