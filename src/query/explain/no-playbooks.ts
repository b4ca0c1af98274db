/** Says that playbooks were not read, so that nobody takes the values of the inventory for those of a play. */
import { join } from 'node:path';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { gapLead, gapsData } from '../../analysis/playbooks/gap-messages.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { someNames } from '../../base/text/some-names.js';
import { joinEscaped } from '../../base/text/terminal.js';
import type { Addition } from './explain-json.js';

const nothing: Addition = { text: '', data: {} };

export function describeNoPlaybooks(
  { plays, gaps, isNamed, root, files }: Project,
  { format }: OpenInventory,
): Addition {
  const { system } = files;
  const hasAnsibleFiles = (folder: string): boolean =>
    ['ansible.cfg', 'roles', 'playbooks', 'site.yml'].some(
      (name) => system.kindOf(join(folder, name)) !== undefined,
    );
  if (plays.length + gaps.length > 0) return nothing;
  // A typed inventory often stands alone, and its users know that.
  if (!isNamed && format !== 'ansible' && ![root, runFolder(system)].some(hasAnsibleFiles))
    return nothing;
  const place = root === system.realPath(system.cwd) ? 'here' : `in ${displayName(system, root)}`;
  const text = isNamed
    ? 'no play was read: the named playbooks have none'
    : `no playbook was found ${place}; name one with --playbook FILE`;
  return { text: joinEscaped([text]), data: { no_playbooks: true } };
}

/** For an answer that does not list its gaps: the playbooks that were not read, in one line. */
export function describeUnreadPlaybooks({ gaps }: Project): Addition {
  if (gaps.length === 0) return nothing;
  const text = `${gapLead} ${someNames(gaps.map(({ name }) => name))} could not be read`;
  return { text: joinEscaped([text]), data: { unread: gapsData(gaps) } };
}
