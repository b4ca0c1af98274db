/**
 * An `ansible.cfg` may name a folder that only holds the folders of environments. Ansible does not read the `group_vars`
 * in those unless `-i` names one, so each is compared alone.
 *
 *     inventory/staging/hosts      inventory/staging/group_vars/
 *     inventory/prod/hosts         inventory/prod/group_vars/
 */
import { dirname, join } from 'node:path';
import { ordinaryMember, type Member } from '../../analysis/discover/member.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import type { System } from '../../base/platform/system.js';

/** Any other member stays as it is. */
export function splitFolder(system: System, member: Member): readonly Member[] {
  const { environment } = member;
  const [source = '', other] = environment.sources;
  const hasVariables = (folder: string): boolean =>
    system.kindOf(join(folder, 'group_vars')) === 'folder';
  const isOneFolder =
    environment.origin === 'configured' && environment.typed.length === 0 && other === undefined;
  if (!isOneFolder || hasVariables(source)) return [member];
  const folders = [...new Set(listSourceFiles(system, [source]).map(dirname))];
  if (folders.includes(source) || folders.filter(hasVariables).length < 2) return [member];
  return folders.map((folder) =>
    ordinaryMember(system, { ...environment, sources: [folder], origin: 'found' }),
  );
}
