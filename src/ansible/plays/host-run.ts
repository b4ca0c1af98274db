/**
 * Follows the plays for one host: which apply to it, which groups it joins, and what each step sees. It
 * evaluates only what a question needs, and each name reads only what was set before it.
 */
import { memo, once } from '../../base/data/memo.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { foldValue } from '../layers/fold.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { mapAt, undecided, type NameScope, type Resolver } from '../playbooks/resolve-name.js';
import { findSetters, runsBefore } from '../playbooks/run-time.js';
import { addLinks, rankGroups, type GroupLinks } from '../vars-files/precedence.js';
import { listEarlier } from './earlier-steps.js';
import type { FolderViews, Joined } from './folder-views.js';
import { listJoins, type FindAdder, type Join } from './joined-groups.js';
import { listLasting } from './lasting-vars.js';
import { listSetByOthers } from './set-by-others.js';
import type { PlayMatcher } from './match-plays.js';
import { anyHost, findMagic, isPrompted, type PlayHost } from './play-host.js';
import type { LayerLister, ScopeLayers } from './play-layers.js';
import type { StepSources } from './play-vars.js';
import { findReach, listRounds } from './rounds.js';
import { isStep, type Reach, type Run, type Step, type Viewpoint } from './run.js';
import { hasTemplatedName } from './steps.js';
import { listInherited, listTaskSources } from './task-vars.js';
import type { StepFilter } from './walk-steps.js';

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
  /** The variable `groups` at a step. */
  readonly readGroups: (step: Step) => Node;
}

export interface HostRun extends Run {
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

export interface JoinableView {
  /** The layers of the host if it joins every group that it may. */
  readonly layers: readonly Layer[];
  /** For those that it does not have anyway, the task that may add them. */
  readonly joins: ReadonlyMap<Layer, Join>;
}

/** Without a name, it stands for a host that the inventory lacks, such as the implicit `localhost`. */
export function openRun(context: RunContext, host: string | undefined): HostRun {
  const { project, resolver, matcher } = context;
  const kept = new Map<object, Map<unknown, unknown>>();
  const keep = <T>(owner: object, key: unknown, compute: () => T, meanwhile: T): T => {
    const values = memo(kept, owner, () => new Map<unknown, unknown>());
    if (!values.has(key)) values.set(key, meanwhile).set(key, compute());
    return values.get(key) as T;
  };
  const run: HostRun = {
    project,
    resolver,
    keep,
    appliesTo(play) {
      if (host === undefined) return 'may';
      return matcher().appliesTo(play, host, () => run.listJoins(play));
    },
    listJoins: (scope) =>
      host === undefined
        ? []
        : keep(listJoins, scope, () => listJoins(run, host, scope, context.findAdder), []),
    findJoined(scope) {
      const play = 'play' in scope ? scope.play : scope;
      const certain = run.listJoins(scope).filter(({ isCertain }) => isCertain);
      const required =
        host === undefined ? [] : matcher().listRequired(play, host, () => run.listJoins(play));
      return certain.length + required.length === 0 ? nothingJoined : toJoined(certain, required);
    },
    viewJoinable: (scope) =>
      host === undefined
        ? undefined
        : keep(viewJoinable, scope, () => viewJoinable(context, run, host, scope), undefined),
    listLayers: (scope, name) =>
      context.listerOf(name)(
        scope,
        describeHost(context, run, host, scope),
        isStep(scope) ? listSources(run, scope, name) : undefined,
      ),
    findValue(scope, name) {
      const { below, above } = run.listLayers(scope, name);
      const { variables } = context.folders.see(
        scope.play.folder,
        host ?? '',
        run.findJoined(scope),
      );
      return findCertain(
        { below, above, possible: { below, above } },
        { lookUp: variables.get },
        name,
      );
    },
    scopeAt(step, viewpoint = 'host') {
      const own = host === undefined && viewpoint === 'host' ? 'any host' : viewpoint;
      const open = (): NameScope =>
        openScope(context, run, own === 'host' ? host : undefined, step, own);
      return keep(step, own, open, blindScope);
    },
  };
  return run;
}

const nothingJoined: Joined = { groups: [], links: [] };
const blindScope: NameScope = { get: () => undecided, getMagic: () => undefined };

function toJoined(joins: readonly Join[], more: readonly string[]): Joined {
  const links = joins.flatMap(({ group, parents }) =>
    group === undefined ? [] : parents.map((name) => ({ name, hosts: [], children: [group] })),
  );
  const groups = joins.flatMap(({ group, parents }) => group ?? parents);
  return { groups: [...new Set([...groups, ...more])], links: addLinks([], links) };
}

function viewJoinable(
  { folders, matcher, listGroups }: RunContext,
  run: HostRun,
  host: string,
  scope: TaskScope,
): JoinableView | undefined {
  const possible = run.listJoins(scope).filter(({ isCertain }) => !isCertain);
  if (possible.length === 0) return undefined;
  const { folder } = scope.play;
  const joined = run.findJoined(scope);
  const own = new Set(['all', ...listGroups(host), ...joined.groups]);
  const findJoin = (group: string): Join | undefined =>
    possible.find((join) => matcher().fits(join, group));
  const others = [...folders.listEffective(folder)].filter(
    (group) => !own.has(group) && findJoin(group),
  );
  const first = others[0] === undefined ? undefined : findJoin(others[0]);
  if (first === undefined) return undefined;
  const names = new Set(
    folders
      .see(folder, host, joined)
      .listLayers()
      .map(({ name }) => name),
  );
  const links = [...joined.links, ...toJoined(possible, []).links];
  const layers = folders
    .see(folder, host, { groups: [...joined.groups, ...others], links })
    .listLayers();
  const added = layers.filter(({ kind, name }) => kind.startsWith('group') && !names.has(name));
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

function describeHost(
  context: RunContext,
  run: HostRun,
  host: string | undefined,
  scope: TaskScope,
): PlayHost {
  if (host === undefined) return anyHost;
  const joins = run.listJoins(scope);
  const create = (): PlayHost => {
    const joined = once(() => run.findJoined(scope));
    const groups = once(() => listGroupNames(context, host, joined()));
    const seen = once(() => context.folders.see(scope.play.folder, host, joined()).variables);
    return {
      name: host,
      get groups() {
        const isOpen = ({ isCertain, group = '' }: Join): boolean =>
          !isCertain && !groups().includes(group);
        return joins.some(isOpen) ? undefined : groups();
      },
      lookUp(name) {
        const view = run.viewJoinable(scope);
        const isRivalled =
          listSetByOthers(context.project, scope.play, name).length > 0 ||
          (view !== undefined &&
            listJoinable(view, name).some(({ vars }) => findEntry(vars, name)));
        if (isRivalled) return undecided;
        return seen().get(name) ?? (seen().hasUnreadFiles === true ? undecided : undefined);
      },
      varsFiles: new Map(),
    };
  };
  // Steps between which the host joins no group share it.
  const key = joins.map(({ isCertain }) => Number(isCertain)).join('');
  return run.keep(scope.play, key, create, anyHost);
}

function listGroupNames(
  { listGroups, listLinks }: RunContext,
  host: string,
  joined: Joined,
): readonly string[] {
  if (joined.groups.length === 0) return listGroups(host);
  const own = [...listGroups(host).filter((name) => name !== 'ungrouped'), ...joined.groups];
  return rankGroups(addLinks(listLinks(), joined.links), () => own)(host).map(({ name }) => name);
}

const publicIncludes: StepFilter = {
  test: (text) => text.includes('include_role'),
  accepts: ({ task }) => task?.action === 'include_role',
};

function listSources(run: HostRun, step: Step, name: string | undefined): StepSources {
  const included = once(() => listEarlier(run, step, publicIncludes));
  return {
    ...listTaskSources(run, step),
    lasting: listLasting(run, step, name),
    hasRun(task): Reach {
      const { steps, unordered } = included();
      const own = steps.filter((each) => each.step.play === step.play && each.step.node === task);
      if (own.length === 0) return unordered.includes(step.play) ? 'may' : 'no';
      // Whichever host includes a role in public exposes it to all, so only one name can be certain.
      const isCertain = own.some((each) => {
        const rounds = listRounds(run, each.step, 'any host');
        return (
          each.isCertain &&
          !hasTemplatedName(each.step) &&
          rounds.some((round) => findReach(run, each.step, round) === 'yes')
        );
      });
      return isCertain ? 'yes' : 'may';
    },
  };
}

/** `host` is undefined if the variables of a host do not count, or are not known. */
function openScope(
  context: RunContext,
  run: HostRun,
  host: string | undefined,
  step: Step,
  viewpoint: Viewpoint,
): NameScope {
  const { project } = context;
  const { play } = step;
  const described = once(() =>
    viewpoint === 'loading' ? noHost : describeHost(context, run, host, step),
  );
  const listLayers = (name: string): ScopeLayers =>
    host === undefined
      ? context.listerOf(name)(step, described(), {
          ...listInherited(step),
          lasting: [],
          hasRun: () => 'may',
        })
      : run.listLayers(step, name);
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
    getMagic: (name) =>
      name === 'groups' ? context.readGroups(step) : findMagic(project, step, described(), name),
  };
}

const noHost: PlayHost = { ...anyHost, lookUp: () => undefined };

/** The value of a variable, or `undecided` if a layer that only may apply would change it. */
function findCertain(
  { possible }: ScopeLayers,
  host: Pick<PlayHost, 'lookUp'>,
  name: string,
): Node | undefined {
  const { below, above } = possible;
  const sets = ({ vars }: Layer): boolean => findEntry(vars, name) !== undefined;
  const top = above.findLast(sets);
  const own = top?.combines === 'replace' ? undefined : host.lookUp(name);
  const [sample] = [...above, ...below];
  const layers = [
    ...below,
    ...(own && sample ? [toLayer(own, name, sample)] : []),
    ...above,
  ].filter(sets);
  if (layers.length === 0)
    return own ?? ([...below, ...above].some(({ gap }) => gap) ? undecided : undefined);
  const value = foldValue(layers, name);
  const counted = value?.kind === 'map' && sample?.combines === 'merge' ? layers : layers.slice(-1);
  const isOpen = (layer: Layer): boolean =>
    ('condition' in layer && layer.condition !== undefined) ||
    findEntry(layer.vars, name)?.value.kind === 'unknown';
  return counted.some(isOpen) ? undecided : value;
}

function toLayer(value: Node, name: string, { combines = 'replace' }: Layer): Layer {
  return {
    kind: 'host',
    name: undefined,
    order: undefined,
    combines,
    vars: mapAt(value, [[name, value]]),
  };
}
