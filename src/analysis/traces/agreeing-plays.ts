/**
 * For the commands that give one value for a whole playbook. If a task sets a variable for which another
 * play sees another value, the value without the task stays the answer, and the task only may override it.
 * Plays in which the host lacks the variable are ignored, with a warning if none of the others is certain to run
 * on it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { toScopeLayers } from '../plays/read.js';
import { withLayers, type Plays } from './open-plays.js';
import { findValue, type PlayLayer, type ScopeLayers } from './values.js';
import { agree, isDisagreement } from '../answer-model/agree.js';

export function asAgreeing(plays: Plays): Plays {
  const isDisputed = (host: string, name: string): boolean => {
    const starts = plays.listStarts(host);
    return memo(disputes(starts), name, () =>
      isDisagreement(agree(starts.map((step) => ({ written: findValue(step, host, name) })))),
    );
  };
  return withLayers(plays, (step, host) => {
    const layers = plays.listLayers(step, host);
    const names = listNamesOfTasks(layers).filter((name) => isDisputed(host, name));
    if (names.length === 0) return layers;
    return memo(weakened(layers), names.join('\n'), () => {
      const { below, above } = layers.possible;
      return toScopeLayers(
        step.run.interpreter,
        below,
        above.flatMap((layer) => weaken(layer, new Set(names))),
      );
    });
  });
}

const disputes = oncePerObject((_starts: object) => new Map<string, boolean>());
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
