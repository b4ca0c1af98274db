/**
 * For `explain`: what a variable of one host is at the tasks that read it through `hostvars`, such as
 * `hostvars.db1.port` in a play for `web`. There it has the value without the variables of plays and roles.
 */
import { itemAt } from '../../base/data/arrays.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { isOwnName } from '../../ansible/layers/own-names.js';
import { findHostvarsReaders } from '../traces/hostvars-readers.js';
import { withLayers, type Plays } from '../traces/open-plays.js';
import { fromOutside, listHostvarsLayers } from '../traces/values.js';
import { createPlaceFinder, openLooker, type Look } from './look.js';
import type { Keys } from './origins.js';

/**
 * Returns one `Look` for each such read: the value that the task gets, and where that value comes from. `keys` are the
 * name of the variable and the path in it.
 */
export function lookThroughHostvars(plays: Plays, keys: Keys, host: ResolvedHost): readonly Look[] {
  const name = plays.nameInAnsible(keys[0]);
  // Ansible sets names such as `inventory_hostname` itself.
  if (isOwnName(name)) return [];
  // `lookAt` gives the value of a host at a task (`step`), here from only the variables that `hostvars` has.
  const { lookAt } = openLooker(plays, keys, (narrowed) =>
    withLayers(narrowed, (step, hostName) => listHostvarsLayers(step, hostName, [name])),
  );
  const placeOf = createPlaceFinder(plays);
  return findHostvarsReaders(plays, host.host.name, name).flatMap(
    ({ step, runner, span, isCertain }): Look | [] => {
      // The task runs on `runner`, so the `when` of a block around the task holds for `runner`. It need not hold for
      // `host`, and `fromOutside` gives the step without such conditions.
      const look = itemAt(lookAt(fromOutside(step), [host]), 0);
      const isUnset = look.origin.whole === undefined;
      // An unset variable is shown only if a task certainly reads it from this host. A read in the variables of a role
      // may happen later, once a task has set the variable.
      const isCertainReadByTask = isCertain && step.task !== undefined;
      if (isUnset && !isCertainReadByTask) return [];
      return {
        ...look,
        place: placeOf(step, runner),
        isInHostvars: true,
        reads: [{ span, through: 'hostvars', isAssumed: false, mayMeanOtherHost: !isCertain }],
      };
    },
  );
}
