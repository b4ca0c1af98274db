/** Warns if a setting of Ansible takes away the names under which tags are written. */
import type { PlaySettings } from '../../ansible/vars-files/play-settings.js';
import { someNames } from '../../base/text/some-names.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { constructedGroup } from '../../inventory/model/safe-name.js';
import { indexTagsByGroup } from '../../inventory/model/tag-groups.js';
import type { CheckResult } from './finding.js';

export function inspectRenamedGroups(
  inventory: Inventory,
  { renamesGroups }: PlaySettings,
): readonly CheckResult[] {
  const groups = renamesGroups ? [...indexTagsByGroup(inventory).keys()] : [];
  const lost = groups.filter((group) => constructedGroup(group) !== group);
  const [first] = lost;
  if (first === undefined) return [];
  return [
    {
      subject: 'ansible-settings',
      level: 'warning',
      message: `\`force_valid_group_names\` makes Ansible rename ${someNames(lost)}, as in any inventory: a pattern such as \`all:!${first}\` excludes no host, and \`group_vars/${first}\` is not loaded`,
      remedy: `set \`force_valid_group_names = ignore\` in ansible.cfg, or write only names such as \`${constructedGroup(first)}\` and set \`ansible: {group_names: safe}\``,
    },
  ];
}
