/** Which documents of the editor may belong to an Ansible project. No other makes the server read one. */
import { basename, dirname, join } from 'node:path';
import { findKind, looksLikePlaybook } from '../../ansible/files/file-kind.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';

const inKnownFolder =
  /[/\\](?:group|host)_vars[/\\]|[/\\]roles[/\\].+[/\\](?:tasks|handlers|defaults|vars|meta|templates)[/\\]/;

const signs = ['ansible.cfg', 'group_vars', 'host_vars', 'roles', 'galaxy.yml', 'tasks/main.yml'];

export function mayBeOfProject(system: System, path: string, text: string): boolean {
  if (inKnownFolder.test(path) || basename(path) === 'ansible.cfg') return true;
  const isYaml = /\.ya?ml$/.test(path);
  if ((isYaml && looksLikePlaybook(text)) || ['typed', 'static'].includes(findKind({ path, text })))
    return true;
  return (
    (isYaml || /\.j2$|[/\\]templates[/\\]/.test(path)) &&
    !/[/\\]\.(?:github|gitlab)[/\\]/.test(path) &&
    pathAndParents(dirname(path))
      .slice(0, 5)
      .some((folder) => signs.some((name) => system.kindOf(join(folder, name)) !== undefined))
  );
}
