/** Selects the hosts and values that are eligible for an inventory's carrier groups. */
import type { JsonStyle } from '../../inventory/model/json.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { transportVariables } from '../../inventory/resolve/transport.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { shareValues, type SharedValues } from './carriers.js';
import { buildGroups, type Group } from '../../inventory/resolve/groups.js';
import { HostEntries, variableOf } from './host-entries.js';
import { entryMakers, interleave } from './host-variables.js';
import { withUpstreamVariables } from './unknown.js';
import { withSecretNames } from './secret-names.js';
import { selectCarriers } from './select-carriers.js';

const priority = 'ansible_group_priority';

export const carrierPriority = 1000;

/** Moves shared values to groups. `groups` are the other groups of the hosts. */
export function carriersOf(
  resolved: ResolvedInventory,
  groups: readonly Group[],
  style: JsonStyle,
  indent: string,
): SharedValues {
  const { hosts, inventory } = resolved;
  const entries = entriesOfHosts(resolved, style, indent);
  const variables = new Set([priority]);
  // On a group, the socket of a route would lose to `group_vars`.
  if (inventory.socketFolders?.length) variables.add('ansible_control_path');
  if (inventory.upstreams.length > 0) for (const name of sensitiveNames(hosts)) variables.add(name);
  const names = new Set([...groups.map(({ name }) => name), ...entries.names]);
  const { carriers, ownEntries } = resolved.resolveAll
    ? selectCarriers(carrierNames(resolved.resolveAll()), entries, names)
    : shareValues(entries, {
        // Ansible removes a host from `ungrouped` if any other group lists it.
        hosts: new Set(groups.find(({ name }) => name === 'ungrouped')?.hosts),
        variables,
        names,
      });
  const first = `"${priority}": ${carrierPriority}`;
  return {
    carriers: carriers.map(({ name, hosts: members, entries: shared }) => ({
      name,
      hosts: members,
      entries: [first, ...shared].sort(byCodePoint),
    })),
    ownEntries,
  };
}

/** Collects the entries of all hosts. Hosts with the same tags and no `vars` share one list. */
function entriesOfHosts(
  resolved: ResolvedInventory,
  style: JsonStyle,
  indent: string,
): HostEntries {
  const entries = new HostEntries();
  const { partsOf, entryOf } = entryMakers(resolved, style, indent, entries.numberOf);
  // Such hosts share one array of merged variables, unless they have values of upstreams.
  const mayShare = resolved.inventory.upstreams.length === 0;
  const shared = new Map<readonly Variable[], number>();
  for (const host of resolved.hosts) {
    const { name, definition } = host.host;
    const variables = host.variables();
    const parts = partsOf(host, transportVariables(host.host));
    if (
      !mayShare ||
      host.isAlone ||
      definition.vars !== undefined ||
      parts.some(({ slot }) => slot.isMerged)
    ) {
      entries.add(name, interleave(variables, parts, entryOf));
      continue;
    }
    const list = memo(shared, variables, () => entries.addShared(variables.map(entryOf)));
    entries.add(
      name,
      parts.map(({ entry }) => entry),
      list,
    );
  }
  return entries;
}

/**
 * Finds the variables that are secret on any host. A carrier's name is a hash of its values, so it
 * could be used to confirm a guessed secret.
 */
function sensitiveNames(hosts: readonly ResolvedHost[]): ReadonlySet<string> {
  const answers = new Map<Node, boolean>();
  const names = new Set<string>();
  for (const host of hosts) {
    for (const { name, value } of [
      ...host.variables(),
      ...transportVariables(host.host),
      ...host.composed,
    ]) {
      const isSecret = memo(answers, value, () => holdsSensitive(value));
      if (isSecret) names.add(name).add(safeName(name));
    }
  }
  return names;
}

/** A carrier group without its values. */
interface CarrierNames {
  readonly name: string;
  readonly hosts: readonly string[];
  /** The names that Ansible receives. */
  readonly variables: readonly string[];
}

/**
 * The carrier groups that Ansible receives, by name. Empty with `variables: hosts`.
 */
export function carrierNames(resolved: ResolvedInventory): readonly CarrierNames[] {
  if (resolved.merged) return carrierNames(resolved.merged.typed);
  if (resolved.inventory.ansible.variables === 'hosts') return [];
  const style = { unit: '', redact: false, markTemplates: true };
  const complete = completeForAnsible(resolved);
  return carriersOf(complete, buildGroups(complete), style, '').carriers.map(
    ({ name, hosts, entries }) => ({
      name,
      hosts,
      variables: entries.map(variableOf).filter((variable) => variable !== priority),
    }),
  );
}

/** Maps a host's variables to their carrier groups, using the names that Ansible receives. */
export type CarriedVariables = (host: string) => ReadonlyMap<string, string>;

/** Which variables are set on carrier groups instead of hosts. */
export function carriedVariables(resolved: ResolvedInventory): CarriedVariables {
  const byHost = new Map<string, Map<string, string>>();
  for (const { name, hosts, variables } of carrierNames(resolved)) {
    for (const host of hosts) {
      const carried = byHost.get(host) ?? new Map<string, string>();
      for (const variable of variables) carried.set(variable, name);
      byHost.set(host, carried);
    }
  }
  return (host) => byHost.get(host) ?? new Map<string, string>();
}

/** Adds the variables that only inventories with upstreams or with files of git-crypt need. */
export function completeForAnsible(resolved: ResolvedInventory): ResolvedInventory {
  const { upstreams, hasProtectedFiles, services } = resolved.inventory;
  const complete = upstreams.length === 0 ? resolved : withUpstreamVariables(resolved);
  return hasProtectedFiles && services.size > 0 ? withSecretNames(complete) : complete;
}
