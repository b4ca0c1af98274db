/**
 * Makes the entries for renamed playbooks. A rename is a change even if the tasks stay, because a command with the
 * old name no longer works.
 */
import type { Play } from '../../../analysis/playbooks/model.js';
import { startOf } from '../../../base/source/source.js';
import { mapBoth, type Both } from '../../model/both.js';
import { remarkLine, line } from '../../model/change-line.js';
import { inHostOrder, type PlaySide, nameOn } from '../../plays/play-side.js';
import { listReachedHosts } from '../../plays/side-users.js';
import { toEntry, type CallChange } from '../../model/task-changes.js';
import { dirname, resolve } from 'node:path';
import { relativePath } from '../../../base/source/relative-path.js';
import { varsFoldersIn } from '../../../analysis/vars-use/vars-paths.js';

/** One entry for each renamed playbook that is compared, with the hosts of its plays. */
export function describeRenames(sides: Both<PlaySide>): readonly CallChange[] {
  return sides.new.renamedPlaybooks.flatMap((paths): CallChange | [] => {
    const plays = mapBoth(sides, (side, key) => listPlays(side, paths[key]));
    if (plays.old.length + plays.new.length === 0) return [];
    const names = mapBoth(paths, (path) => nameOn(sides.new, path));
    const hosts = listReachedHosts(sides.new, sides.new.plays(), plays.new);
    return toEntry({
      kind: 'playbook',
      status: 'changed',
      span: startOf({ path: paths.new, name: names.new, text: '' }),
      hosts: inHostOrder(sides.new, hosts),
      playbooks: [names.new],
      lines: [
        line(' ', ['renamed', `${names.old} → ${names.new}`]),
        ...describeVarsFolders(sides, paths).map(remarkLine),
      ],
    });
  });
}

/** Ansible reads the `group_vars` and `host_vars` beside a playbook, so a move decides which of them apply. */
function describeVarsFolders(sides: Both<PlaySide>, paths: Both<string>): readonly string[] {
  const parents = mapBoth(paths, (path, key) => relativePath(sides[key].root, dirname(path)));
  if (parents.old === parents.new) return [];
  // Only a folder counts that both sides have, and that the inventory does not load anyway.
  const staysOutsideInventory = (folder: string): boolean =>
    [sides.old, sides.new].every(({ root, project }) => {
      const { files, inventoryFolders } = project();
      const path = resolve(root, folder);
      return files.system.kindOf(path) === 'folder' && !inventoryFolders.includes(dirname(path));
    });
  const folders = mapBoth(parents, (parent) => varsFoldersIn(parent).filter(staysOutsideInventory));
  return [
    ...folders.old.map(
      (folder) => `it has moved away from ${folder}/, which Ansible reads beside a playbook`,
    ),
    ...folders.new.map((folder) => `it now lies beside ${folder}/, and gets those variables`),
  ];
}

/** The plays in a file. For one that only imports others, they are those of the playbooks that load it. */
function listPlays(side: PlaySide, path: string): readonly Play[] {
  const { playbooks } = side.project();
  const loaded = playbooks.flatMap(({ paths, plays }) => (paths.includes(path) ? plays : []));
  const written = loaded.filter(({ node }) => node.source.path === path);
  return written.length > 0 ? written : loaded;
}
