/**
 * Writes the variables that `defaults` and `group_variables: true` give to `all` and to the groups of tags.
 * Loads late: only inventories with one of them need it.
 */
import { nodeToJson, type JsonStyle } from '../../inventory/model/json.js';
import { findInlineVariables } from '../../inventory/resolve/inline-variables.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { Group } from '../../inventory/resolve/groups.js';
import { withUpstreamVariablesOnGroups } from './unknown.js';

export function withGroupVariables(
  resolved: ResolvedInventory,
  groups: readonly Group[],
  style: JsonStyle,
): readonly Group[] {
  const written = findInlineVariables(resolved);
  const variables =
    resolved.inventory.upstreams.length > 0 ? withUpstreamVariablesOnGroups(written) : written;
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
