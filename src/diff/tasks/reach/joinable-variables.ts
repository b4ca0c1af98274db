/** Finds the changed variables that count for every host of a playbook, because a task may put any host into a group that sets them. */
import { canCreate } from '../../../analysis/playbooks/run-time.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { PlaybookPair } from './pair-playbooks.js';

/** It may select too many of the names, but never too few. */
export function selectJoinable(
  names: readonly string[],
  { stops, standIn }: PlaybookPair,
): readonly string[] {
  if (standIn !== undefined || names.length === 0) return names;
  const sides = [stops.old, stops.new].map((ofSide) => [
    ...new Set(ofSide.map(({ step }) => step.run)),
  ]);
  const joins = sides.flat().flatMap((run) => run.joins);
  if (joins.length === 0) return [];
  if (joins.some(({ step }) => step.run.interpreter.hosts.world)) return names;
  // `add_host` may create a host, and a new parent changes which of a host's own groups wins.
  if (joins.some(({ isShared, listLinks }) => isShared || listLinks)) return names;
  const keys = joins.flatMap(({ written }) => written);
  // A host that joins any group loses the values of `ungrouped`.
  const mayJoin = (group: string): boolean =>
    group === 'ungrouped' || keys.some((key) => key.isOpen || canCreate(key, group));
  const tests = sides.flatMap((runs) =>
    Array.from(
      groupedBy(runs, ({ play }) => play.folder),
      ([folder, [{ interpreter }]]) => interpreter.hosts.indexJoinable(folder, mayJoin),
    ),
  );
  return names.filter((name) => tests.some((mayGet) => mayGet(name)));
}
