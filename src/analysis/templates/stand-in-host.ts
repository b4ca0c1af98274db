/** What a template cannot know if the hosts of the inventory are made up. */
import { isStandInName } from '../../base/text/stand-in-names.js';
import { stopAtRunTime } from './members.js';
import type { HostVariables } from './template-inventory.js';

/** Among stand-ins, a template cannot know the hosts and groups, nor the name of its own host. */
export function withoutMembership(host: string): Pick<HostVariables, 'getRaw'> {
  const names = [
    'groups',
    'hostvars',
    'group_names',
    ...(isStandInName(host)
      ? ['inventory_hostname', 'inventory_hostname_short', 'ansible_host']
      : []),
  ];
  return {
    getRaw: (name) =>
      names.includes(name) ? stopAtRunTime(`\`${name}\` needs the real hosts`) : undefined,
  };
}
