/**
 * Finds a `proxy_jump` in a typed inventory that is the bare name of one of its hosts. ssh gets only the name, and none
 * of that host's settings:
 *
 *     proxy_jump: bastion            # reported
 *     proxy_jump: {host: bastion}    # has the address, user and key of `bastion`
 */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { ownJump } from '../inventory/model/jumps.js';
import { publicText } from '../inventory/resolve/connection-settings.js';
import { writeText } from '../formats/yaml/advice.js';
import { plain, type Finding } from './finding.js';
import { filesOf, inventoryOf, type Linted } from './linted.js';
import { once } from '../base/data/memo.js';

export function findNamedJumpHosts(linted: Linted): Finding[] {
  const hostNames = once(() => new Set(inventoryOf(linted).hosts.map((host) => host.name)));
  // All that can have a `transport`, and so a `proxy_jump`. A host counts as it is `written`, without what it inherits.
  // An amendment is an entry of `hosts` that changes a host which is defined elsewhere.
  const transportOwners = filesOf(linted).flatMap((file) => [
    ...file.hosts.map((host) => host.written ?? host),
    ...file.amendments,
    ...file.tags.flatMap((tag) => tag.transportLayer ?? []),
    ...(file.hostDefaults ? [file.hostDefaults] : []),
  ]);
  return [...new Set(transportOwners.map((owner) => ownJump(owner)?.value))].flatMap((value) => {
    // Undefined for a template or a secret.
    const name = publicText(value);
    if (value === undefined || name === undefined || !hostNames().has(name)) return [];
    return plain(
      diagnostic(
        'lint/jump-host-name',
        value,
        `ssh gets only the name \`${name}\`, not the address, user and key of the host \`${name}\``,
        { help: writeText(`{host: ${name}}`, { lead: 'proxy_jump: ' }) },
      ),
    );
  });
}
