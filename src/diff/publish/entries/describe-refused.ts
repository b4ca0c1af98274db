/** Words the playbooks and includes that Ansible refuses. */
import { otherHost } from '../../../analysis/traces/steps.js';
import { describeRefusal } from '../../../analysis/playbooks/refusals/judge.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { showCondition } from '../../../query/render/show-content.js';
import { inHostOrder, type PlaySide } from '../../plays/play-side.js';
import { toEntry, toUnreadChange, type CallChange } from '../../model/task-changes.js';
import { judgeRefusal } from '../../failures/judge-call.js';
import type { OpenCondition } from '../../../analysis/host-files/model.js';
import { publishGuards } from '../publish-conditions.js';
import type { RefusedChanges, RefusedLoading } from '../../failures/refused-changes.js';

export function describeRefusedChanges(
  side: PlaySide,
  { loadings, unread }: RefusedChanges,
): readonly CallChange[] {
  return [
    ...loadings.flatMap((loading) => describeLoading(side, loading)),
    ...unread.map(({ gap: { span, name, message }, hosts }) =>
      toUnreadChange({ span, name, reason: message, hosts }),
    ),
  ];
}

/** One entry for each set of conditions. */
function describeLoading(
  current: PlaySide,
  { side, module, refusal, count, isFurther, playbooks, reached }: RefusedLoading,
): readonly CallChange[] {
  const subject = { playbook: 'the playbook', include_role: 'the role' }[module] ?? 'the file';
  const further = count === 1 ? ' at one more place' : ` at ${count} more places, such as this one`;
  const forWhat = isFurther ? further : '';
  const byConditions = [
    ...groupedBy(reached, ({ conditions }) => showAll(conditions).join('\n')).values(),
  ];
  const reason = describeRefusal(
    refusal,
    side === 'new' ? subject + forWhat : `${subject} on the old side`,
  );
  return (module === 'playbook' ? [reached] : byConditions).map((entries) => {
    const conditions = entries.at(0)?.conditions ?? [];
    const outcome = judgeRefusal(refusal, side, conditions);
    const hosts = entries.flatMap(({ host }) => (host === otherHost ? [] : host));
    return {
      ...toEntry(
        module === 'playbook'
          ? { kind: 'playbook', ...outcome }
          : { kind: 'task', module, ...outcome },
        { span: refusal.span, name: undefined, reason, hosts: inHostOrder(current, hosts) },
      ),
      playbooks,
      conditions: showAll(conditions),
      ...publishGuards(conditions),
    };
  });
}

function showAll(conditions: readonly OpenCondition[]): readonly string[] {
  return conditions.map(({ written }) => showCondition(written));
}
