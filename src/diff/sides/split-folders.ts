/**
 * Splits a configured inventory into its environments. An `ansible.cfg` may say `inventory = inventory/`, although that
 * folder only holds the folders of environments. Ansible does not read their `group_vars` unless `-i` names one of
 * them, so `diff` compares each alone.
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
import { unite } from '../model/lists.js';

/**
 * Returns the inventories to compare in place of `member`, which is just that one unless it has the layout above. If
 * the outer folder has `group_vars` too, it stays, and only the subfolders with `changed` variables are added.
 */
export function splitFolder(
  files: Files,
  member: Member,
  changed: readonly string[],
): readonly Member[] {
  const { system } = files;
  const { environment } = member;
  const [source = '', secondSource] = environment.sources;
  const isOneFolder =
    environment.origin === 'configured' &&
    environment.typed.length === 0 &&
    secondSource === undefined;
  if (!isOneFolder) return [member];
  const folders = unite(listSourceFiles(system, [source]), dirname);
  const hasEnvironments =
    !folders.includes(source) && folders.filter((folder) => hasGroupVars(files, folder)).length > 1;
  if (!hasEnvironments) return [member];
  const toPart = (folder: string): Member => ({
    ...ordinaryMember(system, { ...environment, sources: [folder], origin: 'found' }),
    isPart: true,
  });
  if (!hasGroupVars(files, source)) return folders.map(toPart);
  const edited = new Set(changed.map((path) => findVarsParent({ files }, path)));
  return [member, ...folders.filter((folder) => edited.has(folder)).map(toPart)];
}
