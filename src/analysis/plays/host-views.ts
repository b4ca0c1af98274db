/** The hosts with the `group_vars` and `host_vars` of a play, and with the groups that they have joined. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { findParents } from '../../inventory/vars-files/group-ranks.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { listAllGroupLayers, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import {
  viewAsPlay,
  viewAsPlayDecrypted,
  type PlayRequest,
} from '../../ansible/layers/play-view.js';
import type { PlaybookFolder } from '../playbooks/model.js';
import { variablesOfHost } from '../templates/resolved-variables.js';
import type { HostVariables } from '../templates/template-inventory.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import type { Joined } from './joins.js';

export interface FolderViews {
  view(
    folder: PlaybookFolder,
    hosts: readonly ResolvedHost[],
    request: PlayRequest,
  ): Outcome<ResolvedInventory>;
  /** One host without the layers of a play. */
  see(folder: PlaybookFolder, host: string, joined: Joined): SeenHost;
  /** The groups of the inventory, and those with variables files. No others can change a value. */
  listEffective(folder: PlaybookFolder): ReadonlySet<string>;
  /** False if no group but `all` can set the variable. Any host gives the same answer. */
  isOfGroups(folder: PlaybookFolder, host: string, name: string): boolean;
  /**
   * Returns a test that is false if no group that passes `mayJoin` can set a variable, nor any above these but `all`.
   * Any host gives the same answer, and without one it is always true.
   */
  indexJoinable(folder: PlaybookFolder, host: string | undefined, mayJoin: NameTest): NameTest;
  /** Decrypts the `group_vars` and `host_vars` that were met so far. True if there were new ones to try. */
  decrypt(openKeyring: () => Keyring): Promise<boolean>;
}

export type NameTest = (name: string) => boolean;

export interface SeenHost {
  readonly variables: HostVariables;
  readonly listLayers: () => readonly Layer[];
}

/** Hosts that have joined the same groups are viewed together once there are more than this. */
const maxAlone = 8;

const byName = oncePerObject(({ hosts }: ResolvedInventory) =>
  groupedBy(hosts, ({ host }) => host.name),
);

const unknownHost: SeenHost = { variables: { get: () => undefined }, listLayers: () => [] };

/** `resolved` has the hosts that will be asked about. The files of the others are read only if a run needs them. */
export function openFolderViews(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
): FolderViews {
  const withUnread: (readonly [ResolvedInventory, PlayRequest & { playbookDir: string }])[] = [];
  const viewAll = (
    folder: PlaybookFolder,
    selected: ResolvedInventory,
    request: PlayRequest,
  ): Outcome<ResolvedInventory> => {
    const folders = { ...request, playbookDir: request.playbookDir ?? folder.path };
    const outcome = viewAsPlay(inventory, selected, folders);
    if (outcome.diagnostics.length > inventory.warnings.length)
      withUnread.push([selected, { ...folders, playLayers: () => undefined }]);
    return outcome;
  };
  const listEffective = oncePerObject((folder: PlaybookFolder) =>
    listEffectiveGroups(inventory, folder),
  );
  const asked = once(() => new Set(resolved.hosts.map(({ host }) => host.name)));
  const selectOther = openOthers(inventory);
  const views = new Map<string, (host: string) => SeenHost>();
  const inGroups = new Map<PlaybookFolder, NameTest>();
  const folders: FolderViews = {
    listEffective,
    isOfGroups: (folder, host, name) =>
      memo(inGroups, folder, () => folders.indexJoinable(folder, host, () => true))(name),
    indexJoinable(folder, host, mayJoin) {
      if (host === undefined) return () => true;
      const groups = [...listEffective(folder)].filter(isJoinable).filter(mayJoin);
      return indexGroupNames(inventory, groups, folders.see(folder, host, { groups, links: [] }));
    },
    view: (folder, hosts, request) => viewAll(folder, selectListed(resolved, hosts), request),
    see(folder, host, joined) {
      const [effective, { links }] = [keepEffective(joined, () => listEffective(folder)), joined];
      const isAsked = asked().has(host);
      const isImplicit = host === inventory.implicitHost;
      const key = JSON.stringify([folder.path, effective, links, isAsked, isImplicit]);
      const view = (selected: ResolvedInventory): ((name: string) => SeenHost) =>
        indexHosts(
          viewAll(folder, selected, { addedGroups: () => effective, addedLinks: links }).value,
        );
      const all = isAsked ? resolved : selectOther(host);
      return memo(views, key, () => openViews(all, view, effective.length > 0))(host);
    },
    async decrypt(openKeyring) {
      const fileCount = inventory.varsFiles.size;
      for (const [selected, folders] of withUnread.splice(0))
        await viewAsPlayDecrypted(inventory, selected, { ...folders, openKeyring });
      const hasOpened = inventory.varsFiles.size > fileCount && openKeyring().isConfigured;
      if (hasOpened) for (const kept of [views, inGroups]) kept.clear();
      return hasOpened;
    },
  };
  return folders;
}

/** Returns a function that gives a selection with the host. No selection of the listed hosts has the implicit one. */
function openOthers(inventory: OpenInventory): (host: string) => ResolvedInventory {
  const whole = once(() => inventory.select(everything).value);
  const implicit = once(() => inventory.select({ ...everything, hosts: ['localhost'] }).value);
  return (host) => (host === inventory.implicitHost ? implicit() : whole());
}

/** Any group ends `ungrouped`, so one stays. */
function keepEffective(
  { groups, links }: Joined,
  listEffective: () => ReadonlySet<string>,
): readonly string[] {
  const linked = new Set(links.flatMap(({ children }) => children));
  return groups.filter(
    (group, index) => index === 0 || linked.has(group) || listEffective().has(group),
  );
}

/** A host that is already seen through a play must not bring that play's layers. */
function selectListed(
  resolved: ResolvedInventory,
  hosts: readonly ResolvedHost[],
): ResolvedInventory {
  const own = hosts.map((host) => host.files?.listed ?? host);
  const isAll =
    own.length === resolved.hosts.length &&
    own.every((host, index) => host === resolved.hosts[index]);
  return isAll ? resolved : { ...resolved, hosts: own };
}

function openViews(
  all: ResolvedInventory,
  view: (selected: ResolvedInventory) => (host: string) => SeenHost,
  hasJoined: boolean,
): (host: string) => SeenHost {
  const [alone, seeAll] = [new Map<string, SeenHost>(), once(() => view(all))];
  return (host) =>
    hasJoined && (alone.has(host) || alone.size < maxAlone)
      ? memo(alone, host, () => view({ ...all, hosts: byName(all).get(host) ?? [] })(host))
      : seeAll()(host);
}

function isJoinable(group: string | undefined): boolean {
  return group !== 'all';
}

/** The host has joined the groups. Its layers lack what its own groups in a typed inventory carry, which other hosts can get. */
function indexGroupNames(
  inventory: OpenInventory,
  groups: readonly string[],
  { listLayers }: SeenHost,
): NameTest {
  const parents = findParents(inventory.listGroups());
  const joined = reachableFrom(groups, (group) => parents.get(group));
  const layers = [...listLayers(), ...listAllGroupLayers(inventory)].filter(
    ({ kind, name = '' }) => kind.startsWith('group') && isJoinable(name) && joined.has(name),
  );
  const names = new Set(layers.flatMap(({ vars }) => vars.entries.map(({ key }) => key)));
  return layers.some(({ isUnread }) => isUnread) ? () => true : (name) => names.has(name);
}

function listEffectiveGroups(
  inventory: OpenInventory,
  { path }: PlaybookFolder,
): ReadonlySet<string> {
  const owners = openPlayFolders(inventory.files.system, inventory.readSettings(path))
    .all.filter(({ kind }) => kind === 'group_vars')
    .flatMap((folder) => folder.entries.map((entry) => folder.findOwner(entry)));
  return new Set([...owners, ...inventory.listGroups().map(({ name }) => name)]);
}

function indexHosts(view: ResolvedInventory): (host: string) => SeenHost {
  const hosts = new Map(view.hosts.map((host) => [host.host.name, host]));
  const describe = oncePerObject((host: ResolvedHost): SeenHost => ({
    variables: variablesOfHost(view, host),
    listLayers: once(() => layersOf(host, view.inventory)),
  }));
  return (name) => {
    const host = hosts.get(name);
    return host ? describe(host) : unknownHost;
  };
}
