/**
 * Finds the edited tasks that no host runs, for example because their `when` is false everywhere. There is nothing to
 * compare for them, so the review lists them apart.
 *
 * A `Step` is one place at which a play gets to a task. A task of a role that two plays use has two steps on each side.
 */
import { isAssumedSkipped } from '../../../analysis/catalog/assumed-undefined.js';
import { isGuest, otherHost, type Step } from '../../../analysis/traces/steps.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { sideKeys, type Both } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import { type PlaySide, areHostsKnown } from '../../plays/play-side.js';
import type { CatalogDiff } from '../differences.js';
import { findEdited, findRespelled, identifyTask } from './edited-tasks.js';
import { isRunAt } from '../evidence/visits.js';
import { splitBy } from '../../model/lists.js';

export interface EditedStep {
  readonly step: Step;
  readonly key: SideKey;
  readonly hosts: readonly string[];
  /** True if a host runs it, or if the review already lists it as a task that a variable of `-e` can switch on. */
  readonly runs: boolean;
}

export interface SkippedTask {
  /** Its places in the plays of both sides. */
  readonly steps: readonly [EditedStep, ...EditedStep[]];
  /**
   * The steps at which a host would run the task if a missing role or an unread file set a variable, as with `when:
   * backup_key is defined`.
   */
  readonly doubtful: readonly EditedStep[];
}

export function findSkippedTasks(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
): readonly SkippedTask[] {
  const byTask = splitBy(listEditedSteps(compared), ({ key, step }) =>
    identifyTask(sides[key], step),
  );
  const respelled = findRespelled(compared);
  // Whether a host that seems to skip the task might run it after all.
  const mayRun = ({ step, key }: EditedStep, host: string): boolean => {
    // `otherHost` is only a placeholder for the hosts that the inventory lacks. The edit of a respelled task, such as a
    // new name, changes nothing.
    if (host === otherHost || respelled.has(step)) return false;
    if (areHostsKnown(sides.new)) return isAssumedSkipped(compared.catalogs[key], step, host);
    // An inventory that is not known can override any default, so the task may run on each host that its play names.
    // `isGuest` rules out the made-up hosts that no play names.
    return !isGuest(step, host) && step.run.appliesTo(host) !== 'no';
  };
  return byTask
    .filter((steps) => !steps.some(({ runs }) => runs))
    .map((steps) => ({
      steps,
      doubtful: steps
        .map((edited) => ({
          ...edited,
          hosts: edited.hosts.filter((host) => mayRun(edited, host)),
        }))
        .filter(({ hosts }) => hosts.length > 0),
    }));
}

/** The steps of the edited tasks on both sides, each with the hosts that the edit reaches. */
export const listEditedSteps = oncePerObject((compared: CatalogDiff): readonly EditedStep[] => {
  const { catalogs, differences } = compared;
  // A difference has `switches` if it shows only when a run sets one of these variables.
  const switchable = new Set(
    differences.flatMap(({ switches, calls }) =>
      switches ? [calls.old?.step, calls.new?.step] : [],
    ),
  );
  return sideKeys.flatMap((key) =>
    [...findEdited(compared)[key]].map(([step, byHost]) => ({
      step,
      key,
      hosts: [...byHost.keys()],
      runs:
        switchable.has(step) ||
        [...byHost].some(([host, calls]) => isRunAt({ catalog: catalogs[key], step, host, calls })),
    })),
  );
});
