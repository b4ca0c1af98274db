/**
 * Joins an inventory with the plays of its project. The variables of plays, roles and tasks become more
 * layers of a host, which `layers/play-view.ts` folds with the others.
 *
 * A scope from `contentsOf` has only what is written around its tasks. A `Step` also has the `vars` of the
 * tasks that lead to it, and what earlier tasks have set for the host. The start of a play (`startOfPlay`)
 * stands for all its tasks outside roles.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import type { PlayRequest } from '../layers/play-view.js';
import { readBack } from '../output/read-back.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { openProject, type ProjectRequest } from '../playbooks/project.js';
import { createResolver } from '../playbooks/resolve-name.js';
import { listServices } from '../playbooks/service-plays.js';
import { readController } from '../templates/controller.js';
import { rankGroups } from '../vars-files/precedence.js';
import { findAdder } from './added-hosts.js';
import { openFolderViews, type FolderViews } from './folder-views.js';
import { openRun, type HostRun, type RunContext } from './host-run.js';
import { matchPlays, type PlayMatches } from './match-plays.js';
import { layerLister, type LayerLister, type ScopeLayers } from './play-layers.js';
import { startOfPlay } from './steps.js';

export interface Plays extends PlayMatches {
  readonly project: Project;
  readonly inventory: OpenInventory;
  /** A typed inventory may spell a variable differently. */
  nameInAnsible(key: string): string;
  /** The groups of a host in the inventory, without `all`. */
  listGroups(host: string): readonly string[];
  /** Pass it to `walkSteps` for the steps of a play. Ask again after anything was decrypted. */
  runOf(host: string): HostRun;
  /** Hosts and scopes with the same layers get the same object. */
  listLayers(scope: TaskScope, host: ResolvedHost): ScopeLayers;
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
  const folders = openFolderViews(inventory, resolved);
  let runs = openRuns(project, inventory, folders);
  const runOf: Plays['runOf'] = (host) => runs.runOf(host);
  const plays: Plays = {
    project,
    inventory,
    nameInAnsible: (key) => variableName(key, resolved.inventory.ansible),
    listGroups: (host) => runs.listGroups(host),
    runOf,
    appliesTo: (play, host) => runOf(host).appliesTo(play),
    mayJoin: (play, host, group) =>
      runOf(host)
        .listJoins(runOf(host).appliesTo(play) === 'no' ? play : startOfPlay(project, play))
        .find((join) => runs.matcher().fits(join, group)),
    listJoined: (play, host) => runOf(host).findJoined(play).groups,
    listLayers: (scope, { host }) => runOf(host.name).listLayers(scope),
    view(scope, hosts, request) {
      const joined = new Map(
        hosts.map(({ host: { name } }) => [name, runOf(name).findJoined(scope)]),
      );
      return folders.view(scope.play.folder, hosts, {
        addedGroups: (host) => joined.get(host)?.groups ?? [],
        addedLinks: [...joined.values()].flatMap(({ links }) => links),
        playLayers: (host) => runOf(host).listLayers(scope),
        ...request,
      });
    },
    async withDecrypted(openKeyring, compute) {
      for (;;) {
        const result = await compute();
        const attempts = [
          await folders.decrypt(openKeyring),
          await project.files.decrypt(openKeyring),
        ];
        if (!attempts.includes(true)) return result;
        runs = openRuns(project, inventory, folders);
      }
    },
  };
  return plays;
}

/** The same plays with other layers, such as only those of one variable. */
export function withLayers(plays: Plays, listLayers: Plays['listLayers']): Plays {
  return {
    ...plays,
    listLayers,
    view(scope, hosts, request) {
      const layers = new Map(
        hosts.map((host) => [host.host.name, once(() => listLayers(scope, host))]),
      );
      return plays.view(scope, hosts, { playLayers: (host) => layers.get(host)?.(), ...request });
    },
  };
}

/** These plays are right only for one variable. They parse only the files that can set it. */
export function narrowTo(plays: Plays, name: string): Plays {
  return withLayers(plays, (scope, { host }) => plays.runOf(host.name).listLayers(scope, name));
}

function openRuns(project: Project, inventory: OpenInventory, folders: FolderViews): RunContext {
  const settings = inventory.readSettings(undefined);
  const resolver = createResolver(once(() => readController(inventory.files.system, settings)));
  const read = once(() => readBack(inventory.select(everything).value));
  const groupsOf = once(() => rankGroups(inventory.listGroups()));
  const [runs, listers] = [
    new Map<string | undefined, HostRun>(),
    new Map<string | undefined, LayerLister>(),
  ];
  const runOf = (host: string | undefined): HostRun =>
    memo(runs, host, () => openRun(context, host));
  const context: RunContext = {
    project,
    resolver,
    folders,
    runOf,
    matcher: once(() =>
      matchPlays(read(), resolver, (play) =>
        runOf(undefined).scopeAt(startOfPlay(project, play), 'loading'),
      ),
    ),
    findAdder: oncePerObject((play: Play) =>
      findAdder(play, context.matcher(), read().hosts, runOf),
    ),
    listerOf: (name) =>
      memo(listers, name, () =>
        layerLister(
          project,
          settings.mergesMaps ? 'merge' : 'replace',
          name === undefined ? name : [name],
        ),
      ),
    listGroups: (host) => groupsOf()(host).map(({ name }) => name),
    listLinks: once(() => inventory.listGroups().map((group) => ({ ...group, hosts: [] }))),
    read,
  };
  return context;
}
