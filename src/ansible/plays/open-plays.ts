/**
 * Joins an inventory with the plays of its project. The variables of plays and roles become more
 * layers of a host, which `layers/play-view.ts` folds with the others.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import {
  viewAsPlay,
  viewAsPlayDecrypted,
  type PlayLayers,
  type PlayRequest,
} from '../layers/play-view.js';
import { readBack } from '../output/read-back.js';
import { rankGroups } from '../vars-files/precedence.js';
import { itemsOf, stringsIn } from '../playbooks/fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { matchPlays, type PlayMatches } from './match-plays.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { isTemplated } from '../playbooks/name-pattern.js';
import { playVarsReader, type PlayVars } from './play-vars.js';
import { openProject, type ProjectRequest } from '../playbooks/project.js';
import { listServices } from '../playbooks/service-plays.js';
import type { PlayHost } from './vars-file-names.js';

export interface PlayLayer extends Layer, Pick<PlayVars, 'condition' | 'gap'> {}

export interface ScopeLayers extends PlayLayers {
  /** The layers that are certain, with those that only may apply in their places. */
  readonly possible: Readonly<Record<keyof PlayLayers, readonly PlayLayer[]>>;
}

export interface Plays extends PlayMatches {
  readonly project: Project;
  readonly inventory: OpenInventory;
  /** A typed inventory may spell a variable differently. */
  nameInAnsible(key: string): string;
  /** The groups of a host in the inventory, without `all`. */
  listGroups(host: string): readonly string[];
  /** Hosts and scopes with the same layers get the same object. */
  listLayers(scope: TaskScope, host: ResolvedHost): ScopeLayers;
  /** Of those, the ones that set this variable or cannot be read. Other files are not parsed. */
  listSettingLayers(name: string, scope: TaskScope, host: ResolvedHost): ScopeLayers;
  /** The hosts as the tasks of a scope see them. `request` replaces parts of what the play says. */
  view(
    scope: TaskScope,
    hosts: readonly ResolvedHost[],
    request?: PlayRequest,
  ): Outcome<ResolvedInventory>;
  /** Computes something, and again if that met encrypted files which can be decrypted. */
  withDecrypted<T>(openKeyring: () => Keyring, compute: () => T | Promise<T>): Promise<T>;
}

/** The project of an inventory, with its services as plays. */
export function openProjectOf(
  inventory: OpenInventory,
  request: Omit<ProjectRequest, 'inventories'> = {},
): Project {
  const { files, sourceFiles } = inventory;
  return files.keep(inventory, `project ${JSON.stringify(request)}`, () =>
    openProject(files, {
      inventories: inventory.readSettings(undefined).inventoryFolders,
      inventoryFiles: sourceFiles.map(({ path }) => path),
      services: listServices(inventory),
      ...request,
    }),
  );
}

const opened = oncePerObject((_project: Project) =>
  oncePerObject((_inventory: OpenInventory) => new WeakMap<ResolvedInventory, Plays>()),
);

/** `resolved` has the hosts that will be asked about. Views of the same hosts share their plays. */
export function openPlays(
  project: Project,
  inventory: OpenInventory,
  resolved: ResolvedInventory,
): Plays {
  return memo(opened(project)(inventory), resolved.listed ?? resolved, (own) =>
    createPlays(project, inventory, own),
  );
}

function createPlays(
  project: Project,
  inventory: OpenInventory,
  resolved: ResolvedInventory,
): Plays {
  const matches = once(() => matchPlays(project, readBack(inventory.select(everything).value)));
  const groupsOf = once(() => rankGroups(inventory.listGroups()));
  const listGroups = (host: string): readonly string[] => groupsOf()(host).map(({ name }) => name);
  const { viewFolder, decryptFolders } = folderViewer(inventory, resolved, matches);
  const openLayers = (names?: readonly string[]): Plays['listLayers'] =>
    layerLister(project, inventory, names, (play, host) => {
      const values = once(() =>
        valuesByAnsibleName(
          viewFolder(play, [host]).value.hosts[0] ?? host,
          resolved.inventory.ansible,
        ),
      );
      return {
        name: host.host.name,
        groups: listGroups(host.host.name),
        lookUp: (name) => values().get(name),
      };
    });
  const listers = new Map<string | undefined, Plays['listLayers']>();
  const listLayers: Plays['listLayers'] = (scope, host) =>
    memo(listers, undefined, () => openLayers())(scope, host);
  return {
    project,
    inventory,
    nameInAnsible: (key) => variableName(key, resolved.inventory.ansible),
    listGroups,
    appliesTo: (play, host) => matches().appliesTo(play, host),
    mayJoin: (play, host, group) => matches().mayJoin(play, host, group),
    listJoined: (play, host) => matches().listJoined(play, host),
    listLayers,
    listSettingLayers: (name, scope, host) =>
      memo(listers, name, () => openLayers([name]))(scope, host),
    view(scope, hosts, request) {
      const layers = once(
        () => new Map(hosts.map((host) => [host.host.name, listLayers(scope, host)])),
      );
      return viewFolder(scope.play, hosts, {
        playLayers: (host) => layers().get(host),
        ...request,
      });
    },
    async withDecrypted(openKeyring, compute) {
      for (;;) {
        const result = await compute();
        const attempts = [
          await decryptFolders(openKeyring),
          await project.files.decrypt(openKeyring),
        ];
        if (!attempts.includes(true)) return result;
        listers.clear();
      }
    },
  };
}

interface FolderViewer {
  readonly viewFolder: (
    play: Play,
    hosts: readonly ResolvedHost[],
    request?: PlayRequest,
  ) => Outcome<ResolvedInventory>;
  /** Decrypts the `group_vars` and `host_vars` that were met so far. True if there were new ones to try. */
  readonly decryptFolders: (openKeyring: () => Keyring) => Promise<boolean>;
}

function folderViewer(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  matches: () => PlayMatches,
): FolderViewer {
  const withUnread: (readonly [ResolvedInventory, PlayRequest & { playbookDir: string }])[] = [];
  return {
    viewFolder(play, hosts, request) {
      // A host that is already seen through a play must not bring that play's layers.
      const own = hosts.map((host) => host.files?.listed ?? host);
      const isAll =
        own.length === resolved.hosts.length &&
        own.every((host, index) => host === resolved.hosts[index]);
      const selected = isAll ? resolved : { ...resolved, hosts: own };
      const addedGroups =
        request?.addedGroups ?? ((host: string) => matches().listJoined(play, host));
      const folders = { playbookDir: play.folder.path, addedGroups };
      const outcome = viewAsPlay(inventory, selected, { ...folders, ...request });
      if (outcome.diagnostics.length > inventory.warnings.length)
        withUnread.push([selected, folders]);
      return outcome;
    },
    async decryptFolders(openKeyring) {
      const fileCount = inventory.varsFiles.size;
      for (const [selected, folders] of withUnread.splice(0))
        await viewAsPlayDecrypted(inventory, selected, { ...folders, openKeyring });
      return inventory.varsFiles.size > fileCount && openKeyring().isConfigured;
    },
  };
}

function layerLister(
  project: Project,
  inventory: OpenInventory,
  names: readonly string[] | undefined,
  describeHost: (play: Play, host: ResolvedHost) => PlayHost,
): Plays['listLayers'] {
  const readVars = playVarsReader(project, names);
  const combines = inventory.readSettings(undefined).mergesMaps ? 'merge' : 'replace';
  const toLayer = oncePerObject(({ kind, role, vars, condition, gap }: PlayVars): PlayLayer => ({
    kind,
    name: role,
    order: undefined,
    vars,
    combines,
    condition,
    gap,
    isUnread: gap !== undefined,
  }));
  const numbers = new Map<PlayVars, number>();
  const byKey = new Map<string, ScopeLayers>();
  const byScope = new Map<TaskScope, ScopeLayers>();
  const list = (scope: TaskScope, host: ResolvedHost): ScopeLayers => {
    const { below, above } = readVars(scope, describeHost(scope.play, host));
    const key = [below, above]
      .map((side) => side.map((vars) => memo(numbers, vars, () => numbers.size)).join())
      .join(' ');
    return memo(byKey, key, () => {
      const possible = { below: below.map(toLayer), above: above.map(toLayer) };
      const isCertain = ({ condition }: PlayLayer): boolean => condition === undefined;
      return {
        below: possible.below.filter(isCertain),
        above: possible.above.filter(isCertain),
        possible,
      };
    });
  };
  return (scope, host) =>
    dependsOnHost(scope.play) ? list(scope, host) : memo(byScope, scope, () => list(scope, host));
}

export const dependsOnHost = oncePerObject(({ node }: Play): boolean =>
  stringsIn(itemsOf(nodeAt(node, 'vars_files'))).some(isTemplated),
);
