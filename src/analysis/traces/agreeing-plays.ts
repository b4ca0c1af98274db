/**
 * Gives a variable one value for a whole playbook, as `get --playbook` needs, although a task changes it on the way.
 * Here the second play has `port: 81`, and the first still has the 80 of the inventory:
 *
 *     - hosts: web
 *     - hosts: web
 *       tasks: [{set_fact: {port: 81}}]
 *
 * Where the plays of a host disagree like this, the value of the task counts as only possible. The answer is then 80,
 * with a note that a task may override it.
 *
 * A *layer* is a map of variables that a play, role or task adds for a host. One with a `condition` only may apply.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { toScopeLayers } from '../plays/read.js';
import { withLayers, type Plays } from './open-plays.js';
import { findValue, type PlayLayer, type ScopeLayers } from './values.js';
import { agree, isDisagreement } from '../answer-model/agree.js';
import { filterLayer, listNamesIn, mayApply } from '../plays/written-layers.js';

/** The same plays, in which tasks only may set the variables on which the plays of a host disagree. */
export function asAgreeing(plays: Plays): Plays {
  const isDisputed = (host: string, name: string): boolean => {
    // There is one start for each play of the host, and it stands for the tasks of that play.
    const starts = plays.listStarts(host);
    return memo(disputesCache(starts), name, () =>
      isDisagreement(agree(starts.map((step) => ({ written: findValue(step, host, name) })))),
    );
  };
  return withLayers(plays, (step, host) => {
    const layers = plays.listLayers(step, host);
    const disputed = listNamesOfTasks(layers).filter((name) => isDisputed(host, name));
    if (disputed.length === 0) return layers;
    return memo(weakenedCache(layers), disputed.join('\n'), () => {
      // These layers rank below and above the inventory. Those of tasks are all above it.
      const { below, above } = layers.possible;
      return toScopeLayers(
        step.run.interpreter,
        below,
        above.flatMap((layer) => weaken(layer, new Set(disputed))),
      );
    });
  });
}

const disputesCache = oncePerObject((_starts: object) => new Map<string, boolean>());
const weakenedCache = oncePerObject((_layers: ScopeLayers) => new Map<string, ScopeLayers>());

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
