/**
 * Answers what the inventory gives a host in a play: `Hosts` has the hosts and groups, and `HostView` the variables of
 * one host. These variables depend on the `group_vars` beside the playbook, and on the groups that the host has joined
 * through `group_by` or `add_host`:
 *
 *     port: 80                                  # group_vars/all.yml
 *     port: 81                                  # group_vars/Debian.yml
 *     - group_by: key={{ ansible_os_family }}   # only a run knows whether the host joins `Debian`
 *
 * After this task, `listLayers('port')` gives two *layers*, or maps of variables: one with 80, and above it one with 81
 * that only may apply.
 */
import { memo, once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { everything } from '../../inventory/resolve/select.js';
import { listInventoryPaths, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import { carrierNames } from '../../ansible/output/host-carriers.js';
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import type { PlaybookFolder } from '../playbooks/model.js';
import { keyOfValue, mapAt } from '../playbooks/nodes.js';
import { unknownValue, type Value } from '../playbooks/value.js';
import { containsTemplate } from '../templates/convert-value.js';
import { unknownMembers } from '../templates/members.js';
import type { ResultNote } from '../templates/notes.js';
import { rankGroups } from '../../inventory/vars-files/group-ranks.js';
import { type FolderViews, type NameTest, type SeenHost, unknownHost } from './host-views.js';
import { listJoinable, viewJoinable, type JoinableView } from './joinable-layers.js';
import type { Membership } from './joins.js';
import { openMatcher, type Matcher } from './match-hosts.js';
import { listRivalLayers, openWorld, type OpenWorld } from './open-world.js';
import { type PlayLayer, plainLayer, mayApply } from './written-layers.js';
import { createNumbering } from '../playbooks/numbering.js';
import { groupNameLister } from './group-names.js';

/** Stands for the hosts that the inventory lacks, such as the implicit `localhost`. Its variables are unknown. */
export const otherHost = '';

/** Stands for Ansible while it loads a play, when it has neither a host nor the results of tasks. */
export const noHost = '\0';

export interface Hosts {
  readonly read: () => ReadInventory;
  /** Whether a typed inventory gives Ansible extra groups that only carry shared values. `read` leaves these out. */
  readonly hasCarriers: () => boolean;
  /** The paths of the files that Ansible reads as inventories. */
  readonly files: readonly string[];
  readonly matcher: () => Matcher;
  /** The implicit `localhost`, if its variables are known. It then takes the place of `otherHost`. */
  readonly implicit?: string | undefined;
  /** The hosts of the inventory, and the implicit one. */
  readonly listAll: () => readonly string[];
  /** False if a source of the inventory was not read. */
  readonly isComplete: boolean;
  /** Set if made-up hosts, the *stand-ins*, take the place of the hosts of a source that was not read. */
  readonly world?: OpenWorld | undefined;
  /** The groups of a host in the inventory, without `all`. */
  readonly listGroups: (host: string) => readonly string[];
  /** The variables of a host in a play from this folder, after it has joined the groups in `membership`. */
  readonly see: (folder: PlaybookFolder, host: string, membership: Membership) => HostView;
  /** Returns a test that is false for the variables which a host cannot get from the groups that pass `mayJoin`. */
  readonly indexJoinable: (folder: PlaybookFolder, mayJoin: NameTest) => NameTest;
}

/** One host with the `group_vars` and `host_vars` of a play. */
export interface HostView {
  /**
   * The value of a variable in the inventory, and above it the values of the groups that the host may join. Hosts with
   * equal values get the same list.
   */
  readonly listLayers: (name: string) => readonly PlayLayer[];
  /** The value without the groups that the host only may join. */
  readonly get: (name: string) => Node | undefined;
  /** Notes on its variables files that cannot be read. */
  readonly listNotes: (name: string) => readonly ResultNote[];
  readonly readGroupNames: () => Value;
  /** Whether its value in the inventory takes the place of Ansible's, as for `inventory_dir`. */
  readonly replacesMagic: (name: string) => boolean;
  /** The layers of the host if it joins every group that it may. Undefined if that adds no layer. */
  readonly viewJoinable: () => JoinableView | undefined;
  readonly hasInHostVars: (name: string) => boolean;
  /**
   * The paths of its variables files that cannot be read, each on a line. As a text, equal answers can be compared by
   * identity.
   */
  readonly listUnread: () => string;
  /** The names of its variables that start with `ansible_`, with spaces between them. */
  readonly listAnsibleNames: () => string;
  /** The names of its variables to which any layer gives a template. */
  readonly listTemplatedNames: () => readonly string[];
}

const unknown = unknownValue('input', nowhere);

/** The layers of a variable that may have any value. */
const unknownLayers: readonly PlayLayer[] = [
  { ...plainLayer('host', mapAt(nowhere, [])), result: unknown },
];

const noLayers: readonly PlayLayer[] = [];

const unknownView: HostView = {
  ...describeVariables(
    () => unknownHost,
    () => undefined,
  ),
  listLayers: () => unknownLayers,
  readGroupNames: () => unknown,
};

/** For a project without an inventory. Its plays run for `otherHost` alone. */
export function openNoHosts(): Hosts {
  const { read } = unknownMembers;
  return {
    read,
    hasCarriers: () => false,
    files: [],
    matcher: once(() => openMatcher(read())),
    listAll: () => [],
    isComplete: false,
    listGroups: () => [],
    see: () => unknownView,
    indexJoinable: () => () => true,
  };
}

/**
 * The hosts of an inventory. With `ignoresUnreadFiles`, a variables file that cannot be read counts as empty. Otherwise
 * such a file may set any variable.
 */
export function openHosts(
  inventory: OpenInventory,
  folders: FolderViews,
  ignoresUnreadFiles: boolean,
): Hosts {
  const read = once(() => readBack(inventory.select(everything).value));
  const groupsOf = once(() => rankGroups(inventory.listGroups()));
  const toLayers = layerMaker(inventory, ignoresUnreadFiles);
  const listGroups: Hosts['listGroups'] = (host) => groupsOf()(host).map(({ name }) => name);
  const listGroupNames = groupNameLister(inventory, listGroups);
  const world = inventory.unknownHosts && openWorld(inventory.unknownHosts);
  const hosts: Omit<Hosts, 'see'> = {
    read,
    hasCarriers: once(() => carrierNames(inventory.select(everything).value).length > 0),
    files: world ? [] : listInventoryPaths(inventory),
    matcher: once(() => openMatcher(read())),
    implicit: inventory.implicitHost,
    listAll: once(() => [...read().hosts, ...(hosts.implicit ? [hosts.implicit] : [])]),
    isComplete: inventory.unreadSources.length === 0 && world === undefined,
    world,
    listGroups,
    indexJoinable: (folder, mayJoin) => folders.indexJoinable(folder, hosts.listAll()[0], mayJoin),
  };

  // For each folder, a test whether any group but `all` may set a variable. It is the same for every host.
  const setByGroups = new Map<PlaybookFolder, NameTest>();
  /** In `membership`, the host is certainly in the `joined` groups, and only a run decides the `possible` joins. */
  const openView = (folder: PlaybookFolder, host: string, membership: Membership): HostView => {
    const seeHost = once(() => folders.see(folder, host, membership.joined));
    const viewAfterAllJoins = once(() =>
      viewJoinable(hosts, folders, folder, { ...membership, name: host }),
    );
    const findLayers = (name: string): readonly PlayLayer[] => {
      const { get, hasUnreadFiles } = seeHost().variables;
      const value = get(name);
      if (value === undefined && hasUnreadFiles && !ignoresUnreadFiles) return unknownLayers;
      // The view after all joins is slow, so it is opened only if some group sets the variable.
      const mayBeSetByJoin =
        membership.possible.length > 0 &&
        memo(setByGroups, folder, () => folders.indexJoinable(folder, host, () => true))(name);
      const joinable = mayBeSetByJoin ? viewAfterAllJoins() : undefined;
      // A stand-in also gets the layers that would win if the unread inventory nested its groups otherwise. Undefined
      // means that the variable may have any value.
      const standInRivals = world?.standIns.has(host)
        ? listRivalLayers(world, read(), seeHost(), name)
        : [];
      return standInRivals ? toLayers(name, value, joinable, standInRivals) : unknownLayers;
    };
    return {
      ...describeVariables(seeHost, viewAfterAllJoins),
      listLayers: oncePerKey(findLayers),
      readGroupNames: once(() =>
        world?.standIns.has(host) ? unknown : listGroupNames(host, membership),
      ),
    };
  };
  const cachedViews = oncePerObject((folder: PlaybookFolder) =>
    oncePerObject((membership: Membership) =>
      oncePerKey((host) => openView(folder, host, membership)),
    ),
  );
  const see: Hosts['see'] = (folder, host, membership) =>
    host === otherHost ? unknownView : cachedViews(folder)(membership)(host);
  return { ...hosts, see };
}

/** The parts of a view that only read the layers of the host. */
function describeVariables(
  seeHost: () => SeenHost,
  viewJoinable: HostView['viewJoinable'],
): Omit<HostView, 'listLayers' | 'readGroupNames'> {
  const listPossible = (): readonly Layer[] => viewJoinable()?.layers ?? seeHost().listLayers();
  return {
    viewJoinable,
    get: (name) => seeHost().variables.get(name),
    listNotes: (name) => seeHost().variables.listNotes?.(name) ?? [],
    replacesMagic: (name) => seeHost().variables.replacesMagic?.(name) === true,
    hasInHostVars: (name) =>
      seeHost()
        .listLayers()
        .some(({ kind, vars }) => kind === 'host_vars' && findEntry(vars, name)),
    listUnread: once(() =>
      listPossible()
        .flatMap(({ vars, isUnread }) => (isUnread ? vars.source.path : []))
        .join('\n'),
    ),
    listAnsibleNames: once(() =>
      [...new Set(listPossible().flatMap(({ vars }) => ansibleNamesIn(vars)))].sort().join(' '),
    ),
    listTemplatedNames: () => [
      ...new Set(
        seeHost()
          .listLayers()
          .flatMap(({ vars }) => templatedNamesIn(vars)),
      ),
    ],
  };
}

export const ansibleNamesIn = oncePerObject(({ entries }: MapNode) =>
  entries.map(({ key }) => key).filter((key) => /^ansible_\w+$/.test(key)),
);

const templatedNamesIn = oncePerObject(({ entries }: MapNode) =>
  entries.filter(({ value }) => containsTemplate(value)).map(({ key }) => key),
);

/**
 * Turns the value of a variable in the inventory into a layer. Above it come its *rivals*, the values that only may
 * beat it: those in `standInRivals`, and those of the groups in `joinable`. A rival keeps the name of its group.
 */
type LayerMaker = (
  name: string,
  value: Node | undefined,
  joinable: JoinableView | undefined,
  standInRivals: readonly Layer[],
) => readonly PlayLayer[];

/** Hosts with equal values get the same list, so that they share all that is computed from it. */
function layerMaker(inventory: OpenInventory, ignoresUnreadFiles: boolean): LayerMaker {
  const { mergesMaps } = inventory.readSettings(undefined);
  // The layers spell a variable as a typed inventory does.
  const spell = (name: string): string =>
    inventory.loaded ? findSpellings(inventory.loaded.inventory).nameInInventory(name) : name;
  const combines = mergesMaps ? 'merge' : 'replace';
  const layersByNameAndValues = new Map<string, Map<unknown, PlayLayer[]>>();
  const numberOf = createNumbering();
  return (name, value, joinable, standInRivals) => {
    // Given a name, `listJoinable` gives only the layers that would beat the value. Under `hash_behaviour = merge`, a
    // lower layer can add keys to a map too, so no name is given.
    const isMerged = mergesMaps && value?.kind === 'map';
    const rivalLayers = joinable
      ? [...standInRivals, ...listJoinable(joinable, isMerged ? undefined : spell(name))]
      : standInRivals;
    if (!ignoresUnreadFiles && rivalLayers.some(({ isUnread }) => isUnread)) return unknownLayers;
    const rivalValues = rivalLayers.flatMap(({ name: group, vars }) => {
      const node = findEntry(vars, spell(name))?.value;
      return node === undefined ? [] : { group, node };
    });
    if (value === undefined && rivalValues.length === 0) return noLayers;

    // The key is the value alone if it has no rival, so that all hosts with `port: 80` share a list, wherever that is
    // written. Otherwise it names the very nodes of the value and its rivals.
    const keyOfRivals = rivalValues.flatMap(({ group, node }) => [group, numberOf(node)]);
    const key =
      value && rivalValues.length === 0
        ? identifyValue(value)
        : [value && numberOf(value), ...keyOfRivals].join();
    const toLayer = (node: Node, group?: string, condition?: string): PlayLayer => {
      const vars = mapAt(node, [[name, node]]);
      return { kind: 'host', name: group, order: undefined, combines, vars, condition };
    };
    const layersByValues = memo(layersByNameAndValues, name, () => new Map());
    return memo(layersByValues, key, () => [
      ...(value ? [toLayer(value)] : []),
      ...rivalValues.map(({ group, node }) => toLayer(node, group, mayApply)),
    ]);
  };
}

/** A key under which plain scalars are equal by their value, and all other nodes by identity. */
const identifyValue = (node: Node): unknown =>
  /^(?:string|int|bool)$/.test(node.kind) && !containsTemplate(node) && !('pythonType' in node)
    ? keyOfValue(node)
    : node;
