/**
 * Finds the files on hosts that differ between the old and the new side. A *write* is what one task does to one
 * destination, and a file may have several:
 *
 *     - template: {src: motd.j2, dest: /etc/motd}
 *     - copy: {content: Closed, dest: /etc/motd}
 *       when: maintenance.rc == 0
 *
 * Files are paired by playbook, host and destination, so a task may move between roles. The writes of each pair of
 * files are then paired in turn.
 */
import type { Digests } from '../../analysis/host-files/digests.js';
import {
  liesBeside,
  withHoles,
  type FileWrite,
  type HostFile,
} from '../../analysis/host-files/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { mapBoth, type Both, otherOf, sideKeys } from '../model/both.js';
import { pairBy } from '../plays/pair-plays.js';
import type { PlaySide } from '../plays/play-side.js';
import { isOnBothSides, pairByKey, latestOf } from '../inventory/pair-lists.js';

export interface WritePair {
  readonly host: string;
  readonly writes: Both<FileWrite | undefined>;
  /** True if both sides write the file, and one has another write that may come after this one. */
  readonly hasRivals: boolean;
  /** True if only the old side is known to write the file, but its task now writes a path that may be the same. */
  readonly mayStay?: boolean;
}

/** Returns the pairs of writes that differ. `digests` gives short texts that are equal for equal writes. */
export function pairFiles(
  sides: Both<PlaySide>,
  files: Both<readonly HostFile[]>,
  digests: Digests,
): readonly WritePair[] {
  // `identify` gives a playbook a name that is equal on both sides. The files that the services of a typed inventory
  // write have the empty path as their playbook.
  const playbooks = mapBoth(sides, (side) => {
    const { planned } = side.plays().takeVisible();
    return new Set(['', ...planned.map(({ playbook }) => playbook)].map(side.identify));
  });
  const byDestination = mapBoth(files, (all) =>
    groupedBy(all, ({ host, path }) => `${host}\n${path}`),
  );
  return pairByKey(byDestination).flatMap(([, writers]) => {
    // Each side has one entry for each playbook that writes this path on this host.
    const atDestination = mapBoth(writers, (ofSide): readonly HostFile[] => ofSide ?? []);
    return pairBy(atDestination, [({ playbook }, key) => sides[key].identify(playbook)]).flatMap(
      (pair) => {
        const { host, playbook } = latestOf(pair);
        const writesBySide = mapBoth(pair, (file, key) => {
          if (file !== undefined) return file.writes;
          // This side does not write the file in this playbook. If it lacks the playbook altogether, the writes of
          // another playbook are compared instead.
          const hasPlaybook = playbooks[key].has(sides[otherOf(key)].identify(playbook));
          return hasPlaybook ? [] : (atDestination[key][0]?.writes ?? []);
        });
        // If one side has no writer, the file certainly comes or goes, however many tasks write it on the other. A
        // write that `liesBeside` lasts only if the destination is a folder, and so is no rival.
        const hasRivals =
          writesBySide.old.length > 0 &&
          writesBySide.new.length > 0 &&
          sideKeys.some(
            (key) => writesBySide[key].filter((write) => !liesBeside(write)).length > 1,
          );
        return pairWrites(writesBySide, digests).map((writes) => ({ host, writes, hasRivals }));
      },
    );
  });
}

type Writes = WritePair['writes'];

/**
 * Pairs the writes of one file, and keeps the pairs that differ. Equal writes are paired first, then those with the
 * same conditions, and then the rest in their order. If the writes are all equal but in another order, the result is
 * the last position at which they differ, since the last write wins.
 */
function pairWrites(
  writesBySide: Both<readonly FileWrite[]>,
  { ofWrite }: Digests,
): readonly Writes[] {
  const differ = (writes: Writes): boolean =>
    !isOnBothSides(writes) || ofWrite(writes.old) !== ofWrite(writes.new);
  const changed = pairBy(writesBySide, [
    ofWrite,
    ({ conditions }) => conditions.map(({ written }) => written).join(),
    () => '',
  ]).filter(differ);
  const byPosition = writesBySide.new.map((write, index) => ({
    old: writesBySide.old[index],
    new: write,
  }));
  return (changed.length > 0 ? changed : byPosition.filter(differ).slice(-1))
    .map(excuseUndefined)
    .filter(differ);
}

/**
 * A template that fails on both sides for undefined names may still work, since a file of variables that Git ignores
 * may set them. Unless the new side lacks a further name, this replaces both errors with the rendered texts, in which
 * each of those names is a *hole*: a part that only a run knows.
 */
function excuseUndefined(writes: Writes): Writes {
  const { old, new: current } = mapBoth(writes, (write) =>
    write?.content.kind === 'fails' ? write.content.withHoles?.names : undefined,
  );
  const isExcused = old && current && [...current].every((name) => old.has(name));
  return isExcused ? mapBoth(writes, (write) => write && withHolesForUndefined(write)) : writes;
}

const withHolesForUndefined = oncePerObject((write: FileWrite): FileWrite => {
  const content = withHoles(write.content);
  return content.kind === 'text' ? { ...write, content } : write;
});
