/** The groups that Ansible makes of those that it receives, if `force_valid_group_names` lets it rename them. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { constructedGroup } from '../../inventory/model/safe-name.js';

interface Links {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly children: readonly string[];
}

/** Groups that get the same name become one, in the place of the first. */
export function renameGroups<Group extends Links>(groups: readonly Group[]): readonly Group[] {
  return [...groupedBy(groups, ({ name }) => constructedGroup(name))].map(([name, same]) => ({
    ...same[0],
    name,
    hosts: [...new Set(same.flatMap(({ hosts }) => hosts))],
    children: [...new Set(same.flatMap(({ children }) => children.map(constructedGroup)))],
  }));
}
