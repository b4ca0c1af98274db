/**
 * Gives a host the variables that it has in a play before the play adds its own: those of the inventory, those of the
 * `group_vars` and `host_vars` beside the playbook, and those of the groups that it has joined through `group_by` or
 * `add_host`. After `group_by: {key: debian}`, a play in `deploy/` also gives it `deploy/group_vars/debian.yml`.
 *
 * A *view* is the inventory as such a play sees it, and a *layer* is one map of variables in it. Views are cached for
 * each folder of playbooks and set of joined groups.
 */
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
import { listNamesIn } from './written-layers.js';

export interface FolderViews {
  /** Some hosts as a play from this folder sees them. `request` has their joined groups, and the layers of the play. */
  view(
    folder: PlaybookFolder,
    hosts: readonly ResolvedHost[],
    request: PlayRequest,
  ): Outcome<ResolvedInventory>;
  /** One host in a play from this folder, without the variables of the play itself. */
  see(folder: PlaybookFolder, host: string, joined: Joined): SeenHost;
  /** The groups of the inventory, and those with variables files. No others can change a value. */
  listEffective(folder: PlaybookFolder): ReadonlySet<string>;
  /**
   * Returns a test whether a host may get a variable by joining a group that passes `mayJoin`, or from its parents
   * other than `all`. Any host gives the same answer. Without a host, the test is always true.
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

/** Finds a host in one view. */
type HostLookUp = (host: string) => SeenHost;

/** Hosts that have joined the same groups are viewed together once there are more than this. */
const maxAlone = 8;

const byName = oncePerObject(({ hosts }: ResolvedInventory) =>
  groupedBy(hosts, ({ host }) => host.name),
);

export const unknownHost: SeenHost = { variables: { get: () => undefined }, listLayers: () => [] };

/**
 * `resolved` has the hosts that will be asked about. The variables files of other hosts are read only if a run needs
 * them.
 */
export function openFolderViews(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
): FolderViews {
  // The hosts and requests of the views that have met a file which cannot be read, for `decrypt` to try again. Only
  // their variables files are needed for that, so these requests have no layers of a play.
  const viewsToRetry: (readonly [ResolvedInventory, PlayRequest & { playbookDir: string }])[] = [];
  const computeView = (
    folder: PlaybookFolder,
    selected: ResolvedInventory,
    request: PlayRequest,
  ): Outcome<ResolvedInventory> => {
    const fullRequest = { ...request, playbookDir: request.playbookDir ?? folder.path };
    const outcome = viewAsPlay(inventory, selected, fullRequest);
    // A diagnostic beyond the warnings of the inventory is about a variables file that cannot be read.
    if (outcome.diagnostics.length > inventory.warnings.length)
      viewsToRetry.push([selected, { ...fullRequest, playLayers: () => undefined }]);
    return outcome;
  };
  const listEffective = oncePerObject((folder: PlaybookFolder) =>
    listEffectiveGroups(inventory, folder),
  );

  const selectAll = once(() => inventory.select(everything).value);
  const selectImplicit = once(
    () => inventory.select({ ...everything, hosts: ['localhost'] }).value,
  );
  // The cache of `see`.
  const lookUps = new Map<string, HostLookUp>();

  const folderViews: FolderViews = {
    listEffective,

    indexJoinable(folder, host, mayJoin) {
      if (host === undefined) return () => true;
      const groups = [...listEffective(folder)].filter(
        (group) => group !== 'all' && mayJoin(group),
      );
      const afterJoining = folderViews.see(folder, host, { groups, links: [] });
      return createVariableTest(inventory, groups, afterJoining);
    },
    view: (folder, hosts, request) => computeView(folder, selectListed(resolved, hosts), request),
    see(folder, host, joined) {
      const { links } = joined;
      const effective = keepEffective(joined, () => listEffective(folder));
      // One view serves many hosts, so the key has no host. It only says which hosts are viewed together:
      // - the hosts of `resolved`, if this host is among them;
      // - else the `localhost` that Ansible makes up, if this host is that one;
      // - else all hosts.
      const isInResolved = byName(resolved).has(host);
      const isImplicit = host === inventory.implicitHost;
      const key = JSON.stringify([folder.path, effective, links, isInResolved, isImplicit]);
      const viewJoined = (selected: ResolvedInventory): HostLookUp =>
        indexHosts(
          computeView(folder, selected, { addedGroups: () => effective, addedLinks: links }).value,
        );
      const selectOthers = isImplicit ? selectImplicit : selectAll;
      const together = isInResolved ? resolved : selectOthers();
      return memo(lookUps, key, () => viewLazily(together, viewJoined, effective.length > 0))(host);
    },
    async decrypt(openKeyring) {
      const fileCount = inventory.varsFiles.size;
      for (const [selected, request] of viewsToRetry.splice(0))
        await viewAsPlayDecrypted(inventory, selected, { ...request, openKeyring });
      // `varsFiles` has the files that were read, so it grows with a new one. The cached views lack that file.
      const hasOpened = inventory.varsFiles.size > fileCount && openKeyring().isConfigured;
      if (hasOpened) lookUps.clear();
      return hasOpened;
    },
  };
  return folderViews;
}

/**
 * Drops the joined groups that cannot change a value, so that more hosts share a view. A group that a task gives a
 * parent (`links`) stays. So does the first, since any group takes a host out of `ungrouped`.
 */
function keepEffective(
  { groups, links }: Joined,
  listEffective: () => ReadonlySet<string>,
): readonly string[] {
  const linked = new Set(links.flatMap(({ children }) => children));
  return groups.filter(
    (group, index) => index === 0 || linked.has(group) || listEffective().has(group),
  );
}

/**
 * The hosts as the inventory lists them. A host that is already seen through a play must not bring the layers of that
 * play.
 */
function selectListed(
  resolved: ResolvedInventory,
  hosts: readonly ResolvedHost[],
): ResolvedInventory {
  const listed = hosts.map((host) => host.files?.listed ?? host);
  const isAll =
    listed.length === resolved.hosts.length &&
    listed.every((host, index) => host === resolved.hosts[index]);
  return isAll ? resolved : { ...resolved, hosts: listed };
}

/**
 * Returns a function that views a host, normally by viewing all hosts at once. Of the hosts that have joined groups,
 * the first few are viewed alone, since most other hosts have joined other groups and will not use the view.
 */
function viewLazily(
  all: ResolvedInventory,
  view: (selected: ResolvedInventory) => HostLookUp,
  hasJoined: boolean,
): HostLookUp {
  const alone = new Map<string, SeenHost>();
  const seeAll = once(() => view(all));
  return (host) =>
    hasJoined && (alone.has(host) || alone.size < maxAlone)
      ? memo(alone, host, () => view({ ...all, hosts: byName(all).get(host) ?? [] })(host))
      : seeAll()(host);
}

/**
 * Returns a test whether the groups or their parents set a variable. The last argument is a host that has joined them
 * all. In a typed inventory, that host can lack the layer of a group that it was in anyway, so the layers of all groups
 * are searched too.
 */
function createVariableTest(
  inventory: OpenInventory,
  groups: readonly string[],
  { listLayers }: SeenHost,
): NameTest {
  const parents = findParents(inventory.listGroups());
  const joined = reachableFrom(groups, (group) => parents.get(group));
  const layers = [...listLayers(), ...listAllGroupLayers(inventory)].filter(
    ({ kind, name = '' }) => kind.startsWith('group') && name !== 'all' && joined.has(name),
  );
  const names = new Set(listNamesIn(layers));
  // A file that could not be read may set any variable.
  return layers.some(({ isUnread }) => isUnread) ? () => true : (name) => names.has(name);
}

function listEffectiveGroups(
  inventory: OpenInventory,
  { path }: PlaybookFolder,
): ReadonlySet<string> {
  const groupsWithFiles = openPlayFolders(inventory.files.system, inventory.readSettings(path))
    .all.filter(({ kind }) => kind === 'group_vars')
    .flatMap((folder) => folder.entries.map((entry) => folder.findOwner(entry)));
  return new Set([...groupsWithFiles, ...inventory.listGroups().map(({ name }) => name)]);
}

function indexHosts(view: ResolvedInventory): HostLookUp {
  const describe = oncePerObject((host: ResolvedHost): SeenHost => ({
    variables: variablesOfHost(view, host),
    listLayers: once(() => layersOf(host, view.inventory)),
  }));
  return (name) => {
    const host = byName(view).get(name)?.at(-1);
    return host ? describe(host) : unknownHost;
  };
}
