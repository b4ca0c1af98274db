/** Explains the edit of a file in `group_vars` or `host_vars` whose name no group or host has. */
import { classifyPath } from '../../ansible/files/path-kind.js';
import { readBack } from '../../ansible/output/read-back.js';
import { listLoadedParents, type Project } from '../../analysis/playbooks/model.js';
import { findMisspelled } from '../../base/text/suggest.js';
import type { Comparison } from '../model/comparison.js';
import type { OtherFile } from '../model/model.js';

/**
 * Says whether a group or a host is missing, and suggests a similar name. Undefined if the file has an owner, or
 * Ansible does not read its folder. Also undefined if a source is unread, since that may have the group or host.
 */
export function explainOwnerless(
  project: Project,
  comparisons: readonly Comparison[],
  path: string,
): OtherFile['ownerless'] {
  // For `prod/group_vars/web/db.yml`, `home` is `prod`, and `inner` is `web/db.yml`.
  const { kind, home, inner } = classifyPath(project, path);
  const folders = listLoadedParents(project);
  const isRead = folders.some((folder) => project.files.system.realPath(folder) === home);
  const lacksSource = comparisons.some(({ doubts }) =>
    doubts.some((doubt) => doubt.kind === 'unknown-hosts' || doubt.kind === 'left-out-source'),
  );
  if (!isRead || lacksSource || (kind !== 'group_vars' && kind !== 'host_vars')) return undefined;
  const names = new Set(
    comparisons.flatMap(({ sides }) => {
      const { groups, hosts } = readBack(sides.new.resolved);
      return kind === 'group_vars'
        ? ['all', 'ungrouped', ...groups.keys()]
        : ['localhost', ...hosts];
    }),
  );
  const name = inner.replace(/[/\\].*|\.(?:ya?ml|json)$/, '');
  const hasOwner = [...names].some((owner) => name === owner || name.startsWith(`${owner}.`));
  const owner = kind === 'group_vars' ? 'group' : 'host';
  return hasOwner ? undefined : { owner, similar: findMisspelled(name, names) };
}
