/**
 * A task that reads a changed name often has the same outcome all the same, as when it reads another key of a map. It then
 * passes no cause on, neither to the readers of what it sets nor to the tasks that it includes.
 */
import { playHosts } from '../../../analysis/catalog/host-words.js';
import { traceOutcome, listRunners, delegatesFacts } from '../../../analysis/catalog/outcomes.js';
import { readsAnything } from '../../../analysis/catalog/compared-calls.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Inputs } from '../../../formats/jinja/template-files.js';
import { mapBoth, type Both } from '../../model/both.js';
import { listWrites } from '../../../analysis/catalog/step-writes.js';
import type { Row } from './align-stops.js';
import { noCauses, type Causes } from './causes.js';
import type { Edits } from './edits.js';
import { openHiddenFiles } from './hidden-rows.js';
import type { PlaybookPair } from './pair-playbooks.js';
import type { WorkCounter } from './work-limit.js';

/** Gives those of the causes that reach a step which may also change its outcome. They count for all hosts if all get that. */
export type CauseFilter = (step: Step, causes: Causes) => Causes;

/** Tracing a task is wasted if it passes its causes on. A playbook may waste this many traces, and one more for each that stops them. */
const maxWasted = 30;

export function createCauseFilter(
  { catalogs, hosts }: PlaybookPair,
  rows: readonly Row[],
  edits: Edits,
  { digests, work }: { readonly digests: Digests; readonly work: WorkCounter },
): CauseFilter {
  const { origins, files } = edits;
  const partners = indexPartners(rows);
  const taskFiles = new Set(files.flatMap(({ kind, name }) => (kind === 'tasks' ? name : [])));
  const ofEdit = origins.add({ kind: 'task', name: '' });
  let wasted = 0;
  const filter = (steps: Both<Step>, causes: Causes): Causes => {
    // The rows that an unreadable file reaches are never evaluated, so no trace can save that.
    const isWorthless =
      wasted > maxWasted ||
      work.isOverLimit() ||
      openHiddenFiles(edits).findFile(causes) !== undefined;
    if (isWorthless || listRunners(steps.old).join() !== listRunners(steps.new).join())
      return spreadFrom(steps.new, causes);
    const ofGroups = origins.select(({ kind, name }) => kind === 'group' || name === playHosts);
    let [passed, isReached, differs] = [noCauses, false, false];
    for (const host of hosts) {
      const own = causes & origins.ofHost(host);
      if ((spreadFrom(steps.new, own) & ~passed) === noCauses) continue;
      // A host that only one side has needs no trace, and is no reason to look at the others.
      if (steps.old.run.listHosts().has(host) !== steps.new.run.listHosts().has(host)) {
        passed |= own & ~origins.fromOthers() & ~ofGroups;
        continue;
      }
      const outcomes = mapBoth(steps, (step, key) => traceOutcome(catalogs[key], step, host));
      if (outcomes.old === undefined && outcomes.new === undefined) continue;
      isReached = true;
      if (isSameOutcome(digests, outcomes)) continue;
      passed |= spreadFrom(steps.new, own);
      differs = true;
    }
    if (isReached) wasted += differs ? 1 : -1;
    // The tasks of an include that no host gets to are still compared, as if they ran.
    return !isReached && steps.new.task && isInclude(steps.new.task) ? causes : passed;
  };
  const spreadFrom = (step: Step, causes: Causes): Causes =>
    listWrites(step).isShared ? origins.widen(causes & ~ofEdit) | causes : causes;
  const answers = oncePerObject((_steps: Both<Step>) => new Map<Causes, Causes>());
  return (step, causes) => {
    if (causes === noCauses) return causes;
    const steps = partners.get(step);
    if (steps === undefined || (causes & ofEdit) !== noCauses || delegatesFacts(step))
      return spreadFrom(step, causes);
    return memo(answers(steps), causes, () => {
      // An equal value may name a changed file. What a task only loads is compared as tasks or variables.
      const ofFiles =
        step.task?.action === 'include_vars'
          ? noCauses
          : origins.select(({ kind, name }) => kind.endsWith('file') && !taskFiles.has(name));
      return spreadFrom(step, causes & ofFiles) | filter(steps, causes & ~ofFiles);
    });
  };
}

function isSameOutcome(digests: Digests, { old, new: current }: Both<Inputs | undefined>): boolean {
  if (old === undefined || current === undefined || readsAnything(current)) return false;
  return digests.ofInputs(old) === digests.ofInputs(current);
}

/** Maps each task that both sides have to its two steps. */
function indexPartners(rows: readonly Row[]): ReadonlyMap<Step, Both<Step>> {
  const partners = new Map<Step, Both<Step>>();
  for (const { old, new: current } of rows) {
    if (old?.kind !== 'step' || current?.kind !== 'step' || !current.step.task) continue;
    const steps = { old: old.step, new: current.step };
    partners.set(old.step, steps).set(current.step, steps);
  }
  return partners;
}
