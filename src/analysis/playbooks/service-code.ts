/**
 * Finds the roles and files that the services of a typed inventory use, directly or through includes and dependencies.
 * `diff` needs them to tell which services a changed file affects.
 */
import { dirname } from 'node:path';
import { isWithin } from '../../base/source/relative-path.js';
import type { Service } from '../../inventory/model/inventory.js';
import { taskFiles } from '../../inventory/model/service-files.js';
import { stringAt } from './fields.js';
import { findRoot } from './find-playbooks.js';
import { locateForTask } from './locate-files.js';
import { type Project, type Role, type TaskScope } from './model.js';
import { openProject } from './project.js';
import { listTasks } from './scope-files.js';
import { contentsOf } from './scopes.js';
import { describeServices } from './service-plays.js';
import type { Files } from '../../ansible/files/files.js';
import { itemAt } from '../../base/data/arrays.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { resolveDeclared } from '../../base/source/path-from.js';

interface ServiceCode {
  readonly service: Service;
  readonly roles: readonly (Role & { readonly files: () => readonly string[] })[];
  /** The files outside roles: task files, and what they render or copy. They need not exist. */
  readonly files: readonly string[];
}

export function findServiceCode(
  allFiles: Files,
  inventoryPath: string,
  services: readonly Service[],
): readonly ServiceCode[] {
  const withTasks = services.flatMap((service) =>
    describeServices(inventoryPath, [service], () => []).map((play) => ({ service, play })),
  );
  if (withTasks.length === 0) return [];
  const folder = allFiles.system.realPath(dirname(inventoryPath));
  const root = findRoot(allFiles.system, folder, allFiles.config());
  // Each service becomes one play of a project without playbooks, so `project.plays` has the order of `withTasks`.
  const project = openProject(allFiles, {
    inventories: [inventoryPath],
    services: withTasks.map(({ play }) => play),
    isSearched: false,
    root: isWithin(root, folder) ? root : folder,
  });
  return withTasks.map(({ service }, index) => {
    // A scope is one use of a role (`use`), or the tasks of the play outside roles.
    const { scopes } = contentsOf(project, itemAt(project.plays, index));
    const roles = lastOfEach(
      scopes.flatMap(({ use }) => use?.role ?? []),
      ({ path }) => path,
    );
    const declared = [...taskFiles(service.components).values()].map(resolveDeclared);
    return {
      service,
      roles: roles.map((role) => ({
        ...role,
        files: () => project.files.listFiles(role.path),
      })),
      files: [
        ...new Set([...declared, ...scopes.flatMap((scope) => listOwnFiles(project, scope))]),
      ],
    };
  });
}

/**
 * The files outside roles that a scope uses: the task files that it includes and, unless the scope is a role, the
 * sources of its `template` and `copy` tasks.
 */
export function listOwnFiles(project: Project, scope: TaskScope): readonly string[] {
  if (scope.use !== undefined) return scope.taskFiles;
  const sources = listTasks(project, scope, (text) => text.includes('src')).flatMap((task) => {
    const name = stringAt(task.args, 'src');
    const part = task.action === 'template' ? 'templates' : 'files';
    return name !== undefined && /^(?:template|copy)$/.test(task.action)
      ? locateForTask(task.place, part, name, task).paths
      : [];
  });
  // `admits` drops the paths outside the project and its installed roles and collections.
  return [...scope.taskFiles, ...sources.filter(project.files.admits)];
}
