/** Takes the disabled hosts out of a resolved inventory. Their groups stay, even if they are then empty. */
import { isDisabled, withoutDisabled } from '../model/disabled-hosts.js';
import type { ResolvedInventory } from './resolved-host.js';

export function leaveOutDisabled(whole: ResolvedInventory): ResolvedInventory {
  const names = new Set(whole.inventory.hosts.filter(isDisabled).map(({ name }) => name));
  const groups = [...whole.groups].map(([name, group]) => {
    const hosts = new Map([...group.hosts].filter(([host]) => !names.has(host)));
    return [name, { ...group, hosts }] as const;
  });
  return {
    ...whole,
    inventory: withoutDisabled(whole.inventory),
    hosts: whole.hosts.filter(({ host }) => !isDisabled(host)),
    groups: new Map(groups),
    withDisabled: whole,
  };
}
