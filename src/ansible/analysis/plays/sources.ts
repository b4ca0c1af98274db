/** All maps of variables that plays bring, whichever task sees them. */
import { itemAt } from '../../../base/data/arrays.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Source } from '../../../base/source/source.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import { mapsOf } from '../../playbooks/fields.js';
import type { Project, TaskScope } from '../../playbooks/model.js';
import { listInside, parameters, type VarsSource } from '../../playbooks/role-order.js';
import { contentsOf } from '../../playbooks/scopes.js';
import { mentions } from '../../playbooks/word-search.js';
import { otherHost } from '../../plays/hosts.js';
import { listVarsFiles } from '../../plays/play-vars.js';
import { toScopeLayers } from '../../plays/read.js';
import { planForAnyHost } from '../../plays/run-playbooks.js';
import { roleScope } from '../../plays/role-scope.js';
import { countWrites } from '../../plays/state.js';
import type { Condition, Write } from '../../plays/trace.js';
import { setsAny } from '../../plays/written-layers.js';
import { openWithoutInventory } from './interpreter.js';
import {
  endOf,
  listSteps,
  openingOf,
  openWays,
  type PlannedPlay,
  type PlayRun,
  type Step,
} from './steps.js';
import { listWrittenLayers, type PlayLayer, type ScopeLayers } from './values.js';

/** What one run of a play gives a host. Hosts that get the same share the object. */
export interface Sources {
  /** What is written around all its tasks. */
  readonly opening: ScopeLayers;
  /** The first start of each role for each way to it. */
  readonly roles: readonly Step[];
  /** What tasks load or expose, in the order of the run. A layer with a condition only may be. */
  readonly loaded: readonly PlayLayer[];
}

export function listSources(planned: PlannedPlay, host: string): Sources {
  const run = planned.run();
  const { keep, sharing } = run.interpreter;
  const opening = listWrittenLayers(openingOf(planned), host);
  const { steps } = keep(run, listSources, () =>
    openWays(run.steps.filter(({ kind }) => kind === 'role')),
  )(host);
  const roles = keep(steps, listSources, () =>
    [...new Map(steps.toReversed().map((step) => [listRoleLayers(step), step])).values()].reverse(),
  );
  const loaded = keep(run, listLoaded, () =>
    sharing.share(
      (one) => listLoaded(run, one),
      (layers) => layers.map(sharing.numberOf).join(),
    ),
  )(host);
  return keep(roles, [opening, loaded].map(sharing.numberOf).join(), () => ({
    opening,
    roles,
    loaded,
  }));
}

/** What the tasks of a role get from it, from the roles above it, and from the tasks that lead to it. */
export function listRoleLayers({ run: { interpreter }, scope }: Step): ScopeLayers {
  const { layers, keep } = interpreter;
  return keep(scope, listRoleLayers, () => {
    const { defaults, vars, params } = scope.role();
    const given = [...scope.vars, ...scope.params].filter(
      (source): source is VarsSource => 'from' in source && source.kind !== 'loop_var',
    );
    const above = [...vars(undefined), ...params(undefined), ...layers.load(given, undefined)];
    return toScopeLayers(interpreter, defaults(undefined), above);
  });
}

const asPossible = oncePerObject((layer: PlayLayer): PlayLayer => ({ ...layer, condition: '' }));

function listLoaded(run: PlayRun, host: string): readonly PlayLayer[] {
  const { layers } = run.interpreter;
  const [start, end] = [itemAt(run.steps, 0), endOf(run)];
  const isOfPlay = (doubt: Condition): boolean => doubt === start.scope.conditions[0];
  const list = <T>(
    writes: readonly Write<T>[],
    toLayers: (change: T) => readonly PlayLayer[],
  ): readonly PlayLayer[] =>
    writes
      .slice(countWrites(writes, start.time), countWrites(writes, end.time))
      .flatMap(({ effects }) => effects(host))
      .flatMap(({ change, doubts }) =>
        doubts.every(isOfPlay) ? toLayers(change) : toLayers(change).map(asPossible),
      );
  return [
    // A group that the host joins can change the names in `vars_files`.
    ...(run.joins.length > 0 ? listVarsFiles({ step: end, host }, undefined) : []),
    ...list(run.exposures, ({ defaults, vars }) => layers.load([...defaults, ...vars], undefined)),
    ...list(run.state.unread, (stack) => stack(undefined)),
    ...list(run.state.loaded.find(undefined), (stack) => stack(undefined)),
  ];
}

/** False if no layer of the run has one of the variables, for the hosts with these sources. */
export function maySetAny(
  run: PlayRun,
  all: readonly Sources[],
  names: readonly string[],
): boolean {
  const { facts, loaded, added, joins } = run.state;
  if (joins.length > 0 || [facts, loaded, added].some((log) => log.find(names).length > 0))
    return true;
  const lists = new Set(
    all.flatMap(({ opening, roles }) => [opening, ...roles.map(listRoleLayers)]),
  );
  const layers = [...lists].flatMap(({ possible }) => [...possible.below, ...possible.above]);
  if ([...layers, ...all.flatMap((own) => own.loaded)].some(({ vars }) => setsAny(vars, names)))
    return true;
  const { keep } = run.interpreter;
  const hasName = (source: Source): boolean =>
    keep(source, names, () => mentions(names)?.(source.text) ?? true);
  return listSteps(run.steps, hasName).some(
    ({ kind, node }) => kind === 'task' && hasName(node.source),
  );
}

/** The files of variables of which it is known whether these hosts get them, such as those of a role that none of them reaches. */
export function listDecidedFiles(
  planned: PlannedPlay,
  all: readonly Sources[],
): ReadonlySet<string> {
  const { gaps, interpreter } = planned.run();
  const lists = new Set(
    all.flatMap(({ opening, roles }) => [opening, ...roles.map(listRoleLayers)]),
  );
  const layers: readonly PlayLayer[] = [
    ...[...lists].flatMap(({ below, above }) => [...below, ...above]),
    ...all.flatMap(({ loaded }) => loaded.filter(({ condition }) => condition === undefined)),
  ];
  const isWhole = !gaps.some(({ gap }) => gap.kind === 'limit');
  const ofRoles = (isWhole ? contentsOf(interpreter.project, planned.play).scopes : [])
    .flatMap(
      (scope) =>
        Object.values(listInside(interpreter.project, scope)).flat() as readonly VarsSource[],
    )
    .flatMap(({ from, condition }) =>
      typeof from === 'string' && condition === undefined ? from : [],
    );
  return new Set([...layers.flatMap(({ vars, holds = [vars.source.path] }) => holds), ...ofRoles]);
}

/** The opening of a play, and the start of each role that it may lead to, as they are written. The play does not run. */
export function listScopes(planned: PlannedPlay): readonly Step[] {
  const opening = openingOf(planned);
  const { project, keep } = opening.run.interpreter;
  return keep(opening, listScopes, () =>
    contentsOf(project, planned.play).scopes.map((scope): Step => {
      const step: Step = { ...opening, ...scope, kind: 'role' };
      return scope.use
        ? { ...step, scope: roleScope(step, { ...opening.scope, params: listGiven(scope) }) }
        : opening;
    }),
  );
}

/** The `vars` of the tasks that include a role or one above it. The parameters of the role around such a task beat them. */
function listGiven({ use, parents }: TaskScope): readonly VarsSource[] {
  return [...parents, ...(use ? [use] : [])].flatMap(({ how, isOfService, node, role }, index) => {
    if (how !== 'include_role' || isOfService) return [];
    const toSource = (from: MapNode): VarsSource => ({
      kind: 'role_params',
      role: role.name,
      from,
    });
    return [
      ...mapsOf(nodeAt(node, 'vars')).map(toSource),
      ...parents.slice(0, index).slice(-1).flatMap(parameters),
    ];
  });
}

/** The variables that the plays and roles of a project add for any host, each source once and in no order. No play runs. */
export function listPossibleVars(project: Project): ScopeLayers['possible'] {
  const interpreter = openWithoutInventory(project);
  return interpreter.keep(project, listPossibleVars, () => {
    const all = new Set<PlayLayer>();
    for (const play of project.plays) {
      const { below, above } = listWrittenLayers(
        openingOf(planForAnyHost(interpreter, play)),
        otherHost,
      ).possible;
      const inRoles = contentsOf(project, play).scopes.flatMap((scope) => {
        const { defaults, vars, params } = listInside(project, scope);
        return interpreter.layers.load([...defaults, ...vars, ...params], undefined);
      });
      for (const layer of [...below, ...above, ...inRoles]) all.add(layer);
    }
    const isBelow = ({ kind }: PlayLayer): boolean => kind === 'role_defaults';
    const written = [...all].filter(({ kind }) => kind !== 'vars_prompt' && kind !== 'extra_vars');
    return { below: written.filter(isBelow), above: written.filter((layer) => !isBelow(layer)) };
  });
}
