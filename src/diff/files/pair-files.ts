/** Pairs the files of both sides by playbook, host and destination, so that a task may move between roles. */
import type { Digests } from '../../analysis/host-files/digests.js';
import {
  liesBeside,
  withHoles,
  type FileWrite,
  type HostFile,
} from '../../analysis/host-files/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { mapBoth, type Both } from '../model/both.js';
import { pairBy } from '../plays/pair-plays.js';
import type { PlaySide } from '../plays/play-side.js';

export interface WritePair {
  readonly host: string;
  readonly writes: Both<FileWrite | undefined>;
  /** True if both sides write the file, and one has another write that may come after this one. */
  readonly hasRivals: boolean;
  /** True if only the old side is known to write the file, but its task now writes a path that may be the same. */
  readonly mayStay?: boolean;
}

/** Only those that differ. */
export function pairFiles(
  sides: Both<PlaySide>,
  files: Both<readonly HostFile[]>,
  { ofWrite }: Digests,
): readonly WritePair[] {
  const identify = mapBoth(sides, (side) => {
    const names = new Map<string, string>();
    return (playbook: string): string => memo(names, playbook, side.identify);
  });
  const playbooks = mapBoth(
    sides,
    (side, key) =>
      new Set(
        [
          '',
          ...side
            .plays()
            .takeVisible()
            .planned.map(({ playbook }) => playbook),
        ].map(identify[key]),
      ),
  );
  const byPlace = mapBoth(files, (all) => groupedBy(all, ({ host, path }) => `${host}\n${path}`));
  return [...new Set([...byPlace.new.keys(), ...byPlace.old.keys()])].flatMap((place) => {
    const own = mapBoth(byPlace, (all): readonly HostFile[] => all.get(place) ?? []);
    return pairBy(own, [({ playbook }, key) => identify[key](playbook)]).flatMap((pair) => {
      // A playbook that is new or gone is compared with any other that writes the file.
      const findCounterpart = (key: 'old' | 'new', other: 'old' | 'new'): HostFile | undefined =>
        pair[key] ??
        (playbooks[key].has(identify[other](pair[other]?.playbook ?? ''))
          ? undefined
          : own[key][0]);
      const lists = {
        old: findCounterpart('old', 'new')?.writes ?? [],
        new: findCounterpart('new', 'old')?.writes ?? [],
      };
      // If one side has no writer, the file certainly comes or goes, however many tasks write it on the other.
      const counts = [lists.old, lists.new].map(
        (writes) => writes.filter((write) => !liesBeside(write)).length,
      );
      const hasRivals =
        lists.old.length > 0 && lists.new.length > 0 && counts.some((count) => count > 1);
      const host = (pair.new ?? pair.old)?.host ?? '';
      return pairWrites(lists, ofWrite)
        .map(excuseUndefined)
        .filter((writes) => differ(writes, ofWrite))
        .map((writes) => ({ host, writes, hasRivals }));
    });
  });
}

function differ({ old, new: current }: WritePair['writes'], ofWrite: Digests['ofWrite']): boolean {
  return !old || !current || ofWrite(old) !== ofWrite(current);
}

/** Turns the names that neither side defines into holes. A variables file that Git ignores may set them. */
function excuseUndefined(writes: WritePair['writes']): WritePair['writes'] {
  const { old, new: current } = mapBoth(writes, (write) =>
    write?.content.kind === 'fails' ? write.content.withHoles?.names : undefined,
  );
  const isExcused = old && current && [...current].every((name) => old.has(name));
  return isExcused ? mapBoth(writes, (write) => write && excuseNames(write)) : writes;
}

const excuseNames = oncePerObject((write: FileWrite): FileWrite => {
  const content = withHoles(write.content);
  return content.kind === 'text' ? { ...write, content } : write;
});

/** Only those that differ. If the writers have merely changed places, the last such place counts. */
function pairWrites(
  lists: Both<readonly FileWrite[]>,
  ofWrite: Digests['ofWrite'],
): readonly WritePair['writes'][] {
  const isChanged = (writes: WritePair['writes']): boolean => differ(writes, ofWrite);
  const changed = pairBy(lists, [
    ofWrite,
    ({ conditions }) => conditions.map(({ written }) => written).join(),
    () => '',
  ]).filter(isChanged);
  if (changed.length > 0) return changed;
  const byPlace = lists.new.map((write, index) => ({ old: lists.old[index], new: write }));
  return byPlace.filter(isChanged).slice(-1);
}
