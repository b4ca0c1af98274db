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

export function findNamedJumpHosts(linted: Linted): Finding[] {
  let names: ReadonlySet<string> | undefined;
  const owners = filesOf(linted).flatMap((file) => [
    ...file.hosts.map((host) => host.written ?? host),
    ...file.amendments,
    ...file.tags.flatMap((tag) => tag.transportLayer ?? []),
    ...(file.hostDefaults === undefined ? [] : [file.hostDefaults]),
  ]);
  return [...new Set(owners.map((owner) => ownJump(owner)?.value))].flatMap((value) => {
    const name = publicText(value);
    if (value === undefined || name === undefined) return [];
    names ??= new Set(inventoryOf(linted).hosts.map((host) => host.name));
    if (!names.has(name)) return [];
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
