/** Gives hosts their tags, services and variables. Hosts with the same tags share everything derived from those tags. */
import { memo } from '../../base/data/memo.js';
import type { Host, HostDefinition, Inventory } from '../model/inventory.js';
import type { Membership } from './constructed-groups.js';
import type { ComposedVariable, ResolvedHost, ResolvedInventory } from './resolved-host.js';
import { everything, hostSelector, type Selection } from './select.js';
import { assignServices, type Members } from './services.js';
import { tagSetsOf, type TagSet } from './tag-sets.js';
import { createMerger, type Variable, type VariableMerger } from './variables.js';

/** Merges all hosts of an inventory for a question on the side. It reports nothing, and evaluates no expression. */
export function mergeQuietly(inventory: Inventory, usesMarkers: boolean): ResolvedInventory {
  const ignore = (): void => undefined;
  const merger = createMerger(inventory, usesMarkers, {
    marked: ignore,
    duplicate: ignore,
    badAppend: ignore,
  });
  const hosts = resolveMembers(selectHosts(inventory, everything), everything, merger);
  return { inventory, hosts, names: merger.names, groups: new Map(), effective: new Set() };
}

/** The selected hosts that have one tag set. */
interface SelectedHosts extends Members {
  readonly names: string[];
  readonly hosts: Host[];
  /** The index of each host among all selected hosts. */
  readonly positions: number[];
}

/** The selected hosts by tag set, in file order. */
export function selectHosts(
  inventory: Inventory,
  selection: Selection,
): ReadonlyMap<TagSet, SelectedHosts> {
  const setOf = tagSetsOf(inventory);
  const isSelected = hostSelector(selection, inventory);
  const members = new Map<TagSet, SelectedHosts>();
  let count = 0;
  for (const host of inventory.hosts) {
    const set = setOf(host.definition);
    if (!isSelected(host, set)) continue;
    const selected = members.get(set);
    if (selected === undefined) {
      members.set(set, {
        names: [host.name],
        hosts: [host],
        positions: [count++],
        listed: host.definition.tags.names,
        assigned: assignServices(set, inventory.services),
      });
    } else {
      selected.names.push(host.name);
      selected.hosts.push(host);
      selected.positions.push(count++);
    }
  }
  return members;
}

/** Resolves the hosts in file order. Shared data is computed once per tag set. */
export function resolveMembers(
  members: ReadonlyMap<TagSet, SelectedHosts>,
  selection: Selection,
  merger: VariableMerger,
): ResolvedHost[] {
  const selectedServices = new Set(selection.services);
  const resolved: ResolvedHost[] = [];
  for (const [set, { hosts, positions, assigned }] of members) {
    const services =
      selectedServices.size === 0
        ? assigned
        : assigned.filter((assignment) => selectedServices.has(assignment.service.name));
    const isAlone = hosts.length === 1;
    const variablesOf = variablesOfSet(set, isAlone, merger);
    for (const [index, host] of hosts.entries()) {
      resolved[positions[index] ?? 0] = {
        host,
        tags: set.tags,
        services,
        isAlone,
        variables: variablesOf(host),
        composed: noVariables,
        constructedGroups: noGroups,
      };
    }
  }
  return resolved;
}

/**
 * Creates the `variables` function for each host of a tag set. Results shared by the whole set or
 * by a range are cached. For a single host, the variables are merged again on every call.
 */
function variablesOfSet(
  set: TagSet,
  isAlone: boolean,
  merger: VariableMerger,
): (host: Host) => () => readonly Variable[] {
  const tagVariables = cacheIf(!isAlone, () => merger.ofTags(set.tags));
  const shared = cacheIf(!isAlone, () => merger.settled(tagVariables()));
  // Defined here and not for each host, so that a host retains only one closure.
  const mergeWith = (definition: HostDefinition) => (): readonly Variable[] =>
    merger.settled(merger.withOwn(tagVariables(), definition.vars));
  const cachedMergeWith = (definition: HostDefinition): (() => readonly Variable[]) =>
    cacheIf(true, mergeWith(definition));
  let variablesByDefinition: Map<HostDefinition, () => readonly Variable[]> | undefined;
  return ({ name, definition }) => {
    if (definition.vars === undefined) return shared;
    if (definition.name.name === name) return mergeWith(definition);
    // The hosts of a range, such as `web[1:3]`, have one definition, so they share its result.
    variablesByDefinition ??= new Map();
    return memo(variablesByDefinition, definition, cachedMergeWith);
  };
}

/**
 * Caches the result of `make` only if it is shared, so that nothing is retained for a single host.
 */
function cacheIf<T>(isShared: boolean, make: () => T): () => T {
  if (!isShared) return make;
  let value: T | undefined;
  return () => (value ??= make());
}

const noVariables: readonly ComposedVariable[] = [];

function noGroups(): readonly Membership[] {
  return [];
}
