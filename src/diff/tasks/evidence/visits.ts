/**
 * Says why an edited task shows no difference: no host runs it (`skipped`), it does the same as before (`equal`), or it
 * was not evaluated (`traced`). The review uses this `Finding` to explain an edit without an effect, as in "every host
 * skips it".
 *
 * A `Step` is a task, or the start of a play, role or file. A `Call` is one use of a module on one host.
 */
import { assumesUndefined, isAssumedSkipped } from '../../../analysis/catalog/assumed-undefined.js';
import type { Catalog } from '../../../analysis/catalog/catalog.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { mayRunTask } from '../../../analysis/catalog/stops.js';
import { isWork, otherHost, type Step } from '../../../analysis/traces/steps.js';
import type { Finding, Stage } from '../../model/evidence.js';
import type { SideKey } from '../../model/model.js';
import type { CatalogDiff } from '../differences.js';

/** One host at a task that the change reaches. */
export interface Visit {
  readonly catalog: Catalog;
  readonly step: Step;
  readonly host: string;
  /** Empty for a handler that nothing notifies. */
  readonly calls: readonly Call[];
}

const noNames: ReadonlySet<string> = new Set();

/** A finding that rests on no assumption about undefined variables. */
export function findingOf(stage: Stage): Finding {
  return { stage, isSkipAssumed: false, assumedNames: noNames };
}

/** One visit for each host on which the step was evaluated, on the side `key`. */
export function listVisits(
  { reached, catalogs, idleHandlers }: CatalogDiff,
  key: SideKey,
  step: Step,
): readonly Visit[] {
  return Array.from(reached[key].get(step) ?? [], ([host, calls]) => ({
    catalog: catalogs[key],
    step,
    host,
    calls: idleHandlers.get(step)?.has(host) === true ? [] : calls,
  }));
}

/**
 * Whether the host runs the task. A task that acts on the host (`isWork`) runs only if it has calls. Other tasks, such
 * as `set_fact` or an include, run without any. The start of a role or file is no task, and does not count.
 */
export function isRunAt({ catalog, step, host, calls }: Visit): boolean {
  return calls.length > 0 || (!isWork(step) && mayRunTask(catalog, step, host));
}

/** Gives the finding for visits in which no call differs. An empty list means that the step was not evaluated. */
export function judgeVisits(visits: readonly Visit[]): Finding {
  if (visits.length === 0) return findingOf('traced');
  // `otherHost` is a placeholder for the hosts that the inventory lacks.
  const ofRealHosts = visits.filter(({ host }) => host !== otherHost);
  // The calls that take a variable for undefined, although an unread vault or a missing role may set it. A call lists
  // these variables in `unset`.
  const assumingCalls = new Set(
    ofRealHosts.flatMap(({ calls, host }) => calls.filter((call) => assumesUndefined(call, host))),
  );
  return {
    stage: visits.some(isRunAt) ? 'equal' : 'skipped',
    isSkipAssumed: ofRealHosts.some(
      (visit) => !isRunAt(visit) && isAssumedSkipped(visit.catalog, visit.step, visit.host),
    ),
    assumedNames: new Set([...assumingCalls].flatMap(({ unset = noNames }) => [...unset])),
  };
}
