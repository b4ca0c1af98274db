/**
 * In a `diff` of several environments, drops the findings of one environment that another proves needless. Suppose that
 * a task of a play for `hosts: db` is edited, and only production has such hosts:
 *
 * - Staging compares the play on a made-up host. Those differences are dropped, since production shows the real ones.
 * - A notice of staging that no host runs the edited task is dropped, if a host of production runs it.
 *
 * Environments share no objects, so plays and tasks are matched by their positions. A `Step` is a task at one place in
 * a play.
 */
import type { Step } from '../../analysis/traces/steps.js';
import { oncePerObject } from '../../base/data/memo.js';
import { sideKeys } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import { listEditedSteps, type EditedStep } from '../tasks/context/skipped-tasks.js';
import type { Difference } from '../tasks/differences.js';
import type { Findings } from './compare-sides.js';

/** Takes the findings of every environment, and returns a function that filters the findings of one. */
export function openRefutedFilter(
  environments: readonly Findings[],
): (findings: Findings) => Findings {
  return (findings) => {
    const { calls } = findings;
    if (calls === undefined || environments.length === 1) return findings;
    const hasHostsOnlyElsewhere = (playKey: string): boolean =>
      !listPlaysWithHosts(findings).has(playKey) &&
      environments.some((other) => listPlaysWithHosts(other).has(playKey));
    // Only a difference on a made-up host has a `standIn`. It is dropped if its old or new play has hosts elsewhere.
    const isKept = ({ standIn, calls: callOfSide }: Difference): boolean =>
      standIn === undefined ||
      !sideKeys.some(
        (side) => callOfSide[side] && hasHostsOnlyElsewhere(keyOfPlay(side, callOfSide[side].step)),
      );
    const compared = {
      ...calls.compared,
      differences: calls.compared.differences.filter(isKept),
    };
    const runsElsewhere = ({ key: side, step }: EditedStep): boolean =>
      environments.some((other) => listRunningTasks(other).has(keyOfPlace(side, step)));
    // The notice stays if the task has `doubtful` steps: a host of this environment would run it there, if a missing
    // role or an unread file set a variable.
    const skipped = calls.skipped.filter(
      ({ steps, doubtful }) => doubtful.length > 0 || !steps.some(runsElsewhere),
    );
    return { ...findings, calls: { ...calls, compared, skipped } };
  };
}

/** The keys of the edited tasks that some host runs. */
const listRunningTasks = oncePerObject(({ calls }: Findings): ReadonlySet<string> => {
  const edited = calls ? listEditedSteps(calls.compared) : [];
  return new Set(
    edited.flatMap(({ key: side, step, runs }) => (runs ? keyOfPlace(side, step) : [])),
  );
});

/** The keys of the compared plays that have real hosts. */
const listPlaysWithHosts = oncePerObject(({ calls }: Findings): ReadonlySet<string> => {
  // An inventory that cannot be read has made-up hosts in all its plays.
  if (calls?.sides.new.inventory.unknownHosts) return new Set();
  const withRealHosts = (calls?.compared.playbooks ?? []).filter(
    ({ standIn }) => standIn === undefined,
  );
  return new Set(
    sideKeys.flatMap((side) =>
      // The `stops` are the tasks and other places of a playbook.
      withRealHosts.flatMap(({ stops }) => stops[side].map(({ step }) => keyOfPlay(side, step))),
    ),
  );
});

function keyOfPlay(side: SideKey, step: Step): string {
  return keyOfPlace(side, step, step.play.node);
}

/**
 * Identifies a task, or the given node, by its side and position. It uses the real path, because environments may share
 * a playbook through links.
 */
function keyOfPlace(side: SideKey, { run, node }: Step, { source, start } = node): string {
  return `${side} ${run.project.files.system.realPath(source.path)}:${start}`;
}
