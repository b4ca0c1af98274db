/** A renamed playbook is a change even if its tasks stay, because a command with the old name no longer works. */
import type { Play } from '../../../ansible/playbooks/model.js';
import { displayName } from '../../../base/source/display-name.js';
import { startOf } from '../../../base/source/source.js';
import { mapBoth, type Both } from '../both.js';
import { line } from '../change-line.js';
import { inHostOrder, type PlaySide } from '../plays/play-side.js';
import { listReachedHosts } from '../plays/side-users.js';
import { toUnreadChange, type CallChange } from '../task-changes.js';

/** One entry for each renamed playbook that is compared, with the hosts of its plays. */
export function describeRenames(sides: Both<PlaySide>): readonly CallChange[] {
  return sides.new.renamedPlaybooks.flatMap((paths): CallChange | [] => {
    const plays = mapBoth(sides, (side, key) => listPlays(side, paths[key]));
    if (plays.old.length + plays.new.length === 0) return [];
    const names = mapBoth(paths, (path) => displayName(sides.new.inventory.files.system, path));
    const hosts = plays.new.flatMap((play) => listReachedHosts(sides.new, sides.new.plays(), play));
    return {
      ...toUnreadChange({
        span: startOf({ path: paths.new, name: names.new, text: '' }),
        name: undefined,
        hosts: inHostOrder(sides.new, hosts),
      }),
      status: 'changed',
      kind: 'playbook',
      playbooks: [names.new],
      lines: [line(' ', ['renamed', `${names.old} → ${names.new}`])],
    };
  });
}

/** The plays in a file. For one that only imports others, they are those of the playbooks that load it. */
function listPlays(side: PlaySide, path: string): readonly Play[] {
  const { playbooks } = side.plays().project;
  const loaded = playbooks.flatMap(({ paths, plays }) => (paths.includes(path) ? plays : []));
  const written = loaded.filter(({ node }) => node.source.path === path);
  return written.length > 0 ? written : loaded;
}
