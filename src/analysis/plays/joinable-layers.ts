/**
 * Finds the variables that a host gets only if a run puts it into more groups. After this task, any host may get those
 * of `group_vars/Debian.yml`:
 *
 *     - group_by: {key: "{{ ansible_os_family }}"}
 *
 * A *join* is one group that such a task may add a host to, and a *layer* is one map of variables.
 */
import { reachableFrom } from '../../base/data/reachable.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { PlaybookFolder } from '../playbooks/model.js';
import type { FolderViews } from './host-views.js';
import { toJoined, type Join, type Joined, type Membership } from './joins.js';
import type { Matcher } from './match-hosts.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';

/** The variables of a host if all its uncertain joins happen. */
export interface JoinableView {
  /** The layers of the host if it joins every group that it may. */
  readonly layers: readonly Layer[];
  /** Maps each layer that the host does not have anyway to the join that may bring it. */
  readonly joins: ReadonlyMap<Layer, Join>;
}

/** A host at one place of a run, with the groups that it has certainly `joined`, and its `possible` joins. */
interface JoiningHost extends Membership {
  readonly name: string;
}

interface InventoryGroups {
  readonly read: () => ReadInventory;
  readonly matcher: () => Matcher;
  readonly listGroups: (host: string) => readonly string[];
}

/**
 * `folder` is that of the playbook, whose `group_vars` count too. Undefined if no group that the host may join can
 * change a value. For a host of `web`, after `group_by: {key: "os_{{ family }}", parents: linux}`:
 *
 * 1. `newGroups` are the groups that it may join, such as `os_debian` and `linux`, if they have files in `group_vars`.
 * 2. `layers` are those that it has if it joins them all, with `linux` as the parent of `os_debian`.
 * 3. It has the layers of `all` and `web` anyway. Each of the others is mapped to the join that may bring it.
 */
export function viewJoinable(
  inventory: InventoryGroups,
  folders: FolderViews,
  folder: PlaybookFolder,
  { name: host, joined, possible }: JoiningHost,
): JoinableView | undefined {
  if (possible.length === 0) return undefined;
  const { fits } = inventory.matcher();
  const certainGroups = new Set(['all', ...inventory.listGroups(host), ...joined.groups]);
  const joinsOfUnknownGroup = possible.filter(({ group }) => group === undefined);
  const joinsByGroup = indexByGroup(possible);
  // The join that may lead into a group. `fits` says whether a templated name, such as `os_{{ family }}`, may give it.
  const findJoin = (group: string): Join | undefined =>
    joinsByGroup.get(group) ?? joinsOfUnknownGroup.find((join) => fits(join, group));

  // 1. `listEffective` gives the groups that can change a value: those of the inventory, and those with variables
  // files.
  const newGroups = [...folders.listEffective(folder)].filter(
    (group) => !certainGroups.has(group) && findJoin(group),
  );
  // The groups that the host is in anyway, and that may get a parent. That makes a group deeper, so that its variables
  // may overtake those of others.
  const joinsByDeepenedGroup = new Map(
    possible.flatMap((join) => {
      const { group = '', parents } = join;
      return parents.length > 0 && certainGroups.has(group) ? [[group, join] as const] : [];
    }),
  );
  // Any join that can change a value. It stands as the reason for the layers that have no join of their own, such as
  // those of parents.
  const fallbackJoin =
    newGroups[0] === undefined ? [...joinsByDeepenedGroup.values()][0] : findJoin(newGroups[0]);
  if (fallbackJoin === undefined) return undefined;

  const listLayers = (groups: Joined): readonly Layer[] =>
    folders.see(folder, host, groups).listLayers();
  const certainLayerNames = new Set(listLayers(joined).map(({ name }) => name));
  // 2. A join whose group is not known may give its parents to each new group that fits it.
  const guessedJoins = joinsOfUnknownGroup.flatMap((join) =>
    newGroups.flatMap((group) =>
      join.parents.length > 0 && !join.parents.includes(group) && fits(join, group)
        ? { ...join, group }
        : [],
    ),
  );
  // A link makes one group the parent of another.
  const links = [...joined.links, ...toJoined([...possible, ...guessedJoins], []).links];
  const layers = listLayers({ groups: [...joined.groups, ...newGroups], links });

  // 3. The host has the layers of the following groups anyway, but their place in the order is uncertain.
  const deepenedWithChildren = reachableFrom<string | undefined>(
    joinsByDeepenedGroup.keys(),
    (group = '') => inventory.read().groups.get(group)?.children,
  );
  const uncertainLayers = layers.filter(
    ({ kind, name }) =>
      kind.startsWith('group') && (!certainLayerNames.has(name) || deepenedWithChildren.has(name)),
  );
  return {
    layers,
    joins: new Map(
      uncertainLayers.map((layer) => [layer, findJoin(layer.name ?? '') ?? fallbackJoin]),
    ),
  };
}

/** Maps each group to the first join that names it, as its own group or as a parent. */
function indexByGroup(joins: readonly Join[]): ReadonlyMap<string | undefined, Join> {
  // A map keeps the last value of a key, hence the reversal.
  return new Map(
    joins
      .toReversed()
      .flatMap((join) => [join.group, ...join.parents].map((group) => [group, join] as const)),
  );
}

/**
 * The layers that come only with a join, and would beat what the host has anyway for a variable. Without `name`, these
 * are all layers that come only with a join.
 */
export function listJoinable(
  { layers, joins }: JoinableView,
  name: string | undefined,
): readonly Layer[] {
  const lastCertainSetter = layers.findLastIndex(
    (layer) => name !== undefined && !joins.has(layer) && findEntry(layer.vars, name) !== undefined,
  );
  return layers.slice(lastCertainSetter + 1).filter((layer) => joins.has(layer));
}

const maxOpenGroups = 4;

/**
 * The groups of a host for each subset of its possible joins, so two joins give four results. Empty if there are none
 * or too many, or if the name of a group is not known.
 */
export function listJoinings({ joined, possible }: Membership): readonly Joined[] {
  const joinByOpenGroup = new Map(possible.map((join) => [join.group, join]));
  for (const group of joined.groups) joinByOpenGroup.delete(group);
  if (
    joinByOpenGroup.size === 0 ||
    joinByOpenGroup.size > maxOpenGroups ||
    joinByOpenGroup.has(undefined)
  )
    return [];
  let choices: (readonly Join[])[] = [[]];
  for (const join of joinByOpenGroup.values())
    choices = choices.flatMap((taken) => [taken, [...taken, join]]);
  return choices.map((joins) => {
    const { groups, links } = toJoined(joins, joined.groups);
    return { groups, links: [...joined.links, ...links] };
  });
}
