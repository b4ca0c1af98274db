/**
 * Follows the plays for one host: which apply to it, which groups it joins, and what each step sees. It
 * evaluates only what a question needs, and each name reads only what was set before it.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { nowhere } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { identical } from '../../inventory/resolve/unify.js';
import { findDecidingLayer } from '../layers/fold.js';
import type { ReadInventory } from '../output/read-back.js';
import type { VarsSource } from '../playbooks/role-order.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { listAt, undecided, type NameScope, type Resolver } from '../playbooks/resolve-name.js';
import { findSetters, runsBefore } from '../playbooks/run-time.js';
import { contentsOf } from '../playbooks/scopes.js';
import { mergesMaps } from '../vars-files/play-settings.js';
import { addLinks, rankGroups, type GroupLinks } from '../vars-files/precedence.js';
import { additions, listAddedNames, listAdditions, type FindAdder } from './added-hosts.js';
import { findCertain } from './certain-value.js';
import { findEarlierPlays, mayHave } from './earlier-steps.js';
import { exposureLister, listUnknownExposure } from './exposed-roles.js';
import type { FolderViews, Joined } from './folder-views.js';
import { isHandler, mayFollowHandlers } from './handler-files.js';
import {
  listJoinable,
  listJoinings,
  toJoined,
  viewJoinable,
  type JoinableView,
} from './joinable-layers.js';
import { groupings, listJoins, type Join } from './joined-groups.js';
import { listLasting, sourceOfSetter } from './lasting-vars.js';
import { listSetByOthers } from './set-by-others.js';
import type { PlayMatcher } from './match-plays.js';
import { anyHost, findMagic, isPrompted, type PlayHost } from './play-host.js';
import {
  namesFilesByHost,
  toScopeLayers,
  type LayerLister,
  type ScopeLayers,
} from './play-layers.js';
import type { StepSources } from './play-vars.js';
import { readGroup } from './readable-groups.js';
import { isStep, playOf, type Reach, type Run, type Step, type Viewpoint } from './run.js';
import { listInherited, listTaskSources } from './task-vars.js';
import { readAssigned } from './task-results.js';

/** What the runs of all hosts share. */
export interface RunContext {
  readonly project: Project;
  readonly resolver: Resolver;
  readonly matcher: () => PlayMatcher;
  readonly folders: FolderViews;
  readonly findAdder: FindAdder;
  readonly listerOf: (name: string | undefined) => LayerLister;
  /** The groups of a host in the inventory, without `all`. */
  readonly listGroups: (host: string) => readonly string[];
  /** Those groups and the parents of each, as links. */
  readonly listLinks: () => readonly GroupLinks[];
  readonly read: () => ReadInventory;
  /** Without a name, the run of any host. */
  readonly runOf: (host: string | undefined) => HostRun;
}

export interface HostRun extends Run {
  readonly host: string | undefined;
  /** For a play, those of the earlier plays. */
  readonly listJoins: (scope: TaskScope | Play) => readonly Join[];
  /** What it has certainly joined, if the play applies to it. */
  readonly findJoined: (scope: TaskScope | Play) => Joined;
  /** The layers of the groups that it only may have joined, among all its layers from the inventory. */
  readonly viewJoinable: (scope: TaskScope) => JoinableView | undefined;
  /** With a name, only the layers that set it or cannot be read. Other files are not parsed. */
  readonly listLayers: (scope: TaskScope, name?: string) => ScopeLayers;
  /** The value that holds if nothing applies that only may. */
  readonly findValue: (scope: TaskScope, name: string) => Node | undefined;
}

/** Without a name, it stands for a host that the inventory lacks, such as the implicit `localhost`. */
export function openRun(context: RunContext, host: string | undefined): HostRun {
  const { project, resolver, matcher, folders } = context;
  const keep = createKeeper();
  const reaches = new Map<Play, Reach>();
  const run: HostRun = {
    project,
    resolver,
    keep,
    host,
    appliesTo(play) {
      const kept = reaches.get(play);
      if (kept !== undefined || host === undefined) return kept ?? 'may';
      let joins: readonly Join[] | undefined;
      const reach = matcher().appliesTo(play, host, () => (joins = run.listJoins(play)));
      if (joins !== pendingJoins) reaches.set(play, reach);
      return reach;
    },
    listInPlay(play) {
      const list = (): readonly Run[] =>
        [...context.read().hosts].map(context.runOf).filter((own) => own.appliesTo(play) !== 'no');
      return context.runOf(undefined).keep(openRun, play, list, []);
    },
    listJoins(scope) {
      if (host === undefined || !mayHaveJoined(project, scope)) return noJoins;
      const list = (): readonly Join[] =>
        listJoins(run, host, scope, listAdditions(run, host, scope, context));
      // The scopes of a play that are no steps have the same tasks before them.
      const key = 'play' in scope && !isStep(scope) ? contentsOf(project, scope.play) : scope;
      return keep(listJoins, key, list, pendingJoins);
    },
    findJoined(scope) {
      const play = playOf(scope);
      if (run.listJoins(scope).length === 0) return nothingJoined;
      const certain = run.listJoins(scope).filter(({ isCertain }) => isCertain);
      const required =
        host === undefined ? [] : matcher().listRequired(play, host, () => run.listJoins(play));
      return certain.length + required.length === 0 ? nothingJoined : toJoined(certain, required);
    },
    viewJoinable: (scope) => describeHost(context, run, scope).viewJoinable?.(),
    listLayers(scope, name) {
      const sources = isStep(scope) ? listSources(context, run, scope, name) : undefined;
      const needsHost = isStep(scope) || namesFilesByHost(scope.play);
      const described = needsHost ? describeHost(context, run, scope) : anyHost;
      return context.listerOf(name)(scope, described, sources);
    },
    findValue(scope, name) {
      const { below, above } = run.listLayers(scope, name);
      const { variables } = folders.see(scope.play.folder, host ?? '', run.findJoined(scope));
      return findCertain(toScopeLayers(below, above), { lookUp: variables.get }, name);
    },
    scopeAt(step, viewpoint = 'host') {
      const own = host === undefined && viewpoint === 'host' ? 'any host' : viewpoint;
      return keep(step, own, () => openScope(context, run, step, own), blindScope);
    },
  };
  return run;
}

function createKeeper(): Run['keep'] {
  const kept = new Map<object, Map<unknown, unknown>>();
  return <T>(owner: object, key: unknown, compute: () => T, meanwhile: T): T => {
    const values = memo(kept, owner, () => new Map<unknown, unknown>());
    if (!values.has(key)) values.set(key, meanwhile).set(key, compute());
    return values.get(key) as T;
  };
}

/** What a play has while its own joins are being computed. */
const pendingJoins: readonly Join[] = [];
const noJoins: readonly Join[] = [];

/** False if no host can have joined a group yet. */
function mayHaveJoined(project: Project, scope: TaskScope | Play): boolean {
  const play = playOf(scope);
  return [groupings, additions].some(
    (filter) =>
      findEarlierPlays(project, play, filter).plays.length > 0 ||
      ('play' in scope && mayHave(project, play, filter)),
  );
}

const nothingJoined: Joined = { groups: [], links: [] };
const blindScope: NameScope = { get: () => undecided, getMagic: () => undefined };

interface DescribedHost extends PlayHost {
  readonly viewJoinable?: () => JoinableView | undefined;
  readonly listGroupNames?: () => readonly Node[];
}

function describeHost(context: RunContext, run: HostRun, scope: TaskScope): DescribedHost {
  const { folders, matcher, project } = context;
  const [{ host }, { play }] = [run, scope];
  if (host === undefined) return anyHost;
  const joins = run.listJoins(scope);
  const create = (): DescribedHost => {
    const possible = joins.filter(({ isCertain }) => !isCertain);
    const joined = once(() => run.findJoined(scope));
    const groups = once(() => listGroupNames(context, host, joined()));
    const seen = once(() => folders.see(play.folder, host, joined()).variables);
    const view = once(() => {
      if (possible.length === 0) return undefined;
      const own = { name: host, groups: context.listGroups(host), joined: joined(), possible };
      return viewJoinable(folders, play.folder, own, (join, group) => matcher().fits(join, group));
    });
    return {
      name: host,
      get groups() {
        return possible.every(({ group = '' }) => groups().includes(group)) ? groups() : undefined;
      },
      lookUp(name) {
        const joinable = view();
        const own = seen().get(name);
        const differs = (vars: MapNode): boolean => {
          const other = findEntry(vars, name)?.value;
          return other !== undefined && !(own?.kind === 'string' && identical(own, other));
        };
        const isMerged = own?.kind === 'map' && mergesMaps(project.files.all.config());
        const isRivalled =
          listSetByOthers(project, play, name).length > 0 ||
          (joinable !== undefined &&
            listJoinable(joinable, isMerged ? undefined : name).some(
              ({ vars, isUnread }) => isUnread === true || differs(vars),
            ));
        if (isRivalled) return undecided;
        return own ?? (seen().hasUnreadFiles === true ? undecided : undefined);
      },
      varsFiles: new Map(),
      viewJoinable: view,
      listGroupNames: once(() =>
        listJoinings(joined(), possible).map((own) =>
          listAt(nowhere, listGroupNames(context, host, own).toSorted(byCodePoint)),
        ),
      ),
    };
  };
  // Steps between which the host joins no group share it.
  return run.keep(play, keyOfJoins(joins), create, anyHost);
}

const keyOfJoins = oncePerObject((joins: readonly Join[]) =>
  joins.map(({ isCertain }) => Number(isCertain)).join(''),
);

function listGroupNames(
  { listGroups, listLinks }: RunContext,
  host: string,
  joined: Joined,
): readonly string[] {
  if (joined.groups.length === 0) return listGroups(host);
  const own = [...listGroups(host).filter((name) => name !== 'ungrouped'), ...joined.groups];
  return rankGroups(addLinks(listLinks(), joined.links), () => own)(host).map(({ name }) => name);
}

function listSources(
  context: RunContext,
  run: HostRun,
  step: Step,
  name: string | undefined,
): StepSources {
  return {
    ...listTaskSources(run, step),
    added: listAdded(context, run, step, name),
    lasting: listLasting(run, step, name),
    listExposures: exposureLister(run, context.runOf(undefined), step),
  };
}

/** The variables of `add_host` are the host's own in the inventory, so its `host_vars` beat them. */
function listAdded(
  context: RunContext,
  run: HostRun,
  step: Step,
  name: string | undefined,
): readonly VarsSource[] {
  const { host, project } = run;
  if (host === undefined) return [];
  const { turns, unordered } = listAdditions(run, host, step, context);
  const own = mayFollowHandlers(step) && mayHave(project, step.play, additions) ? [step.play] : [];
  const guessed = [...new Set([...unordered, ...own])].flatMap((play) =>
    (name === undefined ? listAddedNames(project, play) : [name]).flatMap((key) =>
      findSetters(project, play, key)
        .filter(
          ({ how, span }) =>
            how === 'add_host' && (unordered.includes(play) || isHandler(project, play, span)),
        )
        .map((setter) => sourceOfSetter(setter, key)),
    ),
  );
  const sources = [...turns.flatMap((turn) => readAssigned(turn, name)), ...guessed];
  if (sources.length === 0) return sources;
  const files = context.folders
    .see(step.play.folder, host, run.findJoined(step))
    .listLayers()
    .filter(({ kind }) => kind === 'host_vars');
  return sources.filter(
    ({ from }) =>
      typeof from === 'string' || !from.entries.some(({ key }) => findDecidingLayer(files, key)),
  );
}

function openScope(context: RunContext, run: HostRun, step: Step, viewpoint: Viewpoint): NameScope {
  const { project } = context;
  const { play } = step;
  const withoutHost = viewpoint === 'loading' ? noHost : anyHost;
  const described = once((): DescribedHost =>
    viewpoint === 'host' ? describeHost(context, run, step) : withoutHost,
  );
  const listLayers = (name: string): ScopeLayers => {
    if (viewpoint === 'host') return run.listLayers(step, name);
    const sources = {
      ...listInherited(step),
      added: [],
      lasting: [],
      listExposures: listUnknownExposure,
    };
    const { below, above } = context.listerOf(name)(step, withoutHost, sources).possible;
    // While it loads a play, Ansible skips the `vars_files` whose names need a host.
    return toScopeLayers(
      below,
      above.filter(({ gap }) => viewpoint !== 'loading' || gap?.kind !== 'templated'),
    );
  };
  const mayBeSet = (name: string): boolean =>
    viewpoint === 'any host' &&
    project.plays.some(
      (other) =>
        (other === play || runsBefore(project, other, play)) &&
        findSetters(project, other, name).length > 0,
    );
  const values = new Map<string, Node | undefined>();
  const find = (name: string): Node | undefined =>
    isPrompted(play, name) || mayBeSet(name)
      ? undecided
      : findCertain(listLayers(name), described(), name);
  return {
    get: (name) => memo(values, name, find),
    getMagic: (name) => findMagic(project, step, described(), name),
    listGroupNames: () => described().listGroupNames?.() ?? [],
    getGroup: (name) => readGroup(context.runOf(undefined), context.read(), step, name),
  };
}

const noHost: PlayHost = { ...anyHost, lookUp: () => undefined };
