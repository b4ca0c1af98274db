/**
 * Words the edited tasks that every host skips. Such a task gets a notice. If its `when` reads a variable that
 * something unread may set, it is *doubtful*, and gets an entry with "may change" instead.
 */
import { callOf } from '../../../analysis/catalog/keywords.js';
import { findFalseCondition } from '../../../analysis/catalog/skips.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { itemAt } from '../../../base/data/arrays.js';
import { showCode, showCondition } from '../../../query/render/show-content.js';
import { inHostOrder, areHostsKnown } from '../../plays/play-side.js';
import {
  toEntry,
  mayChange,
  type Subject,
  type CallChange,
  type TaskNotice,
} from '../../model/task-changes.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import { namePlaybook } from '../../tasks/context/name-playbook.js';
import type { ComparedCalls } from '../../compare/compare-calls.js';
import type { EditedStep } from '../../tasks/context/skipped-tasks.js';
import { unite } from '../../model/lists.js';

const reason = 'it is edited, and may run if a missing role or an unread file sets its variable';

export function describeSkippedTasks({ sides, skipped }: ComparedCalls): {
  readonly notices: readonly TaskNotice[];
  readonly changes: readonly CallChange[];
} {
  const notices: TaskNotice[] = [];
  const changes: CallChange[] = [];
  const hasRealHosts = areHostsKnown(sides.new);
  // `steps` are the places of one task in the plays of both sides. `doubtful` are those at which it may run after all.
  for (const { steps, doubtful } of skipped) {
    const { step } = steps.at(-1) ?? steps[0];
    const name = showCode(writtenName(step), false) || undefined;
    const span = step.node;
    const hosts = inHostOrder(
      sides.new,
      doubtful.flatMap((edited) => edited.hosts),
    );
    if (hosts.length > 0)
      changes.push(
        toEntry({
          ...classifyStep(step),
          ...mayChange,
          name,
          span,
          hosts,
          reason: hasRealHosts ? reason : describeGuard(doubtful),
          role: step.use?.role.name,
          isEdited: true,
          playbooks: unite(doubtful, (edited) => namePlaybook(sides, edited.step.run) || []),
        }),
      );
    else if (hasRealHosts)
      notices.push({
        name: name ?? 'a task',
        span,
        reason: 'edited, but every host skips it',
      });
  }
  return { changes, notices };
}

function classifyStep({ task }: Step): Subject {
  return task ? { kind: 'task', module: callOf(task).module } : { kind: 'unread' };
}

/** For a review without the real hosts: names the condition that the inventory would have to make true. */
function describeGuard(steps: readonly EditedStep[]): string {
  const { step, hosts } = itemAt(steps, -1);
  const guard = findFalseCondition(step, itemAt(hosts, 0));
  return guard === undefined
    ? 'it is edited, and the inventory may make it run'
    : `it is edited, and runs if the inventory makes \`${showCondition(guard)}\` true`;
}
