/**
 * Decides which groups a *join* can mean. A join is one group that `group_by` or `add_host` puts a host into, and its name
 * may be known only in part: `key: "os_{{ ansible_distribution }}"` can mean `os_Debian`, but not `web`.
 */
import { type Join, listGroupsBelow } from './joins.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import { canCreate } from '../playbooks/run-time.js';
import { compileGlob } from '../../inventory/patterns/glob.js';
import { findParents } from '../../inventory/vars-files/group-ranks.js';
import { matchHosts } from '../../ansible/output/host-pattern.js';
import { mayBeFact } from '../playbooks/locate-files.js';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import { reachableFrom } from '../../base/data/reachable.js';

export interface JoinTests {
  /** Whether the join can put a host into this very group. */
  readonly fits: (join: Join, group: string) => boolean;
  /** Whether it can make a host one of those that a part of a pattern selects, also through a parent or a wildcard. */
  readonly leadsTo: (join: Join, part: string) => boolean;
}

export function openJoinTests(inventory: ReadInventory): JoinTests {
  const fits: JoinTests['fits'] = (join, group) => {
    if (join.group === group || join.parents.includes(group)) return true;
    if (join.group !== undefined || group === 'all' || group === 'ungrouped') return false;
    // From here on, the name of the join has a template. It `isOpen` if it has no fixed text at all.
    if (!join.isOpen) return canCreate(join, group);
    // An open name may mean any group without hosts, which such a task is probably there to fill. Of the other groups, a
    // name made of facts means only those that look like a fact, and `add_host` only those that its task mentions.
    const isHost = inventory.hosts.has(group);
    if (!isHost && inventory.membersOf(group).length === 0) return true;
    return join.isOfFacts
      ? mayBeFact(group)
      : canCreate(join, group) || (join.how === 'group_by' && !isHost);
  };
  const parentsByGroup = once(() => findParents([...inventory.groups.values()]));
  // The groups whose full names a join has, with their parents in the inventory.
  const listKnownGroups = oncePerObject(({ group, parents }: Join) =>
    reachableFrom([group ?? [], parents].flat(), (name) => parentsByGroup().get(name)),
  );
  const mayLeadTo = (join: Join, part: string): boolean => {
    const groups = listKnownGroups(join);
    const isUnnamed = join.group === undefined;
    if (isPlainName(part))
      return (
        groups.has(part) ||
        (isUnnamed && listGroupsBelow(inventory, part).some((group) => fits(join, group)))
      );
    // The part has a wildcard or a subscript, or is a regular expression, which starts with `~`.
    if ([...groups].some((group) => selectsGroup(part, group))) return true;
    return (
      isUnnamed &&
      (join.isOpen ||
        part.startsWith('~') ||
        join.patterns.some((texts) => compileGlob(part)(texts.join(''))))
    );
  };
  const answers = oncePerObject((join: Join) => oncePerKey((part) => mayLeadTo(join, part)));
  return {
    fits,
    leadsTo: (join, part) =>
      join.group !== undefined && !/[~*?[]/.test(part)
        ? listKnownGroups(join).has(part)
        : answers(join)(part),
  };
}

/** Whether a part of a pattern is just the name of a group or host. */
export function isPlainName(part: string): boolean {
  return /^[\w.-]+$/.test(part);
}

/** Tries the part on an inventory that has only this group, with one host that no part can name. */
function selectsGroup(part: string, name: string): boolean {
  const hosts = ['\0'];
  const groups = new Map([[name, { name, hosts, children: [], vars: undefined }]]);
  const inventory = { groups, hosts: new Set<string>(), membersOf: () => hosts };
  return matchHosts(inventory, [{ value: part, span: nowhere }]).value.length > 0;
}
