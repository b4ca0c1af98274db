/** Counts the final values of hosts against the heap, for commands that build large copies of them. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Source } from '../../base/source/source.js';
import { refuseMore, startTally } from '../../formats/yaml/read/too-large.js';
import { weighNode } from '../../formats/yaml/weigh-node.js';
import type { ResolvedHost, ResolvedInventory } from './resolved-host.js';

/** Each needs as much memory as this many values of a file. */
const weights = { ejectedHost: 40, ejectedValue: 2, valueAsYaml: 5 };

/** This stands for time, not memory: Ansible's time grows with the square of the number of groups. */
const weightOfEjectedTag = 500;

/** `eject` holds the values of all hosts at once, and Ansible's two readings of them. */
export function refuseEjecting(
  files: readonly Source[],
  { hosts, inventory }: ResolvedInventory,
): Diagnostic | undefined {
  const tally = startTally(files);
  for (const { source } of inventory.tags.values()) {
    const tooLarge = refuseMore(source, tally, weightOfEjectedTag, 'with a group for each tag');
    if (tooLarge !== undefined) return tooLarge;
  }
  for (const host of hosts) {
    const weight = weights.ejectedHost + weighValues(host) * weights.ejectedValue;
    const { source } = host.host.definition.name;
    const tooLarge = refuseMore(source, tally, weight, 'with the final values of all hosts');
    if (tooLarge !== undefined) return tooLarge;
  }
  return undefined;
}

/** The writer of YAML builds a large tree, for one host at a time. */
export function refuseYaml(
  files: readonly Source[],
  hosts: readonly ResolvedHost[],
): Diagnostic | undefined {
  const tally = startTally(files);
  let largest = 0;
  for (const host of hosts) {
    const weight = weighValues(host) * weights.valueAsYaml;
    if (weight <= largest) continue;
    const { source } = host.host.definition.name;
    const cause = `with the values of \`${host.host.name}\` as YAML`;
    const tooLarge = refuseMore(source, tally, weight - largest, cause);
    if (tooLarge !== undefined) return tooLarge;
    largest = weight;
  }
  return undefined;
}

function weighValues(host: ResolvedHost): number {
  return host.variables().reduce((sum, { value }) => sum + 1 + weighNode(value), 0);
}
