/** Plays a project with the roles of services, unless Ansible has confirmed the test for the same collection and the same `--list`. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot, type Ansible } from './ansible.js';
import { useConfirmations } from './confirmed.js';
import { writeRoleProject, type RoleProject } from './service-roles.js';
import { listAnywhere } from './tool.js';

/** The files of the collection that Ansible loads, in these of its folders. */
export function listCollectionFiles(...folders: readonly string[]): string[] {
  return folders
    .map((name) => join(projectRoot, 'packages/collection', name))
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
    )
    .filter((path) => !path.includes('__pycache__') && statSync(path).isFile())
    .sort();
}

/** `testFile` is the URL of the test, which has all that is expected. `subject` tells its cases on one project apart. */
export function useRoleConfirmations(name: string, testFile: string) {
  const confirm = useConfirmations(name, [
    new URL(testFile),
    new URL('service-roles.ts', import.meta.url),
    ...listCollectionFiles('meta', 'playbooks', 'plugins', 'roles'),
  ]);
  return async (
    ansible: Ansible,
    project: RoleProject,
    check: (cwd: string) => Promise<void>,
    subject: unknown = null,
  ): Promise<void> => {
    const cwd = writeRoleProject(project);
    await confirm(ansible, [[project, await listAnywhere(cwd, 'inventory.yaml'), subject]], () =>
      check(cwd),
    );
  };
}
