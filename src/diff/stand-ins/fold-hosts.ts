/**
 * Shortens the lists of hosts in a comparison that was made with *stand-ins*, the made-up hosts that take the place of
 * unknown ones. The stand-in `⟦web⟧` means any host of the group `web`. A change that reaches all stand-ins is shown as
 * reaching "any host".
 */
import type { UnknownHosts } from '../../ansible/layers/unknown-hosts.js';
import { oncePerObject } from '../../base/data/memo.js';
import {
  anyHost,
  hostOfNoGroup,
  isStandInName,
  nameStandIn,
  readStandInName,
  standInSource,
} from '../../base/text/stand-in-names.js';
import type { Comparison, Doubt } from '../model/comparison.js';
import { type Change, collectHosts } from '../model/model.js';
import { namesOf } from '../model/lists.js';

/** `allHosts` are those of the new side. The counts of hosts leave out the stand-ins. */
export function foldStandIns(
  comparison: Comparison,
  { standIns }: UnknownHosts,
  allHosts: readonly string[],
): Comparison {
  const shorten = createFolder(standIns, allHosts);
  const foldEntry = <Entry extends { readonly hosts: readonly string[] }>(entry: Entry): Entry => ({
    ...entry,
    hosts: shorten(entry.hosts),
  });
  const foldChange = (change: Change): Change => ({
    ...change,
    old: withoutMadeUpPlace(change.old),
    new: withoutMadeUpPlace(change.new),
    hosts: change.hosts && shorten(change.hosts),
  });
  // A doubt is a remark on what was not checked. Only two kinds of them list hosts.
  const foldDoubt = (doubt: Doubt): Doubt => {
    if (doubt.kind === 'version-change') return foldEntry(doubt);
    return doubt.kind === 'uncompared-file'
      ? { ...doubt, uncompared: foldEntry(doubt.uncompared) }
      : doubt;
  };
  const standInNames = new Set(namesOf(standIns));
  const touched = collectHosts(comparison.changes);
  return {
    ...comparison,
    hosts: {
      old: comparison.hosts.old - standInNames.size,
      new: comparison.hosts.new - standInNames.size,
      touched: allHosts.filter((host) => touched.has(host) && !standInNames.has(host)).length,
    },
    changes: comparison.changes.map(foldChange),
    notices: comparison.notices.map(foldChange),
    uncomparedTasks: comparison.uncomparedTasks && foldEntry(comparison.uncomparedTasks),
    loadFailures: comparison.loadFailures.map(foldEntry),
    doubts: comparison.doubts.map(foldDoubt),
  };
}

/** Removes a position in the made-up source of the stand-ins, which is no file that the user has. */
function withoutMadeUpPlace(side: Change['old']): Change['old'] {
  return side?.span?.source.path.endsWith(standInSource) ? { ...side, span: undefined } : side;
}

/**
 * Returns a function that shortens one list of hosts. A list with all hosts becomes "any host". Any other list loses
 * each stand-in that another one includes, as `⟦web⟧` includes `⟦web:&prod⟧`.
 */
export function createFolder(
  standIns: UnknownHosts['standIns'],
  allHosts: readonly string[],
): (hosts: readonly string[]) => readonly string[] {
  // A *guest* is a stand-in for a group or host that no play names. Only guests have `visits`, the plays that they
  // join. A list counts as "any host" even if it lacks the guests.
  const guests = new Set(standIns.flatMap(({ name, visits }) => (visits ? name : [])));
  // One stand-in may serve several groups that have the same plays and variables. It has `absorbed` the stand-ins of
  // those groups, and the list names them all.
  const absorbedBy = new Map(standIns.map(({ name, absorbed = [] }) => [name, absorbed]));
  const hostsWithoutGuests = allHosts.filter((host) => !guests.has(host));
  return oncePerObject((hosts: readonly string[]) => {
    const listed = new Set(hosts.flatMap((host) => [host, ...(absorbedBy.get(host) ?? [])]));
    // The implicit `localhost` is no host of the inventory, so "any host" does not include it.
    const hasImplicitHost = listed.has('localhost') && !hostsWithoutGuests.includes('localhost');
    if (hostsWithoutGuests.every((host) => listed.has(host)))
      return hasImplicitHost ? [anyHost, 'localhost'] : [anyHost];
    const isCoveredByWider = (name: string): boolean => {
      // If the list has the stand-in that is in no group, the change does not depend on the variables of a guest.
      if (guests.has(name)) return listed.has(hostOfNoGroup);
      if (!isStandInName(name)) return false;
      // A wider stand-in has only the first few of these groups.
      const { groups } = readStandInName(name);
      return groups.some((_group, index) => {
        const wider = nameStandIn(groups.slice(0, index + 1));
        return wider !== name && listed.has(wider);
      });
    };
    return [...listed].filter((name) => !isCoveredByWider(name));
  });
}
