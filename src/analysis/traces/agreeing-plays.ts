/**
 * For the commands that give one value of a variable for a whole playbook, such as `get --playbook`. Here the second play
 * has `port: 81`, and the first still has the 80 of the inventory:
 *
 *     - hosts: web
 *     - hosts: web
 *       tasks: [{set_fact: {port: 81}}]
 *
 * Rather than give no value, `asAgreeing` treats what a task sets as only possible if the plays would otherwise disagree.
 * The answer is then 80, with a note that a task may override it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { toScopeLayers } from '../plays/read.js';
import { withLayers, type Plays } from './open-plays.js';
import { findValue, type PlayLayer, type ScopeLayers } from './values.js';
import { agree, isDisagreement } from '../answer-model/agree.js';
import { filterLayer, listNamesIn, mayApply } from '../plays/written-layers.js';

/** The same plays with other *layers*, which are the maps of variables that a play adds for a host. */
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
    return memo(weakenedLayers(layers), names.join('\n'), () => {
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
const weakenedLayers = oncePerObject((_layers: ScopeLayers) => new Map<string, ScopeLayers>());

/** Whether a task certainly sets the variables of a layer. */
function isOfTask({ kind, condition }: PlayLayer): boolean {
  return (
    /^(?:set_fact|include_vars|add_host|task vars|loop_var)$/.test(kind) && condition === undefined
  );
}

const listNamesOfTasks = oncePerObject(({ above }: ScopeLayers): readonly string[] => [
  ...new Set(listNamesIn(above.filter(isOfTask))),
]);

/** Moves the variables in `names` from the layer of a task into a second layer, which only may apply. */
function weaken(layer: PlayLayer, names: ReadonlySet<string>): readonly PlayLayer[] {
  if (!isOfTask(layer) || !layer.vars.entries.some(({ key }) => names.has(key))) return [layer];
  return [
    filterLayer(layer, (name) => !names.has(name)),
    { ...filterLayer(layer, (name) => names.has(name)), condition: mayApply },
  ];
}
