/**
 * Says whether a file belongs to an installed role that no play uses. The rules skip such files, since their mistakes
 * break no run.
 */
import { listLoadingPlays } from '../../analysis/file-users/loaded-places.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { isThirdParty } from './third-party.js';

export function isUnusedThirdParty(project: Project, path: string): boolean {
  return isThirdParty(project, path) && listLoadingPlays(project, path).length === 0;
}
