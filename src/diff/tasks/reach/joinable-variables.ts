/**
 * Finds the changed variables that any host of a playbook may get, because a task may put it into a group that sets
 * them. After this task, a change in `group_vars/os_Debian.yml` counts for every host:
 *
 *     - group_by: {key: "os_{{ ansible_distribution }}"}
 */
import { canCreate } from '../../../analysis/playbooks/run-time.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { PlaybookPair } from './pair-playbooks.js';
import { listPlayRuns } from './play-runs.js';

/**
 * Selects those of the changed variables in `names` that a host may get by joining a group during the playbook. It may
 * select too many, but never too few.
 */
export function selectJoinable(
  names: readonly string[],
  { stops, standIn }: PlaybookPair,
): readonly string[] {
  // With `standIn`, the playbook is compared for a made-up host, and all names count.
  if (standIn !== undefined || names.length === 0) return names;
  const runsBySide = [stops.old, stops.new].map(listPlayRuns);
  // The `group_by` and `add_host` tasks of both sides.
  const joinTasks = runsBySide.flat().flatMap((run) => run.joins);
  if (joinTasks.length === 0) return [];
  // All names count if the hosts are not known (`world`), if `add_host` may create a host (`isShared`), or if a group
  // gets a new parent (`listLinks`), which changes which of a host's groups wins.
  const mayChangeAnyName = joinTasks.some(
    ({ step, isShared, listLinks }) =>
      step.run.interpreter.hosts.world !== undefined || isShared || listLinks,
  );
  if (mayChangeAnyName) return names;
  // The names of the groups as the tasks write them, such as `os_{{ ansible_distribution }}`.
  const groupNames = joinTasks.flatMap(({ written }) => written);
  // A name that `isOpen` is wholly computed, and may be that of any group. `ungrouped` always counts, because a host
  // that joins a group loses the values of `ungrouped`.
  const mayJoin = (group: string): boolean =>
    group === 'ungrouped' || groupNames.some((name) => name.isOpen || canCreate(name, group));
  // Each folder of playbooks has its own `group_vars`, so each gets a test for whether a joinable group sets a name.
  const folderTests = runsBySide.flatMap((runs) =>
    Array.from(
      groupedBy(runs, ({ play }) => play.folder),
      ([folder, [{ interpreter }]]) => interpreter.hosts.indexJoinable(folder, mayJoin),
    ),
  );
  return names.filter((name) => folderTests.some((mayGet) => mayGet(name)));
}
