/**
 * For an inventory whose hosts are *stand-ins*: made-up hosts that take the place of real ones which could not be
 * listed. A template that reads who these hosts are gets an unknown result.
 */
import { isStandInName } from '../../base/text/stand-in-names.js';
import type { HostVariables } from './template-inventory.js';
import { stopFor } from './convert-value.js';

/** Ends an evaluation that reads the hosts and groups, or the name of its own host if that is a stand-in. */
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
      names.includes(name) ? stopFor('run-time', `\`${name}\` needs the real hosts`) : undefined,
  };
}
