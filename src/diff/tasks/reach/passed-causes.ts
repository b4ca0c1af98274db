/**
 * A task that reads a changed name often has the same outcome all the same, as when it reads another key of a map. It then
 * passes no cause on, neither to the readers of what it sets nor to the tasks that it includes.
 */
import { playHosts } from '../../../analysis/catalog/host-words.js';
import { traceOutcome } from '../../../analysis/catalog/outcomes.js';
import { readsAnything } from '../../../analysis/catalog/compared-calls.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { maxRunners } from '../../../analysis/host-files/trace-writers.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';
import { hasFlag } from '../../../analysis/plays/conditions.js';
import { findFirstHosts } from '../../../analysis/plays/writes.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { mapBoth, type Both } from '../../model/both.js';
import { listWrites } from '../../../analysis/catalog/flows.js';
import type { Row } from './align-stops.js';
import { noCauses, type Causes, type Origins } from './causes.js';
import type { PlaybookPair } from './pair-playbooks.js';

/** Gives those of the causes that reach a step which may also change its outcome. */
export type CauseFilter = (step: Step, causes: Causes) => Causes;

export function createCauseFilter(
  { catalogs, hosts }: PlaybookPair,
  rows: readonly Row[],
  origins: Origins,
  digests: Digests,
): CauseFilter {
  const partners = new Map<Step, Both<Step>>();
  for (const { old, new: current } of rows) {
    if (old?.kind !== 'step' || current?.kind !== 'step' || !current.step.task) continue;
    const steps = { old: old.step, new: current.step };
    partners.set(old.step, steps).set(current.step, steps);
  }
  const filter = (steps: Both<Step>, causes: Causes): Causes => {
    const { task } = steps.new;
    // A host that only one side has is no reason to look at the others.
    const ofSingleHosts = ~origins.fromOthers() & ~origins.select(({ kind }) => kind === 'group');

    let passed =
      causes &
      origins.select(
        ({ kind, name }) =>
          kind === 'task' && (name === '' || (name === playHosts && haveOtherRunners(steps))),
      );
    let isReached = false;
    for (const host of hosts) {
      const own = causes & origins.ofHost(host) & ~passed;
      if (own === noCauses) continue;
      const { old, new: current } = mapBoth(steps, (step, key) =>
        traceOutcome(catalogs[key], step, host),
      );
      isReached ||= (old ?? current) !== undefined;
      if (old === undefined && current === undefined) continue;
      if (steps.old.run.listHosts().has(host) !== steps.new.run.listHosts().has(host))
        passed |= own & ofSingleHosts;
      else if (
        !old ||
        !current ||
        readsAnything(current) ||
        digests.ofInputs(old) !== digests.ofInputs(current)
      )
        passed |= own;
    }
    // The tasks of an include that no host gets to are still compared, as if they ran.
    return !isReached && task && isInclude(task) ? causes : passed;
  };
  const answers = oncePerObject((_steps: Both<Step>) => new Map<Causes, Causes>());
  return (step, causes) => {
    const steps = causes === noCauses ? undefined : partners.get(step);
    if (steps === undefined || hasFlag(step, 'delegate_facts')) return causes;
    return memo(answers(steps), causes, () => filter(steps, causes));
  };
}

/** The hosts of the play decide who runs a task once for all. Its readers follow only the first few. */
function haveOtherRunners(steps: Both<Step>): boolean {
  if (!listWrites(steps.new).isShared) return false;
  const { old, new: current } = mapBoth(steps, (step) =>
    findFirstHosts(step)
      .hosts.slice(0, maxRunners + 1)
      .join(),
  );
  return old !== current;
}
