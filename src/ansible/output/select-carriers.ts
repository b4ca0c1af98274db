/**
 * Carrier groups for a selection of hosts or services. Whether a value is on a group decides whether
 * `group_vars` override it, so each host keeps the carried variables that it has in the whole inventory.
 * Loads late: only a selection with `variables: groups` needs it.
 */
import { none, variableOf, type HostEntries } from './host-entries.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { type SharedValues, carrierName } from './carriers.js';

/** `whole` are the carriers of the whole inventory, and `taken` the names of other groups and of hosts. */
export function selectCarriers(
  whole: readonly Readonly<Record<'hosts' | 'variables', readonly string[]>>[],
  { names, texts, lists, sharedLists, sharedOf }: HostEntries,
  taken: ReadonlySet<string>,
): SharedValues {
  const variables = texts.map(variableOf);
  const indexes = new Map(names.map((name, index) => [name, index]));
  const entriesOf = (host: number): readonly number[] => {
    const shared = sharedOf[host] ?? none;
    return [...lists.at(host), ...(shared === none ? [] : sharedLists.at(shared))];
  };
  const printed = (entries: readonly number[]): string[] =>
    entries.map((entry) => texts[entry] ?? '').sort(byCodePoint);
  const carriedBy = names.map((): ReadonlySet<string | undefined>[] => []);
  const usedNames = new Set(taken);
  const carriers = whole.flatMap((carrier) => {
    const carried = new Set<string | undefined>(carrier.variables);
    const members = carrier.hosts.flatMap((name) => indexes.get(name) ?? []);
    for (const host of members) carriedBy[host]?.push(carried);
    const valuesOf = (host: number): readonly number[] =>
      entriesOf(host).filter((entry) => carried.has(variables[entry]));
    // A selection changes a few values, such as `inventory_services`, and not on all hosts alike.
    return [
      ...groupedBy(members, (host) =>
        valuesOf(host)
          .toSorted((a, b) => a - b)
          .join(),
      ).values(),
    ].map((hosts) => {
      const entries = printed(valuesOf(hosts[0]));
      const name = carrierName(entries, usedNames);
      usedNames.add(name);
      return { name, hosts: hosts.map((host) => names[host] ?? ''), entries };
    });
  });
  return {
    carriers: carriers.sort((left, right) => byCodePoint(left.name, right.name)),
    ownEntries: (host) =>
      printed(
        entriesOf(host).filter(
          (entry) => !carriedBy[host]?.some((carried) => carried.has(variables[entry])),
        ),
      ),
  };
}
