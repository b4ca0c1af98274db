/** Which documents of the editor may belong to an Ansible project. No other makes the server read one. */
import { basename, dirname, join } from 'node:path';
import { findKind, looksLikePlaybook } from '../../ansible/files/file-kind.js';
import { openFiles } from '../../ansible/files/files.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { classifyPath, findVarsParent } from '../../ansible/files/path-kind.js';

const signs = ['ansible.cfg', 'group_vars', 'host_vars', 'roles', 'galaxy.yml', 'tasks/main.yml'];

export function mayBeOfProject(system: System, path: string, text: string): boolean {
  const place = { files: openFiles(system) };
  const { kind, role, isInRoles } = classifyPath(place, path);
  const isOfRole = isInRoles && role !== undefined && kind !== 'files' && kind !== 'plugins';
  if (isOfRole || findVarsParent(place, path) !== undefined || basename(path) === 'ansible.cfg')
    return true;
  const isYaml = /\.ya?ml$/.test(path);
  if ((isYaml && looksLikePlaybook(text)) || ['typed', 'static'].includes(findKind({ path, text })))
    return true;
  return (
    (isYaml || path.endsWith('.j2') || kind === 'templates') &&
    !/[/\\]\.(?:github|gitlab)[/\\]/.test(path) &&
    pathAndParents(dirname(path))
      .slice(0, 5)
      .some((folder) => signs.some((name) => system.kindOf(join(folder, name)) !== undefined))
  );
}
