/** Suggests the inventory plugin if plays would start much sooner with it. */
import type { System } from '../../base/platform/system.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { mayUsePlugin } from '../../ansible/environments/plugin-use.js';
import { describeWaste } from '../../lint/shared-values.js';
import type { CheckResult } from './finding.js';

export function inspectSlowPlays(system: System, resolved: ResolvedInventory): CheckResult[] {
  const steps = describeWaste(resolved, () => mayUsePlugin(system, resolved.inventory.path));
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  if (step.value === undefined) return [];
  return [
    {
      subject: 'plugin',
      level: 'note',
      message: `plays start slowly, because ${step.value}`,
      remedy: 'run `inventory-script init --plugin` in the folder where your plays run',
    },
  ];
}
