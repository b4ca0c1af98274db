/** The variables of a scope as layers for the fold. Scopes and hosts with the same layers get the same object. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { PlayLayers } from '../layers/play-view.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { itemsOf, stringsIn } from '../playbooks/fields.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { isTemplated } from '../playbooks/name-pattern.js';
import { listUnknownExposure } from './exposed-roles.js';
import type { PlayHost } from './play-host.js';
import { playVarsReader, type PlayVars, type StepSources } from './play-vars.js';

export interface PlayLayer extends Layer, Pick<PlayVars, 'condition' | 'gap'> {}

export interface ScopeLayers extends PlayLayers {
  /** The layers that are certain, with those that only may apply in their places. */
  readonly possible: Readonly<Record<keyof PlayLayers, readonly PlayLayer[]>>;
}

export type LayerLister = (scope: TaskScope, host: PlayHost, step?: StepSources) => ScopeLayers;

/** With `names`, it lists only the layers that set one of them or cannot be read. */
export function layerLister(
  project: Project,
  combines: NonNullable<Layer['combines']>,
  names: readonly string[] | undefined,
): LayerLister {
  const readVars = playVarsReader(project, names);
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
  const list: LayerLister = (scope, host, step) => {
    const { below, above } = readVars(scope, host, step);
    const key = [below, above]
      .map((side) => side.map((vars) => memo(numbers, vars, () => numbers.size)).join())
      .join(' ');
    return memo(byKey, key, () => toScopeLayers(below.map(toLayer), above.map(toLayer)));
  };
  const byScope = new Map<TaskScope, ScopeLayers>();
  return (scope, host, step) => {
    const isPlain =
      step === undefined ||
      [step.added, step.vars, step.lasting, step.params].every(({ length }) => length === 0);
    if (!isPlain || namesFilesByHost(scope.play)) return list(scope, host, step);
    const own = memo(byScope, scope, () =>
      list(scope, host, step && { ...step, listExposures: listUnknownExposure }),
    );
    return step && hasCondition(own) ? list(scope, host, step) : own;
  };
}

export function toScopeLayers(
  below: readonly PlayLayer[],
  above: readonly PlayLayer[],
): ScopeLayers {
  const isCertain = ({ condition }: PlayLayer): boolean => condition === undefined;
  return {
    below: below.filter(isCertain),
    above: above.filter(isCertain),
    possible: { below, above },
  };
}

function hasCondition({ below, above, possible }: ScopeLayers): boolean {
  return below.length + above.length < possible.below.length + possible.above.length;
}

export const namesFilesByHost = oncePerObject(({ node }: Play): boolean =>
  stringsIn(itemsOf(nodeAt(node, 'vars_files'))).some(isTemplated),
);
