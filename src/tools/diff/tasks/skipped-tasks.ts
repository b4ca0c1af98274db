/** The edited tasks that no host runs. They have no calls to compare, so they get a notice or "may change". */
import { isAssumedSkipped } from '../../../ansible/analysis/catalog/assumed-undefined.js';
import { callOf } from '../../../ansible/analysis/catalog/keywords.js';
import { mayRunTask } from '../../../ansible/analysis/catalog/stops.js';
import { isWork, otherHost, type Step } from '../../../ansible/analysis/plays/steps.js';
import { keyOfValue } from '../../../ansible/playbooks/nodes.js';
import { needsTags } from '../../../ansible/playbooks/tasks.js';
import { findModule } from '../../../ansible/playbooks/written-call.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { positionAt } from '../../../base/source/position.js';
import { showCode } from '../../render/show-content.js';
import type { Both } from '../both.js';
import type { SideKey } from '../model.js';
import { inHostOrder, type PlaySide } from '../plays/play-side.js';
import { toUnreadChange, type CallChange, type TaskNotice } from '../task-changes.js';
import { writtenName } from './align-stops.js';
import type { CatalogDiff } from './differences.js';
import { namePlaybook } from './list-changes.js';

export interface SkippedTasks {
  readonly notices: TaskNotice[];
  /** Those that a host would run if a missing role or an unread file set a variable. */
  readonly changes: CallChange[];
}

interface EditedStep {
  readonly step: Step;
  readonly key: SideKey;
  readonly hosts: readonly string[];
  readonly runs: boolean;
}

const reason = 'it is edited, and may run if a missing role or an unread file sets its variable';

export function describeSkippedTasks(sides: Both<PlaySide>, compared: CatalogDiff): SkippedTasks {
  const result: SkippedTasks = { notices: [], changes: [] };
  const byTask = groupedBy(listEditedSteps(compared), ({ key, step }) =>
    identifyTask(sides[key], step),
  );
  const skipped = [...byTask.values()].filter((steps) => !steps.some(({ runs }) => runs));
  const respelled = findRespelled(skipped.flat());
  for (const steps of skipped) {
    const { step } = steps.at(-1) ?? steps[0];
    const [name, span] = [showCode(writtenName(step), false) || undefined, step.node];
    const doubtful = keepAssumedSkips(
      compared,
      steps.filter((one) => !respelled.has(one)),
    );
    const hosts = inHostOrder(
      sides.new,
      doubtful.flatMap((one) => one.hosts),
    );
    if (hosts.length === 0)
      result.notices.push({
        name: name ?? 'a task',
        span,
        reason: 'edited, but every host skips it',
      });
    else
      result.changes.push({
        ...toUnreadChange({ name, span, hosts, reason }),
        module: step.task ? callOf(step.task).module : 'unknown',
        role: step.use?.role.name,
        playbooks: [...new Set(doubtful.flatMap((one) => namePlaybook(sides, one.step.run) || []))],
      });
  }
  return result;
}

function listEditedSteps({ reached, catalogs, isEdited }: CatalogDiff): readonly EditedStep[] {
  return (['old', 'new'] as const).flatMap((key) =>
    [...reached[key]]
      .filter(([step]) => step.task && isEdited(step, key))
      .map(([step, byHost]) => ({
        step,
        key,
        hosts: [...byHost.keys()],
        runs: [...byHost].some(
          ([host, calls]) =>
            calls.length > 0 || (!isWork(step) && mayRunTask(catalogs[key], step, host)),
        ),
      })),
  );
}

/** Equal for a task before and after most edits. */
export function identifyTask(side: PlaySide, step: Step): string {
  const { source, start } = step.node;
  return `${side.identify(source.path)} ${writtenName(step) || positionAt(source, start).line}`;
}

function keepAssumedSkips(
  { catalogs }: CatalogDiff,
  steps: readonly EditedStep[],
): readonly EditedStep[] {
  return steps.flatMap((one) => {
    const hosts = one.hosts.filter(
      (host) => host !== otherHost && isAssumedSkipped(catalogs[one.key], one.step, host),
    );
    return hosts.length === 0 ? [] : { ...one, hosts };
  });
}

/** The steps whose task the other side has as often, in other words. */
function findRespelled(steps: readonly EditedStep[]): ReadonlySet<EditedStep> {
  const groups = [...groupedBy(steps, ({ step }) => keyOfTask(step)).values()];
  return new Set(
    groups.filter((own) => own.filter(({ key }) => key === 'old').length * 2 === own.length).flat(),
  );
}

/** Equal for tasks that differ only in names and tags, in the spelling of the module, or in `key=value` against YAML. */
function keyOfTask({ task }: Step): string {
  if (task === undefined) return '';
  const { module, entries, freeForm } = callOf(task);
  const own = findModule(task.node);
  const keywords = task.node.entries.filter(
    (entry) => entry !== own && !/^(?:name|tags)$/.test(entry.key),
  );
  const parts = [entries, keywords].map((list) =>
    list.map(({ key, value }) => `${key} ${keyOfValue(value)}`).sort(),
  );
  return JSON.stringify([module, needsTags(task.node), freeForm && keyOfValue(freeForm), parts]);
}
