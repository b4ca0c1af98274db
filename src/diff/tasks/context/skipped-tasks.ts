/** Finds the edited tasks that no host runs. They have no calls to compare. */
import { isAssumedSkipped } from '../../../analysis/catalog/assumed-undefined.js';
import { mayRunTask } from '../../../analysis/catalog/stops.js';
import { isGuest, isWork, otherHost, type Step } from '../../../analysis/traces/steps.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { sideKeys, type Both } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import type { PlaySide } from '../../plays/play-side.js';
import type { CatalogDiff } from '../differences.js';
import { findEdited, findRespelled, identifyTask } from './edited-tasks.js';

export interface EditedStep {
  readonly step: Step;
  readonly key: SideKey;
  readonly hosts: readonly string[];
  /** True if a host runs it, or if it is listed as one that a run can switch on. */
  readonly runs: boolean;
}

export interface SkippedTask {
  /** Its places in the plays of both sides. */
  readonly steps: readonly [EditedStep, ...EditedStep[]];
  /**
   * Those at which a host would run it if a missing role or an unread file set a variable, as with
   * `when: backup_key is defined`.
   */
  readonly doubtful: readonly EditedStep[];
}

export function findSkippedTasks(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
): readonly SkippedTask[] {
  const byTask = groupedBy(listEditedSteps(compared), ({ key, step }) =>
    identifyTask(sides[key], step),
  );
  const respelled = findRespelled(compared);
  const areHostsKnown = sides.new.inventory.unknownHosts === undefined;
  return [...byTask.values()]
    .filter((steps) => !steps.some(({ runs }) => runs))
    .map((steps) => {
      const edited = steps.filter(({ step }) => !respelled.has(step));
      const doubtful = areHostsKnown ? keepAssumedSkips(compared, edited) : keepReached(edited);
      return { steps, doubtful };
    });
}

export const listEditedSteps = oncePerObject((compared: CatalogDiff): readonly EditedStep[] => {
  const { catalogs, differences } = compared;
  const switched = new Set(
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
        switched.has(step) ||
        [...byHost].some(
          ([host, calls]) =>
            calls.length > 0 || (!isWork(step) && mayRunTask(catalogs[key], step, host)),
        ),
    })),
  );
});

function keepAssumedSkips(
  { catalogs }: CatalogDiff,
  steps: readonly EditedStep[],
): readonly EditedStep[] {
  return steps.flatMap((edited) => {
    const hosts = edited.hosts.filter(
      (host) => host !== otherHost && isAssumedSkipped(catalogs[edited.key], edited.step, host),
    );
    return hosts.length === 0 ? [] : { ...edited, hosts };
  });
}

/**
 * Keeps, for each step, the hosts of its play, apart from guests. It is used if the hosts are not known: the unseen
 * inventory can override any default, so any skipped task may run on them.
 */
function keepReached(steps: readonly EditedStep[]): readonly EditedStep[] {
  return steps.flatMap((edited) => {
    const hosts = edited.hosts.filter(
      (host) =>
        host !== otherHost &&
        !isGuest(edited.step, host) &&
        edited.step.run.appliesTo(host) !== 'no',
    );
    return hosts.length === 0 ? [] : { ...edited, hosts };
  });
}
