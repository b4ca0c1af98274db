/**
 * Follows a changed variable or file that changes no call into the tasks that every host skips. A release may be
 * nothing but a new `app_version`, for a task that runs only with `-e app_apply=true`. Such a task is treated as if it
 * were edited: it may change if nothing sets its switch.
 */
import { findGate } from '../../../analysis/catalog/assumed-undefined.js';
import { mayRunTask } from '../../../analysis/catalog/stops.js';
import { findSwitchedOff, listSkippedCalls } from '../../../analysis/catalog/switched-off.js';
import { isWork, otherHost, type Step } from '../../../analysis/traces/steps.js';
import { pushAll } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { Row } from '../reach/align-stops.js';
import type { CallComparer } from './call-comparer.js';
import { allOf, commonOf, noCauses, type Causes, type Origins } from '../reach/causes.js';
import { leaveOut, type CatalogDiff, type Difference } from '../differences.js';
import { pairCalls } from './pair-calls.js';

/** A compared playbook. Each *row* is a place in it, such as a task, and has the causes that reach it. */
export interface ComparedRows {
  readonly rows: readonly Row[];
  readonly byRow: readonly Causes[];
  readonly hosts: readonly string[];
  readonly comparer: CallComparer;
}

/** An unedited task that a cause reaches, at one place of a playbook. */
interface Reader extends Pick<ComparedRows, 'hosts' | 'comparer'> {
  readonly steps: Both<Step>;
  readonly causes: Causes;
}

/** Adds to the `differences` of `compared`. */
export function compareSkippedReaders(
  compared: CatalogDiff,
  origins: Origins,
  playbooks: readonly ComparedRows[],
): void {
  const { catalogs, differences } = compared;
  const shown = differences.reduce(
    (sum, { causes, suspects }) => (suspects ? sum : allOf(sum, causes)),
    [...compared.hiddenCauses.keys()].reduce(allOf, noCauses),
  );
  const shownNames = new Set(origins.list(shown).map(({ name }) => name));
  const unshown = origins.select(
    ({ kind, name }) => (kind === 'variable' || kind === 'file') && !shownNames.has(name),
  );
  const readers = playbooks.flatMap((playbook) => listReaders(playbook, unshown));
  const runs = ({ steps, hosts }: Reader): boolean =>
    hosts.some(
      (host) =>
        mayRunTask(catalogs.new, steps.new, host) || mayRunTask(catalogs.old, steps.old, host),
    );
  const isSpent = compared.work.startStage();
  for (const ofTask of groupedBy(readers, ({ steps }) => steps.new.node).values()) {
    if (isSpent()) {
      for (const reader of ofTask)
        for (const host of listCausedHosts(origins, reader))
          leaveOut(compared, 'calls', reader.steps.new, host);
      continue;
    }
    if (ofTask.some(runs)) continue;

    for (const reader of ofTask)
      for (const host of listSkippingHosts(compared, origins, reader)) {
        if (compared.work.findExceeded(reader.steps.new, host)) {
          leaveOut(compared, 'calls', reader.steps.new, host);
          continue;
        }
        const switches = findSwitchedOff(catalogs.new, reader.steps.new, host)?.names;
        if (switches)
          pushAll(
            differences,
            compareIfRun(compared, reader, host).map((difference) => ({ ...difference, switches })),
          );
      }
  }
}

function listReaders(
  { rows, byRow, hosts, comparer }: ComparedRows,
  wanted: Causes,
): readonly Reader[] {
  return rows.flatMap(({ old, new: current }, index) => {
    const causes = commonOf(byRow[index] ?? noCauses, wanted);
    if (causes === noCauses || old?.kind !== 'step' || current?.kind !== 'step') return [];
    const { step } = current;
    const hasArguments = isWork(step) || step.task?.action === 'set_fact';
    return hasArguments && !step.isHandler
      ? { steps: { old: old.step, new: step }, causes, hosts, comparer }
      : [];
  });
}

/** The hosts that a cause counts for, and that get to the condition of the task or of an include around it. */
function listSkippingHosts(
  { catalogs }: CatalogDiff,
  origins: Origins,
  reader: Reader,
): readonly string[] {
  const { steps } = reader;
  return listCausedHosts(origins, reader).filter(
    (host) => findGate(catalogs.new, steps.new, host) && findGate(catalogs.old, steps.old, host),
  );
}

/** The hosts that a cause of the task counts for. */
function listCausedHosts(origins: Origins, { hosts, causes }: Reader): readonly string[] {
  return hosts.filter(
    (host) => host !== otherHost && commonOf(causes, origins.ofHost(host)) !== noCauses,
  );
}

function compareIfRun(
  { catalogs }: CatalogDiff,
  { steps, causes, comparer }: Reader,
  host: string,
): readonly Difference[] {
  const placed = mapBoth(steps, (step, key) =>
    listSkippedCalls(catalogs[key], step, host).map((call) => ({ call, row: 0 })),
  );
  return pairCalls(comparer, placed)
    .map((pair) => mapBoth(pair, (side) => side?.call))
    .filter(({ old, new: current }) => !old || !current || !comparer.isSame({ old, new: current }))
    .map((calls) => ({
      host,
      calls,
      comparer,
      causes,
      fellow: calls.new ? undefined : placed.new[0]?.call,
      standIn: undefined,
      hasMoved: 'no',
    }));
}
