/**
 * The part of `explain --group NAME` that searches the whole project.
 * Loads late: only this form of `explain` needs it.
 */
import { gapsData } from '../../analysis/playbooks/gap-messages.js';
import { findGroupUses, listGroupGaps } from '../../analysis/groups/group-uses.js';
import { isOfInventory } from '../../analysis/groups/model.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import { openProjectOf } from '../../analysis/traces/open-plays.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { joinEscaped } from '../../base/text/terminal.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import {
  groupUsesData,
  groupUsesLines,
  type GroupUsesJson,
} from '../../query/explain/group-uses-text.js';
import { describeNoPlaybooks } from '../../query/explain/no-playbooks.js';

interface GroupAddition {
  /** Whether anything has the name itself. A wildcard also fits a misspelled name. */
  readonly isNamed: boolean;
  readonly text: string;
  readonly data: GroupUsesJson;
}

export async function explainGroupUses(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  group: string,
  { openKeyring, verbose }: Partial<PlaybookOptions> & { readonly verbose: boolean },
): Promise<GroupAddition> {
  const project = openProjectOf(inventory);
  let gaps;
  do gaps = listGroupGaps(project, inventory);
  while (openKeyring !== undefined && (await project.files.decrypt(openKeyring)));
  const uses = findGroupUses(project, inventory, resolved, group);
  const { no_playbooks } = describeNoPlaybooks(project, inventory).data;
  const isUnused = project.plays.length > 0 && uses.every(isOfInventory);
  const lines = [
    ...groupUsesLines(uses, gaps, verbose),
    ...(isUnused ? [`no play ${gaps.length > 0 ? 'visibly ' : ''}names it`] : []),
    ...(no_playbooks ? ['no playbook was found'] : []),
  ];
  return {
    isNamed: uses.some(({ how }) => how === 'name'),
    text: joinEscaped(lines),
    data: { uses: groupUsesData(uses), unread: gapsData(gaps), no_playbooks },
  };
}
