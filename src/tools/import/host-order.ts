/**
 * Compares the order of each group's hosts in two of Ansible's answers. Ansible fixes the order of a group's own
 * hosts and of its children, but may take grandchildren in any order. Only what it fixes is compared.
 */
import { numberSteps, type PlayFacts } from '../../ansible/ask/ansible-document.js';

/** The groups in which `actual` can give an order that `expected` never gives. Ignores hosts that one side lacks. */
export function findReorderedGroups(
  expected: Pick<PlayFacts, 'members'>,
  actual: Pick<PlayFacts, 'members'>,
): string[] {
  return [...expected.members]
    .filter(([group, order]) => {
      const steps = numberSteps(order);
      const now = (actual.members.get(group) ?? []).map((hosts) =>
        hosts.flatMap((host) => steps.get(host) ?? []),
      );
      // Hosts that come in any order now must have done so before.
      return (
        now.some((each) => new Set(each).size > 1) ||
        now.flat().some((step, index, all) => step < (all[index - 1] ?? 0))
      );
    })
    .map(([group]) => group);
}
