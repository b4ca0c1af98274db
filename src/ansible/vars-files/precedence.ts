/**
 * The order in which Ansible combines the sources of a host's variables. Works on any tree of groups,
 * and opens no file.
 */
import { dirname } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { System } from '../../base/platform/system.js';
import type { PlaySettings } from './play-settings.js';
import { listParentFolders } from './play-settings.js';
import type { VarsPath } from './read-vars-file.js';
import { openVarsFolders, type VarsFolder } from './vars-folder.js';

export interface GroupLinks {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly children: readonly string[];
  /** `ansible_group_priority` as the inventory sets it on the group. */
  readonly priority?: number | undefined;
}

export interface RankedGroup {
  readonly name: string;
  /** The longest path from `all`. */
  readonly depth: number;
  readonly priority: number;
}

/**
 * Returns a function that lists all groups of a host except `all`, lowest precedence first. Hosts
 * with the same groups share the list.
 */
export function rankGroups(
  groups: readonly GroupLinks[],
): (host: string) => readonly RankedGroup[] {
  const parents = new Map<string, string[]>();
  const direct = new Map<string, string[]>();
  for (const { name, hosts, children } of groups) {
    if (name === 'all') continue;
    for (const child of children) memo(parents, child, () => []).push(name);
    for (const host of hosts) memo(direct, host, () => []).push(name);
  }
  const depths = measureDepths(groups, parents);
  const priorities = new Map(groups.map(({ name, priority }) => [name, priority]));
  const rank = (own: readonly string[]): readonly RankedGroup[] => {
    const names = new Set(own);
    for (const name of names) for (const parent of parents.get(name) ?? []) names.add(parent);
    return [...names]
      .map((name) => ({ name, depth: depths.get(name) ?? 1, priority: priorities.get(name) ?? 1 }))
      .sort((a, b) => a.depth - b.depth || a.priority - b.priority || byCodePoint(a.name, b.name));
  };
  const lists = new Map<string, readonly RankedGroup[]>();
  return (host) => {
    const own = direct.get(host) ?? [];
    return memo(lists, own.join('\n'), () => rank(own));
  };
}

/** Visits each group after all its parents. Groups in a cycle get no depth. */
function measureDepths(
  groups: readonly GroupLinks[],
  parents: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, number> {
  const children = new Map(groups.map((group) => [group.name, group.children]));
  const waiting = new Map([...parents].map(([name, { length }]) => [name, length]));
  const ready = [...children.keys()].filter((name) => name !== 'all' && !parents.has(name));
  const depths = new Map(ready.map((name) => [name, 1]));
  for (const name of ready)
    for (const child of children.get(name) ?? []) {
      depths.set(child, Math.max(depths.get(child) ?? 0, (depths.get(name) ?? 0) + 1));
      waiting.set(child, (waiting.get(child) ?? 0) - 1);
      if (waiting.get(child) === 0) ready.push(child);
    }
  return depths;
}

/** A file, or the variables that the inventory itself sets on `all`, on other groups or on the host. */
export type PlannedSource = VarsPath | 'all' | 'groups' | 'host';

export interface PlayFolders {
  readonly all: readonly VarsFolder[];
  /** The sources of the variables of these groups, which must be ranked. Lowest precedence first. */
  planGroups(groups: readonly RankedGroup[]): readonly PlannedSource[];
  /** The sources that follow them. */
  planHost(host: string): readonly PlannedSource[];
}

export function openPlayFolders(system: System, settings: PlaySettings): PlayFolders {
  const all = openVarsFolders(system, listParentFolders(settings), settings.extensions);
  const within = (parents: readonly (string | undefined)[]): readonly VarsFolder[] => {
    const targets = new Set(parents.map((parent) => parent && system.realPath(parent)));
    return all.filter(({ path }) => targets.has(system.realPath(dirname(path))));
  };
  const [inventory, play] = [within(settings.inventoryFolders), within([settings.playbookFolder])];
  const paths = new Map<VarsFolder, Map<string, readonly VarsPath[]>>();
  const find = (
    folders: readonly VarsFolder[],
    kind: VarsPath['kind'],
    owners: readonly string[],
  ): readonly VarsPath[] =>
    folders
      .filter((folder) => folder.kind === kind)
      .flatMap((folder) => {
        const byOwner = memo(paths, folder, () => new Map<string, readonly VarsPath[]>());
        return owners.flatMap((owner) =>
          memo(byOwner, owner, () =>
            folder.findFiles(owner).map((path) => ({ kind, owner, path })),
          ),
        );
      });
  return {
    all,
    planGroups(groups) {
      const names = groups.map(({ name }) => name);
      const stages = new Map<string, readonly PlannedSource[]>([
        ['all_inventory', ['all']],
        ['groups_inventory', ['groups']],
        ['all_plugins_inventory', find(inventory, 'group_vars', ['all'])],
        ['all_plugins_play', find(play, 'group_vars', ['all'])],
        ['groups_plugins_inventory', find(inventory, 'group_vars', names)],
        ['groups_plugins_play', find(play, 'group_vars', names)],
      ]);
      return keepLast(settings.precedence.flatMap((stage) => stages.get(stage) ?? []));
    },
    planHost: (host) => ['host', ...find(all, 'host_vars', [host])],
  };
}

/** Ansible reads a folder twice if it is beside both the inventory and the playbooks. */
function keepLast<T>(items: readonly T[]): readonly T[] {
  return [...new Set(items.toReversed())].reverse();
}
