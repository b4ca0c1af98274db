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

/**
 * A `Join` has a `group` if its name is known, and otherwise `patterns` with the fixed text of the name. Its `parents`
 * are the groups that the task makes it a child of.
 */
export interface JoinTests {
  /** Whether the join can put a host into this very group. */
  readonly fits: (join: Join, group: string) => boolean;
  /**
   * Whether the join can make a host match one part of a host pattern, such as `os_*` in `hosts: os_*:!db`. That may
   * also happen through a parent group.
   */
  readonly leadsTo: (join: Join, part: string) => boolean;
}

export function openJoinTests(inventory: ReadInventory): JoinTests {
  const fits: JoinTests['fits'] = (join, group) => {
    if (join.group === group || join.parents.includes(group)) return true;
    if (join.group !== undefined || group === 'all' || group === 'ungrouped') return false;
    // From here on, the name of the join has a template. If it also has fixed text, the group must fit that.
    if (!join.isOpen) return canCreate(join, group);
    // The name is only a template, as in `key: "{{ kind }}"`. It may mean any group without hosts, which such a task is
    // probably there to fill.
    const isHost = inventory.hosts.has(group);
    if (!isHost && inventory.membersOf(group).length === 0) return true;
    // A name that is made of facts means only a group that looks like a fact, such as `Debian`.
    if (join.isOfFacts) return mayBeFact(group);
    // `add_host` means only the groups that its loop or `vars` mention, while `group_by` may mean any group.
    return canCreate(join, group) || (join.how === 'group_by' && !isHost);
  };
  const parentsByGroup = once(() => findParents([...inventory.groups.values()]));
  // The groups whose full names a join has, with their parents in the inventory.
  const listKnownGroups = oncePerObject(({ group, parents }: Join) =>
    reachableFrom([group ?? [], parents].flat(), (name) => parentsByGroup().get(name)),
  );
  const mayLeadTo = (join: Join, part: string): boolean => {
    const groups = listKnownGroups(join);
    const hasTemplatedName = join.group === undefined;
    if (isPlainName(part))
      return (
        groups.has(part) ||
        (hasTemplatedName && listGroupsBelow(inventory, part).some((group) => fits(join, group)))
      );
    // The part has a wildcard or a subscript, or is a regular expression, which starts with `~`.
    if ([...groups].some((group) => selectsGroup(part, group))) return true;
    // A templated name may match if it has no fixed text, if the part is a regular expression, or if the part matches
    // the fixed text alone, as `os_*` matches `os_`.
    return (
      hasTemplatedName &&
      (join.isOpen ||
        part.startsWith('~') ||
        join.patterns.some((texts) => compileGlob(part)(texts.join(''))))
    );
  };
  const cachedAnswers = oncePerObject((join: Join) => oncePerKey((part) => mayLeadTo(join, part)));
  return {
    fits,
    // A known name against a part without a wildcard, subscript or `~` is a mere lookup, and needs no cache.
    leadsTo: (join, part) =>
      join.group !== undefined && !/[~*?[]/.test(part)
        ? listKnownGroups(join).has(part)
        : cachedAnswers(join)(part),
  };
}

/** Whether a part of a pattern is just the name of a group or host. */
export function isPlainName(part: string): boolean {
  return /^[\w.-]+$/.test(part);
}

/**
 * Whether a part of a pattern selects a group. It is tried on an inventory that has only this group, with one host that
 * no part can name.
 */
function selectsGroup(part: string, name: string): boolean {
  const hosts = ['\0'];
  const groups = new Map([[name, { name, hosts, children: [], vars: undefined }]]);
  const inventory = { groups, hosts: new Set<string>(), membersOf: () => hosts };
  return matchHosts(inventory, [{ value: part, span: nowhere }]).value.length > 0;
}
