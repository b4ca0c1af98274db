/**
 * Finds the role around a playbook, and the names that it goes by. A repository that is itself a role may have a
 * playbook that applies it.
 */
import { basename, join } from 'node:path';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { hasMainFiles } from '../../ansible/files/path-kind.js';
import { stringAt } from './fields.js';
import type { PlaybookFolder } from './model.js';
import type { ProjectFiles } from './project-files.js';

/** The folder of the nearest role of the project that holds these playbooks. */
export function findEnclosingRole(
  { all, system }: ProjectFiles,
  { path, root }: PlaybookFolder,
): string | undefined {
  return all.keep(findEnclosingRole, `${root}\n${path}`, () =>
    pathAndParents(path).find((folder) => isWithin(root, folder) && hasMainFiles(system, folder)),
  );
}

/**
 * Whether `written` is the `role_name` in the role's `meta/main.yml`, or the name of its folder. Each may have the
 * form `ansible-role-NAME` or `NAMESPACE.NAME`. With another namespace than the role's, it is somebody else's role.
 */
export function goesByName(files: ProjectFiles, role: string, written: string): boolean {
  const meta = ['main.yml', 'main.yaml'].map((name) => join(role, 'meta', name)).find(files.isFile);
  const info = meta === undefined ? undefined : nodeAt(files.parseIf(meta).root, 'galaxy_info');
  const read = (key: string): string | undefined => stringAt(info, key);
  const wanted = splitName(written);
  const ofFolder = splitName(basename(role));
  const namespace = read('namespace') ?? ofFolder.namespace;
  if (wanted.namespace !== undefined && namespace !== undefined)
    if (wanted.namespace !== unifySpelling(namespace)) return false;
  return [ofFolder.name, splitName(read('role_name') ?? '').name].includes(wanted.name);
}

/** `acme.ansible-role-web` has the namespace `acme` and the name `web`. */
function splitName(text: string): {
  readonly namespace: string | undefined;
  readonly name: string;
} {
  const [, namespace, name = ''] =
    /^(?:(\w+)\.)?(?:ansible_(?:role_)?)?(.*)$/s.exec(unifySpelling(text)) ?? [];
  return { namespace, name };
}

/** Galaxy writes names in lower case and with underscores. */
function unifySpelling(name: string): string {
  return name.toLowerCase().replaceAll('-', '_');
}
