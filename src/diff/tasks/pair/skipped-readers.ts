/**
 * Follows a changed variable or file that changes no call into the tasks that every host skips. A release may be
 * nothing but a new `app_version`, for a task that runs only with `-e app_apply=true`:
 *
 *     - command: "deploy {{ app_version }}"
 *       when: app_apply | default(false)
 *
 * If nothing in the project sets such a *switch*, the calls that the task would make are compared. A *cause* is a
 * changed variable or file.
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

/** An unedited task that a cause reaches, at one place of a playbook. */
interface Reader {
  readonly playbook: AlignedPlaybook;
  readonly steps: Both<Step>;
  readonly causes: Causes;
}

/** Adds to the `differences` of `compared`. */
export function compareSkippedReaders(compared: CatalogDiff, origins: Origins): void {
  const { catalogs, differences, work } = compared;
  // Only the causes that the review does not show yet are followed. A difference with `suspects` only may be one, and
  // does not count. `hiddenCauses` are those for which the review names an unreadable file.
  const shown =
    unionOf(compared.hiddenCauses.keys()) |
    unionOf(differences.map(({ causes, suspects }) => (suspects ? noCauses : causes)));
  const shownNames = new Set(namesOf(origins.list(shown)));
  const unshown = origins.select(
    ({ kind, name }) => (kind === 'variable' || kind === 'file') && !shownNames.has(name),
  );
  const readers = compared.playbooks.flatMap((playbook) => listReaders(playbook, unshown));
  const isRun = ({ steps, playbook }: Reader): boolean =>
    playbook.hosts.some(
      (host) =>
        mayRunTask(catalogs.new, steps.new, host) || mayRunTask(catalogs.old, steps.old, host),
    );
  const isSpent = work.startStage();
  for (const ofTask of splitBy(readers, ({ steps }) => steps.new.node)) {
    // Once the limit on the work is spent, the hosts are only noted as left out. Until then, a task that some host runs
    // is passed over, since it was compared already.
    const isLeftOut = isSpent();
    if (!isLeftOut && ofTask.some(isRun)) continue;
    for (const reader of ofTask) {
      const { steps, causes, playbook } = reader;
      const hosts = playbook.hosts
        .filter((host) => host !== otherHost && commonOf(causes, origins.ofHost(host)) !== noCauses)
        // The host must get to the *gate*: the `when` of the task, or that of an include around it.
        .filter(
          (host) => isLeftOut || sideKeys.every((key) => findGate(catalogs[key], steps[key], host)),
        );
      for (const host of hosts)
        if (isLeftOut || work.findExceeded(steps.new, host))
          leaveOut(compared, 'calls', steps.new, host);
        else pushAll(differences, compareIfSwitchedOn(catalogs, reader, host));
    }
  }
}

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
      fellow: calls.new ? undefined : placed.new[0]?.call,
      hasMoved: 'no',
    }));
}
