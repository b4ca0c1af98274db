/**
 * Writes the variables that `defaults` and `group_variables: true` give to `all` and to the groups of tags.
 * Loads late: only inventories with one of them need it.
 */
import { nodeToJson, type JsonStyle } from '../../inventory/model/json.js';
import {
  findCrossingVariables,
  findInlineVariables,
  type GroupVariables,
} from '../../inventory/resolve/inline-variables.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { Group } from '../../inventory/resolve/groups.js';
import { withUpstreamVariablesOnGroups } from './unknown.js';

export function withGroupVariables(
  resolved: ResolvedInventory,
  groups: readonly Group[],
  style: JsonStyle,
): readonly Group[] {
  const variables = complete(resolved, findInlineVariables(resolved));
  return groups.map((group) => {
    const values = variables.get(group.name);
    if (values === undefined) return group;
    const entries = [...values].map(
      ([name, value]) =>
        `${JSON.stringify(name)}: ${nodeToJson(value, style, style.unit.repeat(3))}`,
    );
    return { ...group, entries };
  });
}

/** Group → its copies of `vars`, with the variables that upstreams add for them. The plugin keeps these from other inventories. */
export function listCopiedVariables(
  resolved: ResolvedInventory,
): ReadonlyMap<string, readonly string[]> {
  const crossing = complete(resolved, findCrossingVariables(resolved));
  return new Map(
    [...complete(resolved, findInlineVariables(resolved))].map(([group, values]) => [
      group,
      [...values.keys()].filter((name) => crossing.get(group)?.has(name) !== true),
    ]),
  );
}

function complete({ inventory }: ResolvedInventory, written: GroupVariables): GroupVariables {
  return inventory.upstreams.length > 0 ? withUpstreamVariablesOnGroups(written) : written;
}
