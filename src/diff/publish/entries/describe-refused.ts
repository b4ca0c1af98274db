/**
 * Makes the entries for the playbooks, roles and files of tasks that Ansible refuses to load on one side, for example
 * because of an unknown keyword such as `becom`.
 */
import { otherHost } from '../../../analysis/traces/steps.js';
import { describeRefusal } from '../../../analysis/playbooks/refusals/judge.js';
import { inHostOrder, type PlaySide } from '../../plays/play-side.js';
import { toEntry, toUnreadChange, type CallChange } from '../../model/task-changes.js';
import { judgeRefusal } from '../../failures/judge-call.js';
import { publishGuards, showConditions } from '../publish-conditions.js';
import type { RefusedChanges, RefusedLoading } from '../../failures/refused-changes.js';
import { splitBy } from '../../model/lists.js';

/**
 * A *loading* is one such mistake, with the playbooks or includes that load its file. `unread` has the playbooks that
 * are no valid YAML on the new side.
 */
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

/**
 * A playbook gets one entry. An include gets one for each set of conditions under which hosts reach it.
 *
 * - `side` is the side that Ansible refuses, and `refusal` is the mistake.
 * - `module` says what loads the file: `playbook`, or a module such as `include_role`.
 * - `reached` has the hosts that get there, each with the conditions that only a run decides.
 * - With `isFurther`, Ansible refuses the other side too, and `count` is the number of mistakes that only `side` has.
 */
function describeLoading(
  current: PlaySide,
  { side, module, refusal, count, isFurther, playbooks, reached }: RefusedLoading,
): readonly CallChange[] {
  const subject = { playbook: 'the playbook', include_role: 'the role' }[module] ?? 'the file';
  const places = count === 1 ? 'one more place' : `${count} more places, such as this one`;
  const subjectOnNewSide = isFurther ? `${subject} at ${places}` : subject;
  const byConditions = splitBy(reached, ({ conditions }) => showConditions(conditions).join('\n'));
  const reason = describeRefusal(
    refusal,
    side === 'new' ? subjectOnNewSide : `${subject} on the old side`,
  );
  return (module === 'playbook' ? [reached] : byConditions).map((hostsOfEntry) => {
    const conditions = hostsOfEntry.at(0)?.conditions ?? [];
    // `otherHost` stands for the hosts that the inventory lacks, and is never printed.
    const hosts = hostsOfEntry.flatMap(({ host }) => (host === otherHost ? [] : host));
    return toEntry({
      ...(module === 'playbook' ? { kind: 'playbook' } : { kind: 'task', module }),
      ...judgeRefusal(refusal, side, conditions),
      ...publishGuards(conditions),
      span: refusal.span,
      reason,
      hosts: inHostOrder(current, hosts),
      playbooks,
    });
  });
}
