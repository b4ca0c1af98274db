/** Says that playbooks were not read, so that nobody takes the values of the inventory for those of a play. */
import { join } from 'node:path';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { gapLead, gapsData } from '../../analysis/playbooks/gap-messages.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { someNames } from '../../base/text/some-names.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Addition } from './explain-json.js';

export function describeNoPlaybooks(project: Project, inventory: OpenInventory): Addition {
  const { plays, gaps, isNamed, root, files } = project;
  if (plays.length + gaps.length > 0 || !expectsPlaybooks(project, inventory))
    return { text: '', data: {} };
  const { system } = files;
  const place = root === system.realPath(system.cwd) ? 'here' : `in ${displayName(system, root)}`;
  const text = isNamed
    ? 'no play was read: the named playbooks have none'
    : `no playbook was found ${place}; name one with --playbook FILE`;
  return { text: `${escapeControls(text)}\n`, data: { no_playbooks: true } };
}

/** A typed inventory often stands alone, and its users know that. */
function expectsPlaybooks(project: Project, { format }: OpenInventory): boolean {
  const { isNamed, root, files } = project;
  const { system } = files;
  return (
    isNamed ||
    format === 'ansible' ||
    [root, runFolder(system)].some((folder) =>
      ['ansible.cfg', 'roles', 'playbooks', 'site.yml'].some(
        (name) => system.kindOf(join(folder, name)) !== undefined,
      ),
    )
  );
}

/** For an answer that does not list its gaps: the playbooks that were not read, in one line. */
export function describeUnreadPlaybooks({ gaps }: Project): Addition {
  if (gaps.length === 0) return { text: '', data: {} };
  const text = `${gapLead} ${someNames(gaps.map(({ name }) => name))} could not be read`;
  return { text: `${escapeControls(text)}\n`, data: { unread: gapsData(gaps) } };
}
