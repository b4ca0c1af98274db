/**
 * Joins an inventory with the plays of its project. Commands, rules and the editor ask the resulting `Plays` which
 * plays apply to a host, and which variables the host has in them:
 *
 *     const plays = openPlays(project, inventory, resolved);
 *     plays.appliesTo(play, 'web1');                // `yes`, `no`, or `may` if only a run decides
 *     const [step] = plays.listStarts('web1');      // a *step* is a task, or the start of a play or role
 *     plays.view(step, [web1]);                     // web1 with the variables of the inventory and of the play
 *
 * The answers come from the *interpreter* in `../plays/`, which follows plays without running anything. To "run" a play
 * means here to let the interpreter follow it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { PlayRequest } from '../../ansible/layers/play-view.js';
import type { Play, Project } from '../playbooks/model.js';
import { openProject, type ProjectRequest } from '../playbooks/project.js';
import type { Created } from '../playbooks/run-time.js';
import { listServices } from '../playbooks/service-plays.js';
import type { Verdict } from '../playbooks/value.js';
import { indexByHost } from '../plays/candidates.js';
import { openFolderViews } from '../plays/host-views.js';
import { openHosts, otherHost } from '../plays/hosts.js';
import type { Join } from '../plays/joins.js';
import { planProject } from '../plays/run-playbooks.js';
import type { Interpreter, RunFlags } from '../plays/trace.js';
import { openInterpreter } from './interpreter.js';
import { startOf, type PlannedPlay, type Step } from './steps.js';
import { findMembership, listLayers, type ScopeLayers } from './values.js';
import { commonVerdict, holdsForAny } from '../plays/verdicts.js';
import { allNames } from '../plays/written-layers.js';

export interface Plays {
  readonly project: Project;
  readonly inventory: OpenInventory;
  /** Whether a map with its keys in another order is another value, as it is for a template. */
  readonly countsKeyOrder?: boolean;
  /** The interpreter behind the answers, for the other files in this folder. */
  interpreter(): Interpreter;
  /** The name that Ansible gets for a variable, which a typed inventory may spell differently. */
  nameInAnsible(key: string): string;
  /** The groups of a host in the inventory, without `all`. */
  listGroups(host: string): readonly string[];
  /**
   * A *planned* play is a play at one place of a playbook, so a play that is imported twice has two. Lists those of one
   * play, or of all plays. Ask again after anything was decrypted.
   */
  listPlanned(play?: Play): readonly PlannedPlay[];
  /**
   * The plays in the order of their runs, assuming that only the readable files of the project set variables. Lists of
   * tasks and of files on hosts come from these.
   */
  takeVisible(flags?: RunFlags): Pick<Runs, 'interpreter' | 'planned'>;
  /** For each run of a play that may apply to the host, the step that stands for its tasks outside roles. */
  listStarts(host: string): readonly Step[];
  /** Whether a play applies to a host. The answer is also `may` if it depends on which playbook is run. */
  appliesTo(play: Play, host: string): Verdict;
  /** The task that may have added the host to a group, up to the end of the play. */
  mayJoin(play: Play, host: string, group: string): Created | undefined;
  /**
   * The *layers* (maps of variables) that the play, its roles and its tasks add to those of the inventory at a step.
   * Hosts and steps with the same layers get the same object.
   */
  listLayers(step: Step, host: string): ScopeLayers;
  /** The hosts as a step sees them. `request` replaces parts of what the play says. */
  view(
    step: Step,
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

/** The cache of `openPlays`. */
const opened = oncePerObject((_project: Project) =>
  oncePerObject((_inventory: OpenInventory) => new WeakMap<ResolvedInventory, Plays>()),
);

/**
 * `resolved` has the hosts that will be asked about. If these already include `group_vars` and `host_vars`, its
 * `listed` has them as `--list` prints them. Both forms get the same `Plays`.
 */
export function openPlays(
  project: Project,
  inventory: OpenInventory,
  resolved: ResolvedInventory,
): Plays {
  return memo(opened(project)(inventory), resolved.listed ?? resolved, (listed) =>
    createPlays(project, inventory, listed),
  );
}

/** One interpreter with its planned plays, each of which is run when it is first needed. */
interface Runs {
  readonly interpreter: Interpreter;
  readonly byPlay: ReadonlyMap<Play, readonly PlannedPlay[]>;
  /** In the order in which they run. */
  readonly planned: readonly PlannedPlay[];
  /**
   * The same as `listPlanned` gives them: in the order of `project.plays`, with the places of each play together. If
   * the user has named the playbooks (`isNamed`), they keep the order in which they run.
   */
  readonly all: readonly PlannedPlay[];
}

function planRuns(interpreter: Interpreter): Runs {
  const { isNamed, plays } = interpreter.project;
  const planned = planProject(interpreter);
  const byPlay = groupedBy(planned, ({ play }) => play);
  return {
    interpreter,
    byPlay,
    planned,
    all: isNamed ? planned : plays.flatMap((play) => byPlay.get(play) ?? []),
  };
}

/**
 * Like `openPlays`, without its cache. Hosts that are alike share their results, unless `isShared` is false. The
 * answers are the same either way.
 */
export function createPlays(
  project: Project,
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  isShared?: boolean,
): Plays {
  // Gives the hosts the `group_vars` and `host_vars` that a play in some folder sees.
  const folders = openFolderViews(inventory, resolved);
  // There are two kinds of interpreters. The cautious one allows for files that cannot be read, and gives most answers.
  // With `takesVisible`, an interpreter ignores such files, and there is one for each command line (`flags`).
  const openRuns = (takesVisible: boolean, flags?: RunFlags): Runs => {
    const hosts = openHosts(inventory, folders, takesVisible);
    const settings = inventory.readSettings(undefined);
    return planRuns(openInterpreter(project, { hosts, settings, isShared, takesVisible, flags }));
  };
  let cautiousRuns: Runs | undefined;
  const runs = (): Runs => (cautiousRuns ??= openRuns(false));
  const visibleRuns = new Map<RunFlags | undefined, Runs>();
  const plays: Plays = {
    project,
    inventory,
    interpreter: () => runs().interpreter,
    nameInAnsible: (key) => variableName(key, resolved.inventory.ansible),
    listGroups: (host) => runs().interpreter.hosts.listGroups(host),
    listPlanned: (play) => (play ? (runs().byPlay.get(play) ?? []) : runs().all),
    takeVisible: (flags) => memo(visibleRuns, flags, () => openRuns(true, flags)),
    // `keep(owner, key, compute)` is a cache that ends with the interpreter, and so with each decryption.
    listStarts: (host) =>
      runs().interpreter.keep(plays, host, () =>
        listApplying(runs().all, host).map((planned) => startOf(planned.run(), host)),
      ),
    appliesTo: (play, host) => appliesInAll(plays.listPlanned(play), host),
    // The name of a joined group may be computed, so `fits` says whether it may be `group`.
    mayJoin: (play, host, group) =>
      plays
        .listPlanned(play)
        .flatMap((planned) => listJoins(planned, host))
        .find((join) => runs().interpreter.hosts.matcher().fits(join, group)),
    listLayers: (step, host) => listLayers(step, host, allNames),
    view(step, hosts, request) {
      // The groups that each host has joined through `group_by` or `add_host`. `links` put such groups into parents.
      const joined = new Map(
        hosts.map(({ host: { name } }) => [name, findMembership(step, name).joined]),
      );
      return folders.view(step.play.folder, hosts, {
        addedGroups: (host) => joined.get(host)?.groups ?? [],
        addedLinks: [...new Set(joined.values())].flatMap(({ links }) => links),
        playLayers: (host) => listLayers(step, host, allNames),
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
        // A file was decrypted, so the plays must be followed again.
        cautiousRuns = undefined;
        visibleRuns.clear();
      }
    },
  };
  return plays;
}

/** `planned.open()` gives the start of a play, which knows its hosts. Only `planned.run()` follows its tasks. */
export function appliesTo(planned: PlannedPlay, host: string): Verdict {
  return planned.open().run.appliesTo(host);
}

const indexOf = oncePerObject((planned: readonly PlannedPlay[]) =>
  indexByHost(planned, (play) => play.open().run.candidates),
);

/** The plays of a list that may apply to a host. Each list gets an index, so pass the same one for all hosts. */
export function listApplying(
  planned: readonly PlannedPlay[],
  host: string,
): readonly PlannedPlay[] {
  // `otherHost` stands for the hosts that the inventory lacks, which the index does not have.
  const possible = host === otherHost ? planned : indexOf(planned)(host);
  return possible.filter((play) => appliesTo(play, host) !== 'no');
}

/** The hosts of the inventory to which a play may apply at any of its places. */
export function listHostsOfPlay(plays: Plays, play: Play): ReadonlySet<string> {
  const { implicit } = plays.interpreter().hosts;
  return new Set(
    plays.listPlanned(play).flatMap((planned) => {
      const { run } = planned.open();
      return run.candidates
        .list()
        .filter((host) => host !== implicit && run.appliesTo(host) !== 'no');
    }),
  );
}

/** The groups that tasks may have put a host into: up to the end of a play that may apply, or else up to its start. */
function listJoins(planned: PlannedPlay, host: string): readonly Join[] {
  const isInside = appliesTo(planned, host) !== 'no';
  return (isInside ? planned.joinedAfter() : planned.open().run.joinedBefore)(host).joins;
}

/**
 * Whether a play applies to a host, judged from all its `places`. Within one playbook, one place that applies is
 * enough. If the playbooks disagree, the answer is `may`.
 */
function appliesInAll(places: readonly PlannedPlay[], host: string): Verdict {
  const [only] = places;
  if (only !== undefined && places.length === 1) return appliesTo(only, host);
  // The plays of one playbook share their `state`.
  const byPlaybook = groupedBy(places, (planned) => planned.open().run.state).values();
  return commonVerdict(
    Array.from(byPlaybook, (ofPlaybook) =>
      holdsForAny(ofPlaybook.map((planned) => appliesTo(planned, host))),
    ),
  );
}

/** The same plays with another function for their layers. */
export function withLayers(plays: Plays, list: Plays['listLayers']): Plays {
  return {
    ...plays,
    listLayers: list,
    view: (step, hosts, request) =>
      plays.view(step, hosts, { playLayers: (host) => list(step, host), ...request }),
  };
}

/**
 * The same plays with only the layers of these variables. They parse only the files that can set them, and are wrong
 * for any other variable.
 */
export function narrowTo(plays: Plays, names: readonly string[]): Plays {
  return withLayers(plays, (step, host) => listLayers(step, host, names));
}
