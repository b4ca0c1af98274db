/**
 * An `ansible.cfg` may name a folder that only holds the folders of environments. Ansible does not read the `group_vars`
 * in those unless `-i` names one, so each is compared alone.
 *
 *     inventory/staging/hosts      inventory/staging/group_vars/
 *     inventory/prod/hosts         inventory/prod/group_vars/
 */
import { dirname } from 'node:path';
import { ordinaryMember, type Member } from '../../analysis/discover/member.js';
import { hasGroupVars } from '../../ansible/environments/find-environments.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import type { Files } from '../../ansible/files/files.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

/** A folder with `group_vars` of its own is an inventory too, so only the parts with `changed` variables join it. */
export function splitFolder(
  files: Files,
  member: Member,
  changed: readonly string[],
): readonly Member[] {
  const { system } = files;
  const { environment } = member;
  const [source = '', other] = environment.sources;
  const isOneFolder =
    environment.origin === 'configured' && environment.typed.length === 0 && other === undefined;
  if (!isOneFolder) return [member];
  const folders = [...new Set(listSourceFiles(system, [source]).map(dirname))];
  if (
    folders.includes(source) ||
    folders.filter((folder) => hasGroupVars(files, folder)).length < 2
  )
    return [member];
  const toPart = (folder: string): Member => ({
    ...ordinaryMember(system, { ...environment, sources: [folder], origin: 'found' }),
    isPart: true,
  });
  if (!hasGroupVars(files, source)) return folders.map(toPart);
  const edited = new Set(changed.map((path) => findVarsParent({ files }, path)));
  return [member, ...folders.filter((folder) => edited.has(folder)).map(toPart)];
}
