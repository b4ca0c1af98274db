/**
 * Keeps the proof for kept files small. If the same files set two variables, and the sources set neither, the same
 * file wins both on every host. So Ansible needs to report only one of them, and a file with 30 variables of its own
 * costs no more than a file with one. Likewise, one host stands for all that get a variable from the same places.
 */
import {
  ownersOf,
  variablesOf,
  type AnsibleInventory,
} from '../../../ansible/ask/ansible-document.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo } from '../../../base/data/memo.js';
import { rankGroups } from '../../../inventory/vars-files/group-ranks.js';
import type { KeptFiles } from './kept-files.js';

/**
 * The names that a typed inventory may set by itself, such as `inventory_tags` or the variable for the socket of a
 * jump.
 */
const derivedName = /^(?:ansible|inventory)_/;

/** The variables of the kept files for which another variable stands. */
export function listRedundantNames(
  inventory: AnsibleInventory,
  { byPath, mergesMaps }: KeptFiles,
): readonly string[] {
  // The keys of merged maps have winners of their own.
  if (mergesMaps) return [];
  const inlineNames = new Set(
    ownersOf(inventory).flatMap((owner) => [...variablesOf(inventory, owner).keys()]),
  );
  const filesByName = new Map<string, Set<number>>();
  for (const [index, { vars }] of [...byPath.values()].entries())
    for (const { key } of vars.entries)
      if (!inlineNames.has(key) && !derivedName.test(key))
        memo(filesByName, key, () => new Set()).add(index);
  const alike = groupedBy(filesByName, ([, files]) => [...files].join());
  return [...alike.values()].flatMap(([, ...others]) => others.map(([name]) => name));
}

/** Up to this many hosts, all are compared, so that an error can name each. */
const maxUnsampled = 500;

/** Hosts that together have every contest between the places that set a variable. Undefined for all hosts. */
export function listSampleHosts(
  inventory: AnsibleInventory,
  { byPath, mergesMaps }: KeptFiles,
  dropped: readonly string[],
): readonly string[] | undefined {
  if (mergesMaps || inventory.hosts.length <= maxUnsampled) return undefined;
  const skipped = new Set(dropped);
  const files = groupedBy(byPath, ([, { kind, owner }]) => `${kind} ${owner}`);
  const listSettings = (
    kind: 'group' | 'host',
    name: string,
  ): readonly (readonly [name: string, place: string])[] => {
    // What a host sets itself has the same rank on every host.
    const label = (place: string): string =>
      kind === 'group' ? `${name} ${place}` : place.replace(/host_vars\/.*/, '');
    return [
      ...Array.from(
        variablesOf(inventory, { kind, name }).keys(),
        (key) => [key, label('')] as const,
      ),
      ...(files.get(`${kind}_vars ${name}`) ?? []).flatMap(([path, { vars }]) =>
        vars.entries.flatMap(({ key }) => (skipped.has(key) ? [] : [[key, label(path)] as const])),
      ),
    ];
  };
  const ofGroups = new Map(
    Array.from(inventory.groups.keys(), (name) => [name, listSettings('group', name)]),
  );
  const groupsOf = rankGroups([...inventory.groups.values()]);
  const seen = new Set<string>();
  return inventory.hosts.filter((host, index) => {
    const own = listSettings('host', host);
    const shared = ['all', ...groupsOf(host).map(({ name }) => name)].flatMap(
      (name) => ofGroups.get(name) ?? [],
    );
    const { size } = seen;
    for (const contest of groupedBy([...shared, ...own], ([name]) => name).values())
      seen.add(contest.join());
    // The socket of a jump follows from the value.
    return index === 0 || seen.size > size || own.some(([name]) => name.endsWith('_args'));
  });
}
