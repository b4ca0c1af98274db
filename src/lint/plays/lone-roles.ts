/**
 * The rules follow plays, so they would not see a role that no playbook uses. This makes up a play
 * for each such role, and one for each of its files of tasks that nothing includes.
 */
import { basename, join } from 'node:path';
import { listReaching } from '../../analysis/traces/reached-files.js';
import type { Project, ServicePlay } from '../../analysis/playbooks/model.js';
import { withServices } from '../../analysis/playbooks/project.js';
import { relativePath } from '../../base/source/relative-path.js';

/** Returns the same project if its plays already reach all tasks of these roles. */
export function addPlaysForRoles(project: Project, roles: readonly string[]): Project {
  const add = (current: Project, names: RegExp): Project =>
    withServices(
      current,
      roles.flatMap((role) =>
        listUnreached(current, role)
          .filter((name) => names.test(name))
          .flatMap((name) => makeUpPlay(current, role, name) ?? []),
      ),
    );
  // The plays for `main.yml` come first, since they reach most other files.
  return add(add(project, /^main\.ya?ml$/), /\.ya?ml$/);
}

/** The files in `tasks/` of a role that no play reaches, by their paths within that folder. */
function listUnreached(project: Project, role: string): readonly string[] {
  const { all, system } = project.files;
  const folder = join(role, 'tasks');
  const paths = system.kindOf(folder) === 'folder' ? all.walk([folder]).files : [];
  return paths
    .filter((path) => listReaching(project, path).length === 0)
    .map((path) => relativePath(folder, path));
}

function makeUpPlay({ files }: Project, role: string, from: string): ServicePlay | undefined {
  const task = { import_role: { name: role, tasks_from: from } };
  const text = JSON.stringify({ hosts: 'all', tasks: [task] });
  const parsed = files.all.parse({ path: `${role}.yml`, name: basename(role), text });
  return parsed.ok && parsed.value.kind === 'map'
    ? { name: basename(role), node: parsed.value, folder: role, importVars: [] }
    : undefined;
}
