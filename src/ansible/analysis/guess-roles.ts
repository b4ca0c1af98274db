/**
 * A role that is "not installed" may be in the project after all, because `roles_path` is set on the
 * machine that runs the plays. This finds the folders that it can be, and the roles that these name.
 */
import { join } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Play, Project } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import { listCalledRoles } from './role-callers.js';

export function guessMissingRoles(
  project: Project,
  { folder }: Play,
  gaps: readonly Gap[],
): readonly string[] {
  const { files, root } = project;
  const names = gaps.flatMap(({ kind, isRole, name }) =>
    isRole === true && kind !== 'templated' ? name.replace(/^.*\broles\//, '') : [],
  );
  const parents =
    names.length === 0 ? [] : pathAndParents(folder.path).filter((path) => isWithin(root, path));
  return parents.flatMap((parent) => {
    const home = join(parent, 'roles');
    const toRole = (name: string): string | [] => {
      const path = join(home, name);
      return path !== home && files.system.kindOf(path) === 'folder' && files.admits(path)
        ? path
        : [];
    };
    const roles = new Set(files.system.kindOf(home) === 'folder' ? names.flatMap(toRole) : []);
    for (const role of roles)
      for (const other of memo(named(project), role, () =>
        listWords(project, role).flatMap(toRole),
      ))
        roles.add(other);
    return [...roles];
  });
}

const named = oncePerObject((_project: Project) => new Map<string, readonly string[]>());

function listWords({ files }: Project, role: string): readonly string[] {
  const names = ['meta', 'tasks', 'handlers']
    .flatMap((part) => files.listFiles(join(role, part)))
    .flatMap((path) => listCalledRoles(path, files.readIf(path, () => true)?.text ?? ''));
  return [...new Set(names)];
}
