/**
 * Finds hosts that are also defined in another inventory used by the same plays. For each variable,
 * the last inventory wins. The exception is values stored in groups (`variables: groups`), which a
 * host variable from any inventory overrides.
 */
import { resolve } from 'node:path';
import { validatePath, type Resolution } from '../../inventory/pipeline.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import type { CheckResult } from './finding.js';

/**
 * Compares the hosts of an inventory with those of the inventories at `otherPaths`, which may be
 * relative.
 */
export function inspectSources(
  system: System,
  { resolved }: Resolution,
  otherPaths: readonly string[],
): readonly CheckResult[] {
  const hostNames = new Set(resolved.hosts.map(({ host }) => host.name));
  return otherPaths.flatMap((otherPath): CheckResult[] => {
    const path = resolve(system.cwd, otherPath);
    const file = system.kindOf(path) === 'folder' ? resolve(path, 'inventory.yaml') : path;
    const otherResolution = validatePath(system, file);
    const name = displayName(system, file);
    if (!otherResolution.valid)
      return [
        {
          subject: 'inventory',
          level: 'error',
          message: `\`${name}\` is not valid, so its hosts cannot be compared`,
        },
      ];
    const shared = otherResolution.resolved.hosts
      .map(({ host }) => host.name)
      .filter((host) => hostNames.has(host));
    const hasCarriers = [resolved, otherResolution.resolved].some(
      ({ inventory }) => inventory.ansible.variables === 'groups',
    );
    if (shared.length === 0 || !hasCarriers) return [];
    const quotedNames = shared.slice(0, 3).map((host) => `\`${host}\``);
    const suffix = shared.length > 3 ? ` and ${shared.length - 3} more` : '';
    return [
      {
        subject: 'inventory',
        level: 'warning',
        message: `${quotedNames.join(', ')}${suffix} ${shared.length === 1 ? 'is' : 'are'} also in \`${name}\`; with \`variables: groups\` the order of the inventories does not determine which values win`,
        remedy: 'define each host in one inventory, or set `variables: hosts` in both',
      },
    ];
  });
}
