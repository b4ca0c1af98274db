/**
 * The rules follow plays, so they would not see a role that no playbook uses. This makes up a play
 * for each such role, and one for each of its files of tasks that nothing includes.
 */
import { basename, dirname, join } from 'node:path';
import type { Project, ServicePlay } from '../../../ansible/playbooks/model.js';
import { withServices } from '../../../ansible/playbooks/project.js';
import { listReaching } from '../../../ansible/analysis/plays/reached-files.js';

/** Undefined if the plays of the project already reach all of it. */
export function addPlaysForRoles(project: Project, roles: readonly string[]): Project | undefined {
  const { system } = project.files;
  const listUnreached = (own: Project, accepts: (name: string) => boolean): readonly string[] =>
    roles
      .map((role) => join(role, 'tasks'))
      .flatMap((folder) =>
        (system.listFolder(folder) ?? []).filter(accepts).map((name) => join(folder, name)),
      )
      .filter((path) => /\.ya?ml$/.test(path) && listReaching(own, path).length === 0);
  const add = (own: Project, accepts: (name: string) => boolean): Project =>
    withServices(
      own,
      listUnreached(own, accepts).flatMap((path) => describePlay(own, path) ?? []),
    );
  const whole = add(
    add(project, (name) => name.startsWith('main.')),
    () => true,
  );
  return whole === project ? undefined : whole;
}

function describePlay({ files }: Project, tasksFile: string): ServicePlay | undefined {
  const role = dirname(dirname(tasksFile));
  const task = { import_role: { name: role, tasks_from: basename(tasksFile) } };
  const text = JSON.stringify({ hosts: 'all', tasks: [task] });
  const parsed = files.all.parse({ path: `${role}.yml`, name: basename(role), text });
  return parsed.ok && parsed.value.kind === 'map'
    ? { name: basename(role), node: parsed.value, folder: role, importVars: [] }
    : undefined;
}
