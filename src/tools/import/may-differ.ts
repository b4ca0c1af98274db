/**
 * Decides without a comparison whether the plays of a folder can see other values after an
 * import. It may say yes too often, but never too seldom, and saves starting Ansible a second time.
 * An import turns the values of groups into those of hosts, so only a rival of such a value can lose.
 */
import type { Files } from '../../ansible/files/files.js';
import type { AnsibleInventory } from '../../ansible/ask/ansible-document.js';
import { readVarsFile } from '../../inventory/vars-files/read-vars-file.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { memo } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { identical } from '../../inventory/resolve/unify.js';

/** It also orders the variables files, and the import does not keep it. */
const priority = 'ansible_group_priority';

/** Whether a host can lose a value by joining groups. It also leaves `ungrouped` when it does. */
export function hasRivalGroups({ groupVars }: AnsibleInventory): boolean {
  const first = new Map<string, Node>();
  for (const vars of groupVars.values())
    for (const [name, value] of vars)
      if (
        !identical(
          memo(first, name, () => value),
          value,
        )
      )
        return true;
  return first.has(priority) || (groupVars.get('ungrouped')?.size ?? 0) > 0;
}

/** Whether an imported folder has `group_vars` that the import has left out. */
export function hasOtherGroups(folder: VarsFolder, { groups }: AnsibleInventory): boolean {
  return folder.entries.some((entry) => !groups.has(folder.findOwner(entry)));
}

/** Whether `group_vars` that were not imported may contradict the imported groups, which agree with each other. */
export function hasRivalFiles(
  files: Files,
  folder: VarsFolder,
  { groupVars }: AnsibleInventory,
): boolean {
  const values = new Map([...groupVars.values()].flatMap((vars) => [...vars]));
  if (values.size === 0) return false;
  const owners = new Set(folder.entries.map((entry) => folder.findOwner(entry)));
  return [...owners].some((owner) =>
    folder.findFiles(owner).some((path) => {
      const { vars, unread } = readVarsFile(files, { kind: folder.kind, owner, path });
      return (
        unread !== undefined ||
        vars.entries.some(({ key, value }) => !identical(values.get(key) ?? value, value))
      );
    }),
  );
}
