/** Tells the files of installed roles that no play uses. Their mistakes break no run. */
import { findDirectUse } from '../../analysis/file-users/loaded-places.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { isThirdParty } from './third-party.js';

export function isUnusedThirdParty(project: Project, path: string): boolean {
  if (!isThirdParty(project, path)) return false;
  const { users = [] } = findDirectUse(project, project.files.system.realPath(path)) ?? {};
  return users.length === 0;
}
