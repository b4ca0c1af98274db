/**
 * For `explain`: what a variable of one host is at the tasks that read it through `hostvars`, such as `hostvars.db1.port`
 * in a play for `web`. There it has the value without the variables of plays and roles.
 */
import { itemAt } from '../../base/data/arrays.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { isOwnName } from '../../ansible/layers/own-names.js';
import { findHostvarsReaders } from '../traces/hostvars-readers.js';
import { withLayers, type Plays } from '../traces/open-plays.js';
import { fromOutside, listHostvarsLayers } from '../traces/values.js';
import { createPlaceFinder, openLooker, type Look } from './look.js';
import type { Keys } from './origins.js';

/** One look for each such read. */
export function lookThroughHostvars(plays: Plays, keys: Keys, host: ResolvedHost): readonly Look[] {
  const name = plays.nameInAnsible(keys[0]);
  if (isOwnName(name)) return [];
  const { lookAt } = openLooker(plays, keys, (narrowed) =>
    withLayers(narrowed, (step, hostName) => listHostvarsLayers(step, hostName, [name])),
  );
  const placeOf = createPlaceFinder(plays);
  return findHostvarsReaders(plays, host.host.name, name).flatMap(
    ({ step, runner, span, isCertain }): Look | [] => {
      // A look is what the host has at the step. `fromOutside` drops the conditions that only the host of the task has
      // met.
      const look = itemAt(lookAt(fromOutside(step), [host]), 0);
      // That the variable is unset is shown only for a certain read by a task. A read in the variables of a role may
      // happen later, once a task has set it.
      const isExact = isCertain && step.task !== undefined;
      if (!isExact && look.origin.whole === undefined) return [];
      return {
        ...look,
        place: placeOf(step, runner),
        isInHostvars: true,
        reads: [{ span, through: 'hostvars', isAssumed: false, mayMeanOtherHost: !isCertain }],
      };
    },
  );
}
