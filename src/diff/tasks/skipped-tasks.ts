/** The edited tasks that no host runs. They have no calls to compare, so they get a notice or "may change". */
import { isAssumedSkipped } from '../../analysis/questions/catalog/assumed-undefined.js';
import { callOf } from '../../analysis/questions/catalog/keywords.js';
import { findFalseCondition } from '../../analysis/questions/catalog/skips.js';
import { mayRunTask } from '../../analysis/questions/catalog/stops.js';
import { isGuest, isWork, otherHost, type Step } from '../../analysis/questions/plays/steps.js';
import { itemAt } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { showCode, showCondition } from '../../query/render/show-content.js';
import { mapBoth, type Both } from '../both.js';
import type { SideKey } from '../model.js';
import { inHostOrder, type PlaySide } from '../plays/play-side.js';
import {
  nameModule,
  toEntry,
  type Subject,
  type CallChange,
  type TaskNotice,
} from '../task-changes.js';
import { writtenName } from '../../analysis/questions/catalog/picked-handlers.js';
import type { CatalogDiff } from './differences.js';
import { findEdited, findRespelled, identifyTask } from './edited-tasks.js';
import { namePlaybook } from './list-changes.js';
import { describeEdits } from './skipped-edits.js';
import type { FileEdits } from '../files/delivered-files.js';
import type { Publicity } from '../publish/publish-lines.js';
import { describeDifference, forLoneCalls } from './describe-calls.js';
import { signLines } from './describe-lone.js';
import { distinctLines, remarkLine } from '../change-line.js';

export interface SkippedTasks {
  readonly notices: TaskNotice[];
  /**
   * Those that a host would run if a missing role or an unread file set a variable, as with
   * `when: backup_key is defined`.
   */
  readonly changes: CallChange[];
  /** The steps of these changes, on both sides. */
  readonly doubtful: Set<Step>;
}

interface EditedStep {
  readonly step: Step;
  readonly key: SideKey;
  readonly hosts: readonly string[];
  /** True if a host runs it, or if it is listed as one that a run can switch on. */
  readonly runs: boolean;
}

const reason = 'it is edited, and may run if a missing role or an unread file sets its variable';

export function describeSkippedTasks(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
  publicity: Publicity & FileEdits,
): SkippedTasks {
  const result: SkippedTasks = { notices: [], changes: [], doubtful: new Set() };
  const byTask = groupedBy(listEditedSteps(compared), ({ key, step }) =>
    identifyTask(sides[key], step),
  );
  const skipped = [...byTask.values()].filter((steps) => !steps.some(({ runs }) => runs));
  const respelled = findRespelled(compared);
  const areHostsKnown = sides.new.inventory.unknownHosts === undefined;
  const bySide = mapBoth(sides, (_side, side) =>
    skipped.flat().flatMap(({ key, step }) => (key === side ? step : [])),
  );
  const edits = publicity.isForPeople
    ? describeEdits(sides, compared, bySide, publicity)
    : undefined;
  for (const steps of skipped) {
    const nodes = new Set(steps.map(({ step }) => step.node));
    const edit = edits && [...nodes].flatMap((node) => edits.get(node) ?? []);
    const { step } = steps.at(-1) ?? steps[0];
    const [name, span] = [showCode(writtenName(step), false) || undefined, step.node];
    const edited = steps.filter(({ step }) => !respelled.has(step));
    const doubtful = areHostsKnown ? keepAssumedSkips(compared, edited) : keepReached(edited);
    const hosts = inHostOrder(
      sides.new,
      doubtful.flatMap((one) => one.hosts),
    );
    for (const other of hosts.length === 0 ? [] : steps) result.doubtful.add(other.step);
    if (hosts.length === 0 && !areHostsKnown) continue;
    if (hosts.length === 0)
      result.notices.push({
        name: name ?? 'a task',
        span,
        reason: 'edited, but every host skips it',
        edit,
      });
    else
      result.changes.push({
        ...toEntry(
          {
            ...classifyStep(step),
            status: 'may change',
            why: { kind: 'edited', edit: edit ?? [] },
          },
          {
            name,
            span,
            hosts,
            reason: areHostsKnown ? reason : describeGuard(doubtful),
          },
        ),
        role: step.use?.role.name,
        playbooks: [...new Set(doubtful.flatMap((one) => namePlaybook(sides, one.step.run) || []))],
      });
  }
  return { ...result, notices: [...result.notices, ...listDormantNotices(compared, publicity)] };
}

function classifyStep({ task }: Step): Subject {
  return task ? { kind: 'task', module: callOf(task).module } : { kind: 'unread' };
}

/** One notice for each skipped task that a changed variable or file would change. */
function listDormantNotices(
  { dormant }: CatalogDiff,
  publicity: Publicity & FileEdits,
): readonly TaskNotice[] {
  const ofLone = forLoneCalls(dormant, publicity);
  const described = dormant.flatMap((difference) => {
    const { old, new: current } = difference.calls;
    const description = describeDifference(difference, false, old && current ? publicity : ofLone);
    if (description === undefined) return [];
    const remarks = description.reason === undefined ? [] : [remarkLine(description.reason)];
    return { ...description, lines: [...signLines(difference, description.lines), ...remarks] };
  });
  return Array.from(groupedBy(described, ({ span }) => span).values(), (items) => ({
    name: items[0].name ?? nameModule(items[0]),
    span: items[0].span,
    reason: 'it reads a change, but every host skips it',
    edit: distinctLines(items.flatMap(({ lines }) => lines)),
    isDormant: true,
  }));
}

function listEditedSteps(compared: CatalogDiff): readonly EditedStep[] {
  const { catalogs, differences } = compared;
  const switched = new Set(
    differences.flatMap(({ switches, calls }) =>
      switches ? [calls.old?.step, calls.new?.step] : [],
    ),
  );
  return (['old', 'new'] as const).flatMap((key) =>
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

function describeGuard(steps: readonly EditedStep[]): string {
  const { step, hosts } = itemAt(steps, -1);
  const guard = findFalseCondition(step, itemAt(hosts, 0));
  return guard === undefined
    ? 'it is edited, and the inventory may make it run'
    : `it is edited, and runs if the inventory makes \`${showCondition(guard)}\` true`;
}
