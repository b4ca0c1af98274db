/** The roles above a role. Ansible also searches their folders for the files that its tasks name. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Project } from '../playbooks/model.js';
import { linksOf, listLinkedRoles } from '../playbooks/scopes.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { listScopes } from '../playbooks/scope-files.js';

/** The folders of the roles that depend on `role` or call it in any play, also through others. */
export function listOuterRoles(project: Project, role: string): readonly string[] {
  return [...reachableFrom([role], (inner) => indexCallers(project).get(inner))].slice(1);
}

/**
 * Maps the folder of a role to those of the roles that name it. The `parents` of a scope would not do, because
 * `contentsOf` follows only some of the chains that lead to a role.
 */
const indexCallers = oncePerObject((project: Project) => {
  const callers = new Map<string, Set<string>>();
  for (const { play, use } of listScopes(project)) {
    if (use === undefined) continue;
    for (const { role } of listLinkedRoles(linksOf(project, play, use)))
      memo(callers, role.path, () => new Set<string>()).add(use.role.path);
  }
  return callers;
});
