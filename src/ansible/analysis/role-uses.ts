/** Each use of a role that the plays of a project write out. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Play, Project, Role } from '../playbooks/model.js';
import { contentsOf } from '../playbooks/scopes.js';

export const listRoleUses = oncePerObject(
  (
    project: Project,
  ): readonly { readonly play: Play; readonly role: Role; readonly node: Node }[] =>
    project.plays.flatMap((play) =>
      contentsOf(project, play).scopes.flatMap(({ use }) =>
        use ? { play, role: use.role, node: use.node } : [],
      ),
    ),
);
