/** The roles above a role. Ansible also searches their folders for the files that its tasks name. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Project } from '../playbooks/model.js';
import { contentsOf, linksOf } from '../playbooks/scopes.js';

/** The folders of the roles that depend on `role` or call it in any play, also through others. */
export function listOuterRoles(project: Project, role: string): readonly string[] {
  const roles = new Set([role]);
  for (const inner of roles)
    for (const outer of indexCallers(project).get(inner) ?? []) roles.add(outer);
  return [...roles].slice(1);
}

/** `parents` of a scope would not do, because `contentsOf` follows only some of the ways to a role. */
const indexCallers = oncePerObject((project: Project) => {
  const callers = new Map<string, Set<string>>();
  for (const play of project.plays)
    for (const { use } of contentsOf(project, play).scopes) {
      if (use === undefined) continue;
      const { entries, calls } = linksOf(project, play, use);
      for (const { role } of [...entries, ...calls.map((call) => call.use)])
        memo(callers, role.path, () => new Set<string>()).add(use.role.path);
    }
  return callers;
});
