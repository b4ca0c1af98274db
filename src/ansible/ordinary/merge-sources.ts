/**
 * Merges a typed inventory with what Ansible has read from other sources. The groups are Ansible's. A
 * host keeps the layers of the typed inventory, and those of the other sources stand below or above them.
 */
import { memo, once } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { checkSelection, everything, type Selection } from '../../inventory/resolve/select.js';
import { spelledKeys } from '../layers/fold.js';
import { layersOf } from '../layers/host-layers.js';
import {
  listAllGroupLayers,
  type OpenInventory,
  type OtherLayers,
} from '../layers/open-inventory.js';
import { viewAsPlay } from '../layers/play-view.js';
import type { GroupLinks } from '../../inventory/vars-files/group-ranks.js';

/** `other` has read the groups of `typed` too. `earlier` are the files that Ansible reads before `typed`. */
export function mergeSources(
  typed: OpenInventory,
  other: OpenInventory,
  earlier: ReadonlySet<string>,
): OpenInventory {
  const merged = { typed: typed.select(everything).value, whole: other.select(everything).value };
  const [typedHosts, allHosts] = [byName(merged.typed), byName(merged.whole)];
  const { inventoryFolders, coreVersion } = other.readSettings(undefined);
  const { ansible } = merged.typed.inventory;
  const groupNames = new Set(spelledKeys(listAllGroupLayers(typed), []));
  const split = (layers: readonly Layer[]): Omit<OtherLayers, 'last'> => ({
    below: layers.filter(({ vars }) => earlier.has(vars.source.path)),
    above: layers.filter(({ vars }) => !earlier.has(vars.source.path)),
  });
  const findOtherLayers = (name: string): OtherLayers | undefined => {
    const [host, own] = [allHosts.get(name), typedHosts.get(name)];
    const stages = host?.files && other.listHostLayers(host, host.files);
    const keys = (): string[] =>
      own ? spelledKeys(layersOf(own, merged.typed.inventory), []) : [];
    const ownNames = once(() => new Set(keys().map((key) => variableName(key, ansible))));
    const last = omit(stages?.last ?? [], (key) => groupNames.has(key) || ownNames().has(key));
    const inline = stages?.host ?? [];
    return inline.length + last.length === 0 ? undefined : { ...split(inline), last };
  };
  const otherLayers = new Map<string, OtherLayers | undefined>();
  const select = createSelector(typed, merged);
  const { loadWhole } = other;
  const inventory: OpenInventory = {
    ...typed,
    sourceFiles: [...typed.sourceFiles, ...other.sourceFiles],
    unknownHosts: other.unknownHosts,
    // Ansible has fewer passwords than we may have.
    varsFiles: new Map([...other.varsFiles].filter(([, { unread }]) => unread === undefined)),
    merged: {
      sourceFiles: other.sourceFiles,
      listHostLayers: (host) => memo(otherLayers, host, findOtherLayers),
    },
    loadWhole: loadWhole && once(async () => mergeSources(typed, await loadWhole(), earlier)),
    select(selection) {
      const { value, diagnostics } = select(selection);
      return { value: viewAsPlay(inventory, value).value, diagnostics };
    },
    listHosts: () => other.listHosts(),
    listGroups: once(() => withPrioritySpans(other.listGroups(), typed.listGroups())),
    readSettings: (folder) => ({ ...typed.readSettings(folder), inventoryFolders, coreVersion }),
    listGroupLayers(group, settings) {
      const { below, above } = split(other.listGroupLayers(group, settings));
      return [...below, ...typed.listGroupLayers(group, settings), ...above];
    },
    listLayersForMembers: undefined,
    listHostLayers: (host, files) =>
      typedHosts.has(host.host.name) ? typed.listHostLayers(host, files) : {},
  };
  return inventory;
}

/** Ansible reports the priority of a group, but not the tag that sets it. Another source may have changed it. */
function withPrioritySpans(
  groups: readonly GroupLinks[],
  typedGroups: readonly GroupLinks[],
): readonly GroupLinks[] {
  const typedByName = new Map(typedGroups.map((group) => [group.name, group]));
  return groups.map((group) => {
    const { priority, prioritySpan } = typedByName.get(group.name) ?? {};
    return prioritySpan && priority === group.priority ? { ...group, prioritySpan } : group;
  });
}

function byName({ hosts }: ResolvedInventory): ReadonlyMap<string, ResolvedHost> {
  return new Map(hosts.map((host) => [host.host.name, host]));
}

/** Ansible has not seen the values of the typed inventory, so its final values say nothing about these variables. */
function omit(layers: readonly Layer[], isTyped: (name: string) => boolean): readonly Layer[] {
  return layers.flatMap((layer) => {
    const entries = layer.vars.entries.filter(({ key }) => !isTyped(key));
    return entries.length === 0 ? [] : { ...layer, vars: { ...layer.vars, entries } };
  });
}

/** The hosts that only other sources have come last. They have no tags, and only their name selects them. */
function createSelector(
  typed: OpenInventory,
  merged: NonNullable<ResolvedInventory['merged']>,
): (selection: Selection) => Outcome<ResolvedInventory> {
  const typedNames = new Set(typed.listHosts());
  const noTags = { names: [], withSpans: () => [] };
  const added = (merged.whole.listed ?? merged.whole).hosts
    .filter(({ host }) => !typedNames.has(host.name))
    .map(({ host, ...rest }): ResolvedHost => {
      const definition = { ...host.definition, tags: noTags };
      return { ...rest, host: { ...host, definition }, tags: [] };
    });
  return (selection) => {
    const named = new Set(selection.hosts);
    const hosts = selection.hosts.filter((name) => typedNames.has(name));
    const isAll = named.size + selection.tags.length === 0;
    const hasTyped = isAll || hosts.length + selection.tags.length > 0;
    const { value, diagnostics } = typed.select(isAll ? selection : { ...selection, hosts });
    const inventory = {
      ...value.inventory,
      hosts: [...value.inventory.hosts, ...added.map(({ host }) => host)],
    };
    const selected = [
      ...(hasTyped ? value.hosts : []),
      ...added.filter(({ host }) => isAll || named.has(host.name)),
    ];
    const unknown = checkSelection({ ...everything, hosts: selection.hosts }, inventory);
    return {
      value: { ...value, merged, inventory, hosts: selected },
      diagnostics: [...unknown, ...diagnostics],
    };
  };
}
