/**
 * Shows what a changed variable or file would do in the tasks that every host skips. A release may be nothing but a new
 * `app_version`, for a task that runs only with `-e app_apply=true`:
 *
 *     - command: "deploy {{ app_version }}"
 *       when: app_apply | default(false)
 *
 * If nothing in the project sets such a *switch*, the task is evaluated on both sides as if it ran, and the resulting
 * *calls* of its module are compared.
 */
import { findGate } from '../../../analysis/catalog/assumed-undefined.js';
import { mayRunTask } from '../../../analysis/catalog/stops.js';
import { findSwitchedOff, listSkippedCalls } from '../../../analysis/catalog/switched-off.js';
import { isWork, otherHost, type Step } from '../../../analysis/traces/steps.js';
import { pushAll } from '../../../base/data/arrays.js';
import { mapBoth, type Both, sideKeys } from '../../model/both.js';
import { commonOf, noCauses, type Causes, type Origins, unionOf } from '../reach/causes.js';
import {
  leaveOut,
  type CatalogDiff,
  type Difference,
  type AlignedPlaybook,
} from '../differences.js';
import { pairCalls } from './pair-calls.js';
import type { Catalog } from '../../../analysis/catalog/catalog.js';
import { callsOfPair } from './call-comparer.js';
import { stepsOfRow } from '../reach/align-stops.js';
import { namesOf, splitBy } from '../../model/lists.js';

/** An unedited task that reads a changed variable or file, at one place of a playbook. */
interface Reader {
  readonly playbook: AlignedPlaybook;
  readonly steps: Both<Step>;
  /** The changed variables and files that it reads, as a set of bits. */
  readonly causes: Causes;
}

/** Adds to the `differences` of `compared`. `origins` says which variable or file each bit of a `Causes` stands for. */
export function compareSkippedReaders(compared: CatalogDiff, origins: Origins): void {
  const { catalogs, differences, work } = compared;
  // Only the changed variables and files that the review does not show yet are followed. It shows `hiddenCauses` by
  // naming a file that it cannot read. A difference with `suspects` is only possible, and so shows nothing.
  const shownCauses =
    unionOf(compared.hiddenCauses.keys()) |
    unionOf(differences.map(({ causes, suspects }) => (suspects ? noCauses : causes)));
  const shownNames = new Set(namesOf(origins.list(shownCauses)));
  const unshownCauses = origins.select(
    ({ kind, name }) => (kind === 'variable' || kind === 'file') && !shownNames.has(name),
  );
  const readers = compared.playbooks.flatMap((playbook) => listReaders(playbook, unshownCauses));
  const isRunByAnyHost = ({ steps, playbook }: Reader): boolean =>
    playbook.hosts.some(
      (host) =>
        mayRunTask(catalogs.new, steps.new, host) || mayRunTask(catalogs.old, steps.old, host),
    );
  const isWorkSpent = work.startStage();
  for (const ofTask of splitBy(readers, ({ steps }) => steps.new.node)) {
    // Past the limit on the work nothing is evaluated, not even which hosts get to the task. Each host that the change
    // concerns is then noted as left out.
    const isPastLimit = isWorkSpent();
    // A task that some host runs has been compared already.
    if (!isPastLimit && ofTask.some(isRunByAnyHost)) continue;
    for (const reader of ofTask) {
      const { steps, causes, playbook } = reader;
      const hosts = playbook.hosts
        // The change must concern the host. `otherHost` is made up, and stands for those that the inventory lacks.
        .filter((host) => host !== otherHost && commonOf(causes, origins.ofHost(host)) !== noCauses)
        // The host must get as far as the `when` of the task, or that of an include around it.
        .filter(
          (host) =>
            isPastLimit || sideKeys.every((key) => findGate(catalogs[key], steps[key], host)),
        );
      for (const host of hosts)
        if (isPastLimit || work.findExceeded(steps.new, host))
          leaveOut(compared, 'calls', steps.new, host);
        else pushAll(differences, compareIfSwitchedOn(catalogs, reader, host));
    }
  }
}

/** The tasks that read one of the `wanted` causes. Each row of a playbook has the old and the new side of a task. */
function listReaders(playbook: AlignedPlaybook, wanted: Causes): readonly Reader[] {
  return playbook.rows.flatMap((row, index) => {
    const causes = commonOf(playbook.byRow[index] ?? noCauses, wanted);
    const steps = stepsOfRow(row);
    if (causes === noCauses || steps === undefined || steps.new.isHandler) return [];
    // `isWork` is true for a task that acts on a host, unlike an include.
    return isWork(steps.new) || steps.new.task?.action === 'set_fact'
      ? { playbook, steps, causes }
      : [];
  });
}

function compareIfSwitchedOn(
  catalogs: Both<Catalog>,
  { steps, causes, playbook: { comparer, standIn } }: Reader,
  host: string,
): readonly Difference[] {
  const switches = findSwitchedOff(catalogs.new, steps.new, host)?.names;
  if (switches === undefined) return [];
  const placed = mapBoth(steps, (step, key) =>
    listSkippedCalls(catalogs[key], step, host).map((call) => ({ call, row: 0 })),
  );
  return pairCalls(comparer, placed)
    .map(callsOfPair)
    .filter((calls) => !comparer.isSame(calls))
    .map((calls) => ({
      host,
      calls,
      comparer,
      causes,
      standIn,
      switches,
      // If a loop loses an item, the call for another item shows that the task itself remains.
      fellow: calls.new ? undefined : placed.new[0]?.call,
      hasMoved: 'no',
    }));
}
