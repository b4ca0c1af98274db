/** The layers that a host gets only if it joins groups that it may join. */
import { reachableFrom } from '../../base/data/reachable.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { PlaybookFolder } from '../playbooks/model.js';
import type { FolderViews } from './host-views.js';
import { toJoined, type Join, type Joined, type Membership } from './joins.js';

export interface JoinableView {
  /** The layers of the host if it joins every group that it may. */
  readonly layers: readonly Layer[];
  /** For those that it does not have anyway, the task that may add them. */
  readonly joins: ReadonlyMap<Layer, Join>;
}

/** A host at one place of a run. */
interface JoiningHost extends Membership {
  readonly name: string;
  /** Its groups in the inventory. */
  readonly groups: readonly string[];
}

interface GroupTree {
  /** Whether a task that adds a host to a group can mean this one. */
  readonly fits: (join: Join, group: string) => boolean;
  readonly listChildren: (group: string) => readonly string[];
}

/** Undefined if no group that the host may join can change a value. */
export function viewJoinable(
  folders: FolderViews,
  folder: PlaybookFolder,
  { name: host, groups, joined, possible }: JoiningHost,
  { fits, listChildren }: GroupTree,
): JoinableView | undefined {
  const own = new Set(['all', ...groups, ...joined.groups]);
  const named = new Map(
    possible
      .toReversed()
      .flatMap((join) => [join.group, ...join.parents].map((group) => [group, join] as const)),
  );
  const unnamed = possible.filter(({ group }) => group === undefined);
  const findJoin = (group: string): Join | undefined =>
    named.get(group) ?? unnamed.find((join) => fits(join, group));
  const others = [...folders.listEffective(folder)].filter(
    (group) => !own.has(group) && findJoin(group),
  );
  // A new parent makes a group deeper, so that it may overtake others.
  const deepened = new Map(
    possible.flatMap((join) =>
      join.parents.length > 0 && own.has(join.group ?? '') ? [[join.group, join] as const] : [],
    ),
  );
  const first = others[0] === undefined ? [...deepened.values()][0] : findJoin(others[0]);
  if (first === undefined) return undefined;
  const names = new Set(
    folders
      .see(folder, host, joined)
      .listLayers()
      .map(({ name }) => name),
  );
  // The parents of a join without a name give their depth to each group that fits it.
  const guessed = unnamed.flatMap((join) =>
    others.flatMap((group) =>
      join.parents.length > 0 && !join.parents.includes(group) && fits(join, group)
        ? { ...join, group }
        : [],
    ),
  );
  const links = [...joined.links, ...toJoined([...possible, ...guessed], []).links];
  const layers = folders
    .see(folder, host, { groups: [...joined.groups, ...others], links })
    .listLayers();
  const moved = reachableFrom(deepened.keys(), (group) => listChildren(group ?? ''));
  const added = layers.filter(
    ({ kind, name }) => kind.startsWith('group') && (!names.has(name) || moved.has(name)),
  );
  return {
    layers,
    joins: new Map(added.map((layer) => [layer, findJoin(layer.name ?? '') ?? first])),
  };
}

/** The joinable layers above the last one that sets a variable anyway. Without a name, all of them. */
export function listJoinable(
  { layers, joins }: JoinableView,
  name: string | undefined,
): readonly Layer[] {
  const top = layers.findLastIndex(
    (layer) => name !== undefined && !joins.has(layer) && findEntry(layer.vars, name) !== undefined,
  );
  return layers.slice(top + 1).filter((layer) => joins.has(layer));
}

const maxOpenGroups = 4;

/** Each way in which some possible joins can turn out. Empty if there are none or too many, or a name is not known. */
export function listJoinings({ joined, possible }: Membership): readonly Joined[] {
  const open = new Map(possible.map((join) => [join.group, join]));
  for (const group of joined.groups) open.delete(group);
  if (open.size === 0 || open.size > maxOpenGroups || open.has(undefined)) return [];
  let choices: (readonly Join[])[] = [[]];
  for (const join of open.values()) choices = choices.flatMap((own) => [own, [...own, join]]);
  return choices.map((joins) => {
    const { groups, links } = toJoined(joins, joined.groups);
    return { groups, links: [...joined.links, ...links] };
  });
}
