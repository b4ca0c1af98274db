/**
 * For the commands that give one value for a whole playbook. If a task sets a variable for which another
 * play sees another value, the value without the task stays the answer, and the task only may override it.
 * Plays in which the host lacks the variable are ignored, with a warning if none of the others is certain to run
 * on it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { identical } from '../../inventory/resolve/unify.js';
import { withLayers, type Plays } from './open-plays.js';
import { toScopeLayers, type PlayLayer, type ScopeLayers } from './play-layers.js';
import { startOfPlay } from './steps.js';

export function asAgreeing(plays: Plays): Plays {
  const { project } = plays;
  const isDisputed = (host: string, name: string): boolean => {
    const run = plays.runOf(host);
    const compare = (): boolean => {
      const [first, ...others] = project.plays
        .filter((play) => run.appliesTo(play) !== 'no')
        .flatMap((play): Node | [] => run.findValue(startOfPlay(project, play), name) ?? []);
      return first !== undefined && others.some((other) => !identical(first, other));
    };
    return run.keep(asAgreeing, name, compare, false);
  };
  return withLayers(plays, (scope, host) => {
    const layers = plays.listLayers(scope, host);
    const names = listNamesOfTasks(layers).filter((name) => isDisputed(host.host.name, name));
    if (names.length === 0) return layers;
    return memo(weakened(layers), names.join('\n'), () => {
      const { below, above } = layers.possible;
      return toScopeLayers(
        below,
        above.flatMap((layer) => weaken(layer, new Set(names))),
      );
    });
  });
}

const weakened = oncePerObject((_layers: ScopeLayers) => new Map<string, ScopeLayers>());

function isOfTask({ kind, condition }: PlayLayer): boolean {
  return (
    /^(?:set_fact|include_vars|add_host|task vars|loop_var)$/.test(kind) && condition === undefined
  );
}

const listNamesOfTasks = oncePerObject(({ above }: ScopeLayers): readonly string[] => [
  ...new Set(above.filter(isOfTask).flatMap(({ vars }) => vars.entries.map(({ key }) => key))),
]);

/** Splits a layer into its certain variables, and those of `names`. */
function weaken(layer: PlayLayer, names: ReadonlySet<string>): readonly PlayLayer[] {
  const { vars } = layer;
  if (!isOfTask(layer) || !vars.entries.some(({ key }) => names.has(key))) return [layer];
  const part = (isNamed: boolean): PlayLayer['vars'] => ({
    ...vars,
    entries: vars.entries.filter(({ key }) => names.has(key) === isNamed),
  });
  return [
    { ...layer, vars: part(false) },
    { ...layer, vars: part(true), condition: '' },
  ];
}
