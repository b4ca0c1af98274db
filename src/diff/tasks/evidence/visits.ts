/**
 * Sums up what the comparison has seen of one task on its hosts, if none of its calls differs. The result is a
 * *finding*, such as `skipped` or `equal`, by which the ledger later explains why an edit shows no effect. A *visit* is
 * one host at one task.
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

export function findingOf(stage: Stage): Finding {
  return { stage, isSkipAssumed: false, assumedNames: noNames };
}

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
 * Whether the host runs the task. One such as `set_fact` or an include runs without a call. The start of a role or file
 * is no task, so it does not count.
 */
export function isRunAt({ catalog, step, host, calls }: Visit): boolean {
  return calls.length > 0 || (!isWork(step) && mayRunTask(catalog, step, host));
}

/** Gives the finding for visits in which no call differs. An empty list means that the step was not evaluated. */
export function judgeVisits(visits: readonly Visit[]): Finding {
  if (visits.length === 0) return findingOf('traced');
  const ofRealHosts = visits.filter(({ host }) => host !== otherHost);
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
