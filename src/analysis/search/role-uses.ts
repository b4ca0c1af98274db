/** Lists each place where a play of the project, or one of its roles, names a role. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Play, Project, RoleUse } from '../playbooks/model.js';
import { listScopes } from '../playbooks/scope-files.js';

export const listRoleUses = oncePerObject(
  (project: Project): readonly (RoleUse & { readonly play: Play })[] =>
    listScopes(project).flatMap(({ use, play }) => (use ? { ...use, play } : [])),
);
