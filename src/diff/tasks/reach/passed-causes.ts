/**
 * Decides whether a change passes through a task to later tasks, so that `diff` need not evaluate those if it does not.
 * If only `db.port` changes, this task reads `db` and still sets the same value:
 *
 *     - set_fact: {db_host: "{{ db.host }}"}
 *
 * The change then reaches neither the readers of `db_host` nor, if the task is an include, the included tasks. To find
 * that out, the outcome of the task is *traced*, that is, evaluated on both sides.
 *
 * A *cause* is one changed thing, such as the variable `db`, and `origins` lists them all. `Causes` is a set of them as
 * a bit mask: `a & b` keeps what both have, and `a & ~b` takes `b` out of `a`.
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

/** Takes the causes that reach a step (a task at one place in a play), and gives those that may change its outcome. */
export type CauseFilter = (step: Step, causes: Causes) => Causes;

/**
 * A trace is wasted if the task passes its causes on anyway. A playbook may waste this many, and one more for each
 * useful trace.
 */
const maxWasted = 30;

/** The `rows` line up the old and the new steps of the playbook. */
export function createCauseFilter(
  { catalogs, hosts }: PlaybookPair,
  rows: readonly Row[],
  edits: Edits,
  { digests, work }: { readonly digests: Digests; readonly work: WorkCounter },
): CauseFilter {
  const { origins, files } = edits;
  /** Maps each task that both sides have to its two steps. */
  const stepPairs = new Map<Step, Both<Step>>();
  for (const steps of rows.map(stepsOfRow))
    if (steps?.new.task) stepPairs.set(steps.old, steps).set(steps.new, steps);
  const taskFiles = new Set(files.flatMap(({ kind, name }) => (kind === 'tasks' ? name : [])));
  // The one cause that stands for any edit in the text or the place of a task.
  const { ofEdit: taskEdit } = origins;
  /**
   * If all hosts get what a task sets, as with `run_once`, `widen` makes its causes count for all hosts. `taskEdit` is
   * kept, but not widened.
   */
  const widenIfShared = (step: Step, causes: Causes): Causes =>
    listWrites(step).isShared ? origins.widen(causes & ~taskEdit) | causes : causes;
  // The traces that found a difference, minus those that found none.
  let wasted = 0;
  /**
   * Traces the task for each host, and keeps the causes of the hosts on which its outcome differs. Take the task in the
   * header, with one cause that changes `db.port` on `web1` and another that changes `db.host` on `web2`. The outcome
   * differs only on `web2`, so only the second cause passes.
   */
  const selectByTrace = (steps: Both<Step>, causes: Causes): Causes => {
    // Nothing is traced once too much work is spent. Nor is it if a cause is a variable of an unreadable file, since
    // the tasks that such a variable reaches are never evaluated anyway.
    const skipsTrace =
      wasted > maxWasted ||
      work.isOverLimit() ||
      openHiddenFiles(edits).findFile(causes) !== undefined;
    // The *runners* are the hosts that may run a task for all others, as with `run_once`. If they differ, all causes
    // pass.
    if (skipsTrace || listRunners(steps.old).join() !== listRunners(steps.new).join())
      return widenIfShared(steps.new, causes);
    const groupCauses = origins.select(({ kind, name }) => kind === 'group' || name === playHosts);
    let passed = noCauses;
    let isReachedByAnyHost = false;
    let differsOnAnyHost = false;
    for (const host of hosts) {
      // `ofHost` selects the causes that may affect this host: its own, and those that count for all hosts.
      const hostCauses = causes & origins.ofHost(host);
      // A trace can add nothing if all causes of this host have passed already.
      if ((widenIfShared(steps.new, hostCauses) & ~passed) === noCauses) continue;
      // A host that the play has on only one side needs no trace. Its own causes pass, but not those that would make
      // the other hosts count as reached too: what is read from other hosts, and the changed groups.
      if (steps.old.run.listHosts().has(host) !== steps.new.run.listHosts().has(host)) {
        passed |= hostCauses & ~origins.fromOthers() & ~groupCauses;
        continue;
      }
      const outcomes = mapBoth(steps, (step, key) => traceOutcome(catalogs[key], step, host));
      // An outcome is undefined if the host does not get to the task.
      if (outcomes.old === undefined && outcomes.new === undefined) continue;
      isReachedByAnyHost = true;
      // `readsAnything` means that the outcome depends on something that could not be evaluated.
      const isKnown = isOnBothSides(outcomes) && !readsAnything(outcomes.new);
      if (isKnown && digests.ofInputs(outcomes.old) === digests.ofInputs(outcomes.new)) continue;
      passed |= widenIfShared(steps.new, hostCauses);
      differsOnAnyHost = true;
    }
    if (isReachedByAnyHost) wasted += differsOnAnyHost ? 1 : -1;
    // The tasks of an include that no host gets to are still compared, as if they ran.
    return !isReachedByAnyHost && steps.new.task && isInclude(steps.new.task) ? causes : passed;
  };
  const cacheOf = oncePerObject((_steps: Both<Step>) => new Map<Causes, Causes>());
  return (step, causes) => {
    if (causes === noCauses) return causes;
    const steps = stepPairs.get(step);
    // All causes pass a task that only one side has, that is edited, or that has `delegate_facts`.
    if (steps === undefined || (causes & taskEdit) !== noCauses || delegatesFacts(step))
      return widenIfShared(step, causes);
    return memo(cacheOf(steps), causes, () => {
      // A changed file passes without a trace. `set_fact: {config: a.conf}` has an equal outcome if `a.conf` is edited,
      // and yet a later task may read the file through `config`. A file of tasks, and any file at an `include_vars`,
      // needs no such care, since the tasks and variables that are loaded are compared themselves.
      const fileCauses =
        step.task?.action === 'include_vars'
          ? noCauses
          : origins.select(({ kind, name }) => kind.endsWith('file') && !taskFiles.has(name));
      return widenIfShared(step, causes & fileCauses) | selectByTrace(steps, causes & ~fileCauses);
    });
  };
}
