/** Adds the groups that only a play creates, with `group_by` or `add_host`, and that have `group_vars`. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { parseAnsibleDocument, type AnsibleInventory } from '../../ansible/ask/ansible-document.js';
import type { AnsibleSession } from '../../ansible/ask/session.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import { isTagName } from '../../inventory/model/safe-name.js';

/** Groups whose files are empty, or cannot be read by Ansible, are not added. */
export async function addPlayGroups(
  session: AnsibleSession,
  inventory: AnsibleInventory,
  folders: readonly VarsFolder[],
  isWanted: (group: string) => boolean,
): Promise<AnsibleInventory> {
  const hosts = new Set(inventory.hosts);
  const names = folders
    .filter(({ kind }) => kind === 'group_vars')
    // Names such as `README.md` and `web.yml.bak` are not meant for a group.
    .flatMap((folder) =>
      folder.entries
        .map((entry) => folder.findOwner(entry))
        .filter((owner) => !owner.includes('.')),
    )
    .filter((name) => !inventory.groups.has(name) && !hosts.has(name))
    .filter((name) => isTagName(name) && isWanted(name));
  if (names.length === 0) return inventory;
  const { result } = await session.addGroups([...new Set(names)]);
  const added = [...(parseAnsibleDocument(result)?.groupVars ?? [])];
  return {
    ...inventory,
    groups: new Map([
      ...inventory.groups,
      ...added.map(([name]) => [name, { name, hosts: [], children: [] }] as const),
    ]),
    groupVars: new Map([...inventory.groupVars, ...added]),
  };
}

/** Warns if the name of an added group looks like a misspelling of a group of the sources. */
export function findMisspeltGroups(
  system: System,
  original: AnsibleInventory,
  filesByGroup: ReadonlyMap<string, readonly string[]>,
): Diagnostic[] {
  return [...filesByGroup].flatMap(([name, [path = '']]) => {
    const similar = original.groups.has(name) ? undefined : nearest(name, original.groups.keys());
    if (similar === undefined) return [];
    const span = fileStart(system, path);
    return diagnostic(
      'import/unused-vars-file',
      span,
      `the group \`${name}\` does not exist, so \`${span.source.name}\` becomes a tag that only \`group_by\` or \`add_host\` can fill`,
      { help: didYouMean(similar) },
    );
  });
}
