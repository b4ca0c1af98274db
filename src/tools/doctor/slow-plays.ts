/** Suggests the inventory plugin for a large inventory that Ansible still reads as a script. */
import type { System } from '../../base/platform/system.js';
import { counted } from '../../base/text/counted.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { mayUsePlugin } from '../../ansible/environments/plugin-use.js';
import { describeWaste } from '../../lint/shared-values.js';
import type { CheckResult } from './finding.js';

/** From this many hosts, the plugin saves noticeable time even if the hosts have few values. */
export const minHostsForPlugin = 1000;

export function inspectSlowPlays(system: System, resolved: ResolvedInventory): CheckResult[] {
  if (mayUsePlugin(system, resolved.inventory.path)) return [];
  const cause = explainSlowStart(resolved);
  if (cause === undefined) return [];
  return [
    {
      subject: 'plugin',
      level: 'note',
      message: `plays start slowly, because ${cause}`,
      remedy: 'run `inventory-script init --plugin` in the folder where your plays run',
    },
  ];
}

function explainSlowStart(resolved: ResolvedInventory): string | undefined {
  const { length } = resolved.hosts;
  if (length >= minHostsForPlugin) return `Ansible reads ${counted(length, 'host')} from a script`;
  const steps = describeWaste(resolved, () => false);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}
