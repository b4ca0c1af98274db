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

/** It may select too many of the names, but never too few. */
export function selectJoinable(
  names: readonly string[],
  { stops, standIn }: PlaybookPair,
): readonly string[] {
  if (standIn !== undefined || names.length === 0) return names;
  const sides = [stops.old, stops.new].map(listPlayRuns);
  // The `group_by` and `add_host` tasks.
  const joins = sides.flat().flatMap((run) => run.joins);
  if (joins.length === 0) return [];
  // Any name may count if the hosts are not known (`world`), if `add_host` may create a host (`isShared`), or if a
  // group gets a new parent (`listLinks`), which changes which of a host's groups wins.
  if (
    joins.some(
      ({ step, isShared, listLinks }) =>
        step.run.interpreter.hosts.world !== undefined || isShared || listLinks,
    )
  )
    return names;
  const groupNames = joins.flatMap(({ written }) => written);
  // A name that `isOpen` is wholly computed, and may be any. A host that joins any group loses the values of
  // `ungrouped`.
  const mayJoin = (group: string): boolean =>
    group === 'ungrouped' || groupNames.some((name) => name.isOpen || canCreate(name, group));
  // Each folder of playbooks has its own `group_vars`, so each gets a test for whether a joinable group sets a name.
  const tests = sides.flatMap((runs) =>
    Array.from(
      groupedBy(runs, ({ play }) => play.folder),
      ([folder, [{ interpreter }]]) => interpreter.hosts.indexJoinable(folder, mayJoin),
    ),
  );
  return names.filter((name) => tests.some((mayGet) => mayGet(name)));
}
