/** `eject` holds the final values of all hosts at once, and Ansible's two readings of them. So it counts them first. */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { refuseMore, startTally } from '../../formats/yaml/read/too-large.js';
import { weighNode } from '../../formats/yaml/weigh-node.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';

/** Each needs as much memory as this many values of a file. */
const weights = { host: 40, value: 2 };

export function refuseManyValues(
  { sourceFiles }: OpenInventory,
  { hosts }: ResolvedInventory,
): Diagnostic | undefined {
  const [entryFile] = sourceFiles;
  if (entryFile === undefined) return undefined;
  const tally = startTally(sourceFiles);
  for (const host of hosts) {
    const values = host.variables().reduce((sum, { value }) => sum + 1 + weighNode(value), 0);
    const weight = weights.host + values * weights.value;
    const tooLarge = refuseMore(entryFile, tally, weight, 'with the final values of all hosts');
    if (tooLarge !== undefined) return tooLarge;
  }
  return undefined;
}
