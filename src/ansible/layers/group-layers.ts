/** The values that `defaults` and `group_variables` put on the groups of a typed inventory, as layers that Ansible combines. */
import { memo, once } from '../../base/data/memo.js';
import { nowhere, spanOf } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { constructedGroup } from '../../inventory/model/safe-name.js';
import { findGroupVariables } from '../../inventory/resolve/group-variables.js';
import type { Layer, RankedGroup } from '../../inventory/resolve/layer.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { PlaySettings } from '../vars-files/play-settings.js';
import { indexSecondNames, listNamesOfGroup } from '../../inventory/model/tag-groups.js';
import { listAllDefaults } from '../../inventory/resolve/defaults.js';
import { splitDefaults } from './default-layers.js';

type ListLayers = (group: RankedGroup, settings: PlaySettings) => readonly Layer[];

export interface GroupLayers {
  /** Lists all values that a group carries. A host gets them if a play or another source puts it into the group. */
  readonly listAll: ListLayers;
  /**
   * Lists the values of a group that can change a host which the inventory itself puts there. These are its `defaults`.
   * The host has each of the `vars` as its own, so of those only maps count, and only if Ansible merges them.
   */
  readonly listForMembers: ListLayers;
}

/**
 * Returns the functions that list the layers of a group. `resolveAll` is called when the first layer is needed. Equal
 * calls return the same layers.
 */
export function openGroupLayers(resolveAll: () => ResolvedInventory): GroupLayers {
  const byGroup = once(() => indexByGroup(resolveAll()));
  const mapNames = once(() => {
    const entries = [...byGroup().values()].flatMap((vars) => vars.entries);
    return new Set(entries.flatMap(({ key, value }) => (value.kind === 'map' ? key : [])));
  });
  const ranked = new Map<string, readonly Layer[]>();
  const listCarried: ListLayers = (group, { mergesMaps }) => {
    const { name, depth, priority } = group;
    const vars = byGroup().get(name);
    if (vars === undefined) return [];
    const combines = mergesMaps ? 'merge' : 'replace';
    return memo(ranked, `${name} ${depth} ${priority} ${combines}`, () => [
      { kind: 'group', name, order: undefined, vars, combines, rank: { group } },
    ]);
  };
  const mapsByGroup = new Map<string, readonly Layer[]>();
  const listMaps: ListLayers = ({ name }, { mergesMaps }) => {
    const vars = mergesMaps ? byGroup().get(name) : undefined;
    if (vars === undefined) return [];
    return memo(mapsByGroup, name, () => {
      const maps = { ...vars, entries: vars.entries.filter(({ key }) => mapNames().has(key)) };
      return [{ kind: 'group', name, order: undefined, vars: maps, combines: 'merge' }];
    });
  };
  const listDefaults = defaultsLister(resolveAll, byGroup);
  return {
    listAll: (group, settings) => [
      ...listDefaults(group, settings),
      ...listCarried(group, settings),
    ],
    listForMembers: (group, settings) => [
      // A member also has the main name of the tag, which ranks higher.
      ...(indexSecondNames(resolveAll().inventory).has(group.name)
        ? []
        : listDefaults(group, settings)),
      ...listMaps(group, settings),
    ],
  };
}

/** The `vars` that a group carries replace its `defaults`, even if Ansible merges maps. */
function defaultsLister(
  resolveAll: () => ResolvedInventory,
  carried: () => ReadonlyMap<string, MapNode>,
): ListLayers {
  const byGroup = once(() => {
    const { inventory, hasRenamedGroups } = resolveAll();
    return new Map(
      listAllDefaults(inventory).flatMap((defaults) => {
        const maps = splitDefaults(inventory, defaults);
        return listNamesOfGroup(defaults.group.name, inventory).map(
          (name) => [hasRenamedGroups === true ? constructedGroup(name) : name, maps] as const,
        );
      }),
    );
  });
  const ranked = new Map<string, readonly Layer[]>();
  return (group, { mergesMaps }) => {
    const { name, depth, priority } = group;
    const combines = mergesMaps ? 'merge' : 'replace';
    return memo(ranked, `${name} ${depth} ${priority} ${combines}`, () => {
      const replacing = mergesMaps ? carried().get(name) : undefined;
      return (byGroup().get(name) ?? []).map((map): Layer => {
        const vars = replacing
          ? { ...map, entries: map.entries.filter(({ key }) => !findEntry(replacing, key)) }
          : map;
        return {
          kind: 'group',
          name,
          order: undefined,
          isDefaults: true,
          vars,
          combines,
          rank: { group },
        };
      });
    });
  };
}

function indexByGroup(resolved: ResolvedInventory): ReadonlyMap<string, MapNode> {
  if (resolved.inventory.ansible.groupVariables === undefined) return new Map();
  return new Map(
    [...findGroupVariables(resolved)].map(([name, values]) => [
      resolved.hasRenamedGroups === true ? constructedGroup(name) : name,
      toMap(values),
    ]),
  );
}

function toMap(values: ReadonlyMap<string, Node>): MapNode {
  const entries = [...values].map(([key, value]) => ({ ...spanOf(value), key, value }));
  return { ...spanOf(entries[0] ?? nowhere), kind: 'map', entries };
}
