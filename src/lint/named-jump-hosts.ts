/**
 * Finds a `proxy_jump` string that is the name of a host of the inventory. ssh gets only the name,
 * and none of that host's settings.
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
  const owners = filesOf(linted).flatMap((file) => [
    ...file.hosts.map((host) => host.written ?? host),
    ...file.amendments,
    ...file.tags.flatMap((tag) => tag.transportLayer ?? []),
    ...(file.hostDefaults ? [file.hostDefaults] : []),
  ]);
  return [...new Set(owners.map((owner) => ownJump(owner)?.value))].flatMap((value) => {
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
