/** All maps of variables that plays bring, whichever task sees them. */
import { itemAt } from '../../../base/data/arrays.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Source } from '../../../base/source/source.js';
import { listInside, type VarsSource } from '../../playbooks/role-order.js';
import { contentsOf } from '../../playbooks/scopes.js';
import { mentions } from '../../playbooks/word-search.js';
import { listVarsFiles } from '../../plays/play-vars.js';
import { toScopeLayers } from '../../plays/read.js';
import { countWrites } from '../../plays/state.js';
import type { Condition, Write } from '../../plays/trace.js';
import { setsAny } from '../../plays/written-layers.js';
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
import { listMissingStarts } from './missing-roles.js';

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
    openWays([...run.steps.filter(({ kind }) => kind === 'role'), ...listMissingStarts(run)]),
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

/** What is written around the tasks of a play and of its roles, each list once. */
export function listAround(all: Iterable<Sources>): readonly ScopeLayers[] {
  return [
    ...new Set([...all].flatMap(({ opening, roles }) => [opening, ...roles.map(listRoleLayers)])),
  ];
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
  const layers = listAround(all).flatMap(({ possible }) => [...possible.below, ...possible.above]);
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
  const layers: readonly PlayLayer[] = [
    ...listAround(all).flatMap(({ below, above }) => [...below, ...above]),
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
