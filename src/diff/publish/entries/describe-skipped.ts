/** Words the tasks that no host runs. Each gets a notice, or "may change" if a host may run it after all. */
import { callOf } from '../../../analysis/questions/catalog/keywords.js';
import { findFalseCondition } from '../../../analysis/questions/catalog/skips.js';
import type { Step } from '../../../analysis/questions/plays/steps.js';
import { itemAt } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { showCode, showCondition } from '../../../query/render/show-content.js';
import { mapBoth } from '../../model/both.js';
import { inHostOrder } from '../../plays/play-side.js';
import {
  nameModule,
  toEntry,
  type Subject,
  type CallChange,
  type TaskNotice,
} from '../../model/task-changes.js';
import { writtenName } from '../../../analysis/questions/catalog/picked-handlers.js';
import type { CatalogDiff } from '../../tasks/differences.js';
import { namePlaybook } from '../../tasks/context/name-playbook.js';
import { describeEdits } from './skipped-edits.js';
import type { FileEdits } from './delivered-files.js';
import type { Publicity } from '../publicity.js';
import { describeDifference } from './describe-calls.js';
import { signLines } from './describe-lone.js';
import { distinctLines, remarkLine } from '../../model/change-line.js';
import type { ComparedCalls } from '../../compare/compare-calls.js';
import type { EditedStep } from '../../tasks/context/skipped-tasks.js';

const reason = 'it is edited, and may run if a missing role or an unread file sets its variable';

export function describeSkippedTasks(
  { sides, compared, skipped }: ComparedCalls,
  publicity: Publicity & FileEdits,
): { readonly notices: readonly TaskNotice[]; readonly changes: readonly CallChange[] } {
  const notices: TaskNotice[] = [];
  const changes: CallChange[] = [];
  const areHostsKnown = sides.new.inventory.unknownHosts === undefined;
  const bySide = mapBoth(sides, (_side, side) =>
    skipped.flatMap(({ steps }) => steps).flatMap(({ key, step }) => (key === side ? step : [])),
  );
  const edits = publicity.isForPeople
    ? describeEdits(sides, compared, bySide, publicity)
    : undefined;
  for (const { steps, doubtful } of skipped) {
    const nodes = new Set(steps.map(({ step }) => step.node));
    const edit = edits && [...nodes].flatMap((node) => edits.get(node) ?? []);
    const { step } = steps.at(-1) ?? steps[0];
    const [name, span] = [showCode(writtenName(step), false) || undefined, step.node];
    const hosts = inHostOrder(
      sides.new,
      doubtful.flatMap((edited) => edited.hosts),
    );
    if (hosts.length > 0)
      changes.push({
        ...toEntry(
          {
            ...classifyStep(step),
            status: 'may change',
            why: { kind: 'edited', edit: edit ?? [] },
          },
          { name, span, hosts, reason: areHostsKnown ? reason : describeGuard(doubtful) },
        ),
        role: step.use?.role.name,
        playbooks: [
          ...new Set(doubtful.flatMap((edited) => namePlaybook(sides, edited.step.run) || [])),
        ],
      });
    else if (areHostsKnown)
      notices.push({
        name: name ?? 'a task',
        span,
        reason: 'edited, but every host skips it',
        edit,
      });
  }
  return { changes, notices: [...notices, ...listDormantNotices(compared, publicity)] };
}

function classifyStep({ task }: Step): Subject {
  return task ? { kind: 'task', module: callOf(task).module } : { kind: 'unread' };
}

/** One notice for each skipped task that a changed variable or file would change. */
function listDormantNotices(
  { dormant }: CatalogDiff,
  publicity: Publicity & FileEdits,
): readonly TaskNotice[] {
  const described = dormant.flatMap((difference) => {
    const description = describeDifference(difference, false, publicity);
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

function describeGuard(steps: readonly EditedStep[]): string {
  const { step, hosts } = itemAt(steps, -1);
  const guard = findFalseCondition(step, itemAt(hosts, 0));
  return guard === undefined
    ? 'it is edited, and the inventory may make it run'
    : `it is edited, and runs if the inventory makes \`${showCondition(guard)}\` true`;
}
