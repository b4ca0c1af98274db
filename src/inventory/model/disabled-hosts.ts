/**
 * Hosts with `disabled`. Ansible does not get them, so they are not among the `hosts` of an
 * inventory. They are still checked, and other hosts can jump through them.
 */
import type { Related } from '../../base/diagnostics/diagnostic.js';
import type { Host, Inventory } from './inventory.js';

export function isDisabled({ definition: { disabled } }: Host): boolean {
  return disabled !== undefined && disabled.value !== false;
}

/** Why a host is disabled; undefined if it is not, or if no reason is written. */
export function findReason({ definition: { disabled } }: Host): string | undefined {
  return typeof disabled?.value === 'string' ? disabled.value : undefined;
}

/** The fields that mark a disabled host in JSON; none for another host. */
export function disabledFields(host: Host): { readonly disabled?: true; readonly reason?: string } {
  const reason = findReason(host);
  return isDisabled(host) ? { disabled: true, ...(reason !== undefined && { reason }) } : {};
}

/** "host `web07` is disabled: new disk". */
export function describeDisabled(host: Host): string {
  const reason = findReason(host);
  return `host \`${host.name}\` is disabled${reason === undefined ? '' : `: ${reason}`}`;
}

/** The place at which a host is disabled, for a message. */
export function locateDisabling({ name, definition }: Host): Related {
  return {
    span: definition.disabled?.span ?? definition.name,
    message: `\`${name}\` is disabled here`,
  };
}

export function withoutDisabled(inventory: Inventory): Inventory {
  const { hosts } = inventory;
  return hosts.some(isDisabled)
    ? { ...inventory, hosts: hosts.filter((host) => !isDisabled(host)), allHosts: hosts }
    : inventory;
}

/** The inventory as it is with `--include-disabled`. */
export function withDisabled(inventory: Inventory): Inventory {
  const { allHosts } = inventory;
  return allHosts === undefined
    ? inventory
    : { ...inventory, hosts: allHosts, allHosts: undefined };
}

/** The disabled hosts that Ansible does not get. Empty with `--include-disabled`. */
export function listLeftOut({ allHosts = [] }: Inventory): readonly Host[] {
  return allHosts.filter(isDisabled);
}
