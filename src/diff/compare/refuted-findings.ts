/**
 * Drops two kinds of findings of one environment that another environment proves needless:
 * - A play without hosts is compared on a made-up host. That is dropped if the play has real hosts in another
 *   environment.
 * - The notice that no host runs an edited task is dropped if a host of another environment runs it.
 *
 * A *step* is one place of a task in a play. Environments share no objects, so plays and tasks are matched by keys that
 * hold their positions.
 */
import type { Step } from '../../analysis/traces/steps.js';
import { oncePerObject } from '../../base/data/memo.js';
import { sideKeys } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import { listEditedSteps, type EditedStep } from '../tasks/context/skipped-tasks.js';
import type { Difference } from '../tasks/differences.js';
import type { Findings } from './compare-sides.js';

/** `all` has the findings of each environment. Returns a function that filters those of one. */
export function openRefutedFilter(all: readonly Findings[]): (findings: Findings) => Findings {
  return (findings) => {
    const { calls } = findings;
    if (calls === undefined || all.length === 1) return findings;
    const hasHostsOnlyElsewhere = (playKey: string): boolean =>
      !listPlayed(findings).has(playKey) && all.some((other) => listPlayed(other).has(playKey));
    // `standIn` is set for a difference on a made-up host. Its old and its new call each lead to a play.
    const isKept = ({ standIn, calls: ofSides }: Difference): boolean =>
      standIn === undefined ||
      !sideKeys.some(
        (side) => ofSides[side] && hasHostsOnlyElsewhere(keyOfPlay(side, ofSides[side].step)),
      );
    const compared = {
      ...calls.compared,
      differences: calls.compared.differences.filter(isKept),
    };
    const runsElsewhere = ({ key: side, step }: EditedStep): boolean =>
      all.some((other) => listRunning(other).has(keyOfPlace(side, step)));
    // A task keeps its notice if it is `doubtful`: a host of this environment would run it, if something unread set a
    // variable.
    const skipped = calls.skipped.filter(
      ({ steps, doubtful }) => doubtful.length > 0 || !steps.some(runsElsewhere),
    );
    return { ...findings, calls: { ...calls, compared, skipped } };
  };
}

/** The keys of the edited tasks that some host runs. */
const listRunning = oncePerObject(({ calls }: Findings): ReadonlySet<string> => {
  const edited = calls ? listEditedSteps(calls.compared) : [];
  return new Set(
    edited.flatMap(({ key: side, step, runs }) => (runs ? keyOfPlace(side, step) : [])),
  );
});

/** The keys of the compared plays that have real hosts. */
const listPlayed = oncePerObject(({ calls }: Findings): ReadonlySet<string> => {
  // An inventory that cannot be read has made-up hosts in all its plays.
  if (calls?.sides.new.inventory.unknownHosts) return new Set();
  const played = (calls?.compared.playbooks ?? []).filter(({ standIn }) => standIn === undefined);
  return new Set(
    sideKeys.flatMap((side) =>
      // The `stops` are the tasks and other places of a playbook.
      played.flatMap(({ stops }) => stops[side].map(({ step }) => keyOfPlay(side, step))),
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
  return `${side} ${run.interpreter.project.files.system.realPath(source.path)}:${start}`;
}
