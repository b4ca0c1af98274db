/** Each use of a role that the plays of a project write out. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Play, Project, RoleUse } from '../playbooks/model.js';
import { contentsOf } from '../playbooks/scopes.js';

export const listRoleUses = oncePerObject(
  (project: Project): readonly (RoleUse & { readonly play: Play })[] =>
    project.plays.flatMap((play) =>
      contentsOf(project, play).scopes.flatMap(({ use }) => (use ? { ...use, play } : [])),
    ),
);
