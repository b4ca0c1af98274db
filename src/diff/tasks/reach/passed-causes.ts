/**
 * Stops a cause, such as a changed variable, at a task whose outcome it does not change. If only `db.port` changes,
 * this task reads `db` and still sets the same value:
 *
 *     - set_fact: {db_host: "{{ db.host }}"}
 *
 * The cause then reaches neither the readers of `db_host` nor, for an include, the included tasks. To find that out,
 * the outcome of the task is *traced*, that is, evaluated on both sides.
 *
 * `Causes` is a bit mask: `a & b` keeps what both have, and `a & ~b` takes `b` out of `a`.
 */
import { playHosts } from '../../../analysis/catalog/host-words.js';
import { traceOutcome, listRunners, delegatesFacts } from '../../../analysis/catalog/outcomes.js';
import { readsAnything } from '../../../analysis/catalog/compared-calls.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { isInclude } from '../../../analysis/playbooks/tasks.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { mapBoth, type Both } from '../../model/both.js';
import { listWrites } from '../../../analysis/catalog/step-writes.js';
import { type Row, stepsOfRow } from './align-stops.js';
import { noCauses, type Causes } from './causes.js';
import type { Edits } from './edits.js';
import { openHiddenFiles } from './hidden-rows.js';
import type { PlaybookPair } from './pair-playbooks.js';
import type { WorkCounter } from './work-limit.js';
import { isOnBothSides } from '../../inventory/pair-lists.js';

/** Takes the causes that reach a step, and gives those that may also change its outcome. */
export type CauseFilter = (step: Step, causes: Causes) => Causes;

/**
 * A trace is wasted if the task passes its causes on anyway. A playbook may waste this many, and one more for each
 * useful trace.
 */
const maxWasted = 30;

export function createCauseFilter(
  { catalogs, hosts }: PlaybookPair,
  rows: readonly Row[],
  edits: Edits,
  { digests, work }: { readonly digests: Digests; readonly work: WorkCounter },
): CauseFilter {
  const { origins, files } = edits;
  /** Maps each task that both sides have to its two steps. */
  const partners = new Map<Step, Both<Step>>();
  for (const steps of rows.map(stepsOfRow))
    if (steps?.new.task) partners.set(steps.old, steps).set(steps.new, steps);
  const taskFiles = new Set(files.flatMap(({ kind, name }) => (kind === 'tasks' ? name : [])));
  const { ofEdit } = origins;
  let wasted = 0;
  /** Traces the task for each host, and keeps the causes of the hosts on which its outcome differs. */
  const selectByTrace = (steps: Both<Step>, causes: Causes): Causes => {
    // The tasks that an unreadable file reaches are never evaluated, so a trace would save nothing.
    const isWorthless =
      wasted > maxWasted ||
      work.isOverLimit() ||
      openHiddenFiles(edits).findFile(causes) !== undefined;
    // The *runners* are the hosts that may run a task for all others, as with `run_once`. If they differ, all causes
    // pass.
    if (isWorthless || listRunners(steps.old).join() !== listRunners(steps.new).join())
      return widenIfShared(steps.new, causes);
    const ofGroups = origins.select(({ kind, name }) => kind === 'group' || name === playHosts);
    let passed = noCauses;
    let isReached = false;
    let differs = false;
    for (const host of hosts) {
      const ofHost = causes & origins.ofHost(host);
      // A trace can add nothing if all causes of this host have passed already.
      if ((widenIfShared(steps.new, ofHost) & ~passed) === noCauses) continue;
      // A host that the play has on only one side needs no trace. Its own causes pass, but not those that would make
      // the other hosts count as reached too: what is read from other hosts, and the changed groups.
      if (steps.old.run.listHosts().has(host) !== steps.new.run.listHosts().has(host)) {
        passed |= ofHost & ~origins.fromOthers() & ~ofGroups;
        continue;
      }
      const outcomes = mapBoth(steps, (step, key) => traceOutcome(catalogs[key], step, host));
      // An outcome is undefined if the host does not get to the task.
      if (outcomes.old === undefined && outcomes.new === undefined) continue;
      isReached = true;
      const isKnown = isOnBothSides(outcomes) && !readsAnything(outcomes.new);
      if (isKnown && digests.ofInputs(outcomes.old) === digests.ofInputs(outcomes.new)) continue;
      passed |= widenIfShared(steps.new, ofHost);
      differs = true;
    }
    if (isReached) wasted += differs ? 1 : -1;
    // The tasks of an include that no host gets to are still compared, as if they ran.
    return !isReached && steps.new.task && isInclude(steps.new.task) ? causes : passed;
  };
  /** If all hosts get what a task sets, as with `run_once`, its causes count for all hosts. */
  const widenIfShared = (step: Step, causes: Causes): Causes =>
    listWrites(step).isShared ? origins.widen(causes & ~ofEdit) | causes : causes;
  const answers = oncePerObject((_steps: Both<Step>) => new Map<Causes, Causes>());
  return (step, causes) => {
    if (causes === noCauses) return causes;
    const steps = partners.get(step);
    // No trace is made for an edited task (`ofEdit`), one that only one side has, or one with `delegate_facts`.
    if (steps === undefined || (causes & ofEdit) !== noCauses || delegatesFacts(step))
      return widenIfShared(step, causes);
    return memo(answers(steps), causes, () => {
      // `ofFiles` are the causes that pass without a trace. An equal outcome may be the name of a changed file, which a
      // later task reads. That does not hold for a file of tasks, nor at an `include_vars`, since what is loaded is
      // compared itself.
      const ofFiles =
        step.task?.action === 'include_vars'
          ? noCauses
          : origins.select(({ kind, name }) => kind.endsWith('file') && !taskFiles.has(name));
      return widenIfShared(step, causes & ofFiles) | selectByTrace(steps, causes & ~ofFiles);
    });
  };
}
