/**
 * The rows for values that change because their templates read a changed variable. With `url: "http://web:{{ port
 * }}"`, the new `url` is a detail below the change that affects `port`.
 */
import { counted } from '../../base/text/counted.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import { describeHosts, nameHosts } from '../model/host-words.js';
import type { ShownDerived, ShownResult } from '../model/review.js';
import { aside, detail, remark, type Entry } from './page.js';
import { pairRows } from './part-rows.js';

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
 * The rows for one result of a template. Its hosts are left out if they equal `ofHeading`, the hosts of the row
 * above.
 */
export function resultRows(
  { name, words, hosts, exampleOf }: ShownResult,
  ofHeading: readonly string[],
): Entry {
  const count = hosts.some(isStandInName) ? 'several hosts' : counted(exampleOf ?? 0, 'host');
  const where =
    exampleOf === undefined
      ? describeHosts(hosts)
      : `${count}, shown for ${nameHosts(hosts.slice(0, 1))}`;
  const cells =
    exampleOf === undefined && hosts.join() === ofHeading.join() ? [] : [aside(`on ${where}`)];
  return typeof words === 'string'
    ? [detail('~', [name, words, ...cells])]
    : pairRows(name, words, cells, { isDetail: true });
}
